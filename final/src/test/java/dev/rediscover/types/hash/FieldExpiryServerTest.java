package dev.rediscover.types.hash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.MemberDigest;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.DataDirectories;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Field expiration in whole servers: events, transactions, persistence, replication and migration.
@Timeout(180)
final class FieldExpiryServerTest {
  private static final String FAR = "4000000000000";

  @TempDir private Path folder;

  private static List<String> values(RunningServer server, String command) {
    return RespValues.of(server.ask(command.split(" ")));
  }

  private static List<String> values(Wire wire, String command) {
    return RespValues.of(wire.ask(command.split(" ")));
  }

  private static void awaitExpired(RunningServer server, long fields) {
    server.await("the fields expire", () -> server.node().engine.expiredFields() == fields);
  }

  private static void runCron(RunningServer server) {
    server.runOnEngine(() -> {
      server.node().engine.beginBatch();
      server.node().engine.cron();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void expiration_isAnnouncedAndCounted(boolean isActive) {
    try (RunningServer server = RunningServer.started("notify-keyspace-events", "KA");
        Wire subscriber = server.connect();
        Wire cache = server.connect()) {
      values(server, "DEBUG SET-ACTIVE-EXPIRE " + (isActive ? 1 : 0));
      values(server, "HSETEX h PX 10 FIELDS 2 a 1 b 2");
      values(server, "HSETEX h PX 20 FIELDS 1 c 3");
      assertThat(server.info("db0")).isEqualTo("keys=1,expires=0,avg_ttl=0,subexpiry=1");
      subscriber.ask("SUBSCRIBE", "__keyspace@0__:h");
      cache.ask("HELLO", "3");
      cache.ask("CLIENT", "TRACKING", "ON", "NOLOOP");
      cache.ask("HGETALL", "h");
      for (int expired = 2; expired <= 3; expired++) {
        server.clock().advance(11);
        if (!isActive) {
          values(server, "HDEL h other");
        }
        awaitExpired(server, expired);
      }
      values(server, "PUBLISH __keyspace@0__:h end");
      assertThat(Stream.generate(() -> RespValues.of(subscriber.reply()).getLast()).limit(4))
          .containsExactly("hexpired", "hexpired", "del", "end");
      assertThat(RespValues.of(cache.reply())).containsExactly("invalidate", "h");
      assertThat(values(server, "EXISTS h")).containsExactly("0");
      assertThat(server.info("expired_subkeys")).isEqualTo("3");
      assertThat(server.info("expired_keys")).isEqualTo("0");
      values(server, "CONFIG RESETSTAT");
      assertThat(server.info("expired_subkeys")).isEqualTo("0");
    }
  }

  @Test
  void watch_failsOnlyIfAFieldExpiresAfterIt() {
    try (RunningServer server = RunningServer.started();
        Wire wire = server.connect()) {
      values(wire, "DEBUG SET-ACTIVE-EXPIRE 0");
      values(wire, "HSET h a 1 b 2 c 3");
      values(wire, "HPEXPIRE h 10 FIELDS 1 a");
      values(wire, "HPEXPIRE h 20 FIELDS 1 b");
      server.clock().advance(11);
      values(wire, "WATCH h");
      values(wire, "MULTI");
      assertThat(wire.ask("EXEC")).isEqualTo("*0\r\n");
      values(wire, "WATCH h");
      server.clock().advance(11);
      values(wire, "MULTI");
      assertThat(wire.ask("EXEC")).isEqualTo("*-1\r\n");
    }
  }

  @Test
  void scanOfAnotherType_rejectsNoValues() {
    try (RunningServer server = RunningServer.started()) {
      Script.hold(
          server.port(),
          """
          a SADD s m           = :1
          a SSCAN s 0 NOVALUES = -ERR NOVALUES option can only be used in HSCAN
          """);
    }
  }

  @Test
  void activeExpiration_removesManyFieldsInAllDatabases() {
    try (RunningServer server = RunningServer.started("hz", "100");
        Wire wire = server.connect()) {
      Stream<String> head = Stream.of("HSETEX", "h", "PX", "10", "FIELDS", "20000");
      Stream<String> pairs = IntStream.range(0, 40_000).mapToObj(Integer::toString);
      wire.ask(Stream.concat(head, pairs).toArray(String[]::new));
      values(wire, "COPY h h DB 5");
      values(wire, "SWAPDB 5 9");
      server.clock().advance(11);
      awaitExpired(server, 40_000);
      assertThat(wire.ask("INFO", "keyspace")).doesNotContain("keys=");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void aofAndItsRewrite_keepTheTtls(String preamble) {
    String[] settings = {
      "dir", folder.toString(), "appendonly", "yes", "aof-use-rdb-preamble", preamble
    };
    List<String> digest;
    try (RunningServer server = RunningServer.started(settings)) {
      for (String value : List.of("1", "x".repeat(100))) {
        values(server, "HSET h" + value + " a 1 b 2 c " + value + " d 4");
        values(server, "HPEXPIRE h" + value + " 10 FIELDS 2 a d");
      }
      assertThat(DataDirectories.rewrite(server)).isEqualTo("ok");
      server.ask("EVAL", "return redis.call('HEXPIRE', KEYS[1], 5, 'FIELDS', 1, 'b')", "1", "h1");
      values(server, "HINCRBYFLOAT h1 b 0.5");
      values(server, "HPERSIST h1 FIELDS 1 a");
      digest = values(server, "DEBUG DIGEST");
    }
    try (RunningServer server = RunningServer.started(settings)) {
      assertThat(values(server, "DEBUG DIGEST")).isEqualTo(digest);
      values(server, "DEBUG RELOAD");
      assertThat(values(server, "DEBUG DIGEST")).isEqualTo(digest);
      assertThat(values(server, "HPTTL h1 FIELDS 4 a b c d"))
          .containsExactly("-1", "5000", "-1", "10");
      values(server, "HPEXPIRE h1 9 FIELDS 1 d");
      assertThat(values(server, "DEBUG DIGEST")).isNotEqualTo(digest);
    }
    RunningServer later = new RunningServer(settings);
    later.clock().advance(1_000);
    try (RunningServer server = later.begun()) {
      awaitExpired(server, 3);
      assertThat(values(server, "HKEYS h1")).containsExactlyInAnyOrder("a", "b", "c");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "swapdb"})
  void replica_expiresNothingUntilItIsPromoted(String disklessLoad) {
    try (RunningServer primary = RunningServer.started("repl-diskless-sync-delay", "0");
        RunningServer replica =
            RunningServer.started("dir", folder.toString(), "repl-diskless-load", disklessLoad)) {
      replica.clock().advance(1_000);
      values(primary, "HSETEX h PX 10 FIELDS 3 a 1 b 2 c 3");
      values(replica, "REPLICAOF 127.0.0.1 " + primary.port());
      DataDirectories.awaitSameOffset(primary, replica);
      runCron(replica);
      assertThat(values(replica, "HGETALL h")).isEmpty();

      values(primary, "HPERSIST h FIELDS 1 a");
      values(primary, "HPEXPIRE h 100 FIELDS 1 b");
      primary.clock().advance(11);
      awaitExpired(primary, 1);
      DataDirectories.awaitSameOffset(primary, replica);
      assertThat(values(replica, "HGETALL h")).containsExactly("a", "1");
      assertThat(values(replica, "DEBUG DIGEST")).isEqualTo(values(primary, "DEBUG DIGEST"));
      assertThat(replica.info("expired_subkeys")).isEqualTo("0");

      values(replica, "REPLICAOF NO ONE");
      awaitExpired(replica, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5_000})
  void migrate_movesTheTtls(int fields) {
    try (RunningServer source = RunningServer.started();
        RunningServer target = RunningServer.started()) {
      Stream<String> pairs = IntStream.range(0, 2 * fields).mapToObj(Integer::toString);
      source.ask(Stream.concat(Stream.of("HSET", "h"), pairs).toArray(String[]::new));
      values(source, "HPEXPIRE h 10 FIELDS 1 2");
      List<String> digest = values(source, "DEBUG DIGEST");
      values(source, "MIGRATE 127.0.0.1 " + target.port() + " h 0 60000");
      assertThat(values(target, "DEBUG DIGEST")).isEqualTo(digest);
      target.clock().advance(11);
      awaitExpired(target, 1);
    }
  }

  @Test
  void atomicSlotMigration_leavesExpirationToTheSourceUntilTheHandover() throws Exception {
    try (ClusterFolder cluster = new ClusterFolder(folder, 60_000)) {
      RunningServer source = cluster.ours();
      RunningServer target = cluster.ours();
      values(source, "CLUSTER ADDSLOTSRANGE 10000 16383");
      values(target, "CLUSTER ADDSLOTSRANGE 0 9999");
      values(target, "CLUSTER SET-CONFIG-EPOCH 2");
      ClusterFolder.meet(source.port(), target.port());
      ClusterFolder.awaitOk(source.port(), target.port());

      // Key `d` is in slot 11298.
      values(source, "HSETEX d PXAT " + FAR + " FIELDS 1 f v");
      String targetId = ClusterFolder.id(target.port());
      values(source, "CLUSTER MIGRATESLOTS SLOTSRANGE 11298 11298 NODE " + targetId);
      Poll.until("the slot moves", () -> target.ask("EXISTS", "d").equals(":1\r\n"));
      assertThat(values(target, "HPEXPIRETIME d FIELDS 1 f")).containsExactly(FAR);

      // The test now plays a source whose writes arrive after their deadline. `a` is in slot 15495.
      try (Wire link = target.connect()) {
        String sourceId = ClusterFolder.id(source.port());
        values(
            link, "CLUSTER SYNCSLOTS BEGIN " + "a".repeat(40) + " " + sourceId + " 0 15495 15495");
        values(link, "HSET a kept 1 lost 2");
        values(link, "HPEXPIREAT a 1000 FIELDS 2 kept lost");
        runCron(target);
        values(link, "CLUSTER SYNCSLOTS STREAM");
        assertThat(values(link, "HPERSIST a FIELDS 1 kept")).containsExactly("1");
        values(link, "CLUSTER SYNCSLOTS TAKE");
      }
      awaitExpired(target, 1);
      assertThat(values(target, "HKEYS a")).containsExactly("kept");
    }
  }

  @Test
  void raft_replicatesTheLeadersDecisions() throws IOException {
    try (RaftGroup group = new RaftGroup(folder, 3)) {
      onLeader(group, "HSETEX h PXAT " + FAR + " FIELDS 2 far 1 soon 2");
      onLeader(group, "HPEXPIRE h 1 FIELDS 1 soon");
      onLeader(group, "HSETEX h EX 1000 FIELDS 1 later 3");
      Poll.eventually("the field expires", () -> expiredInGroup(group) > 0);
      List<String> deadlines = onLeader(group, "HPEXPIRETIME h FIELDS 3 far soon later");
      assertThat(deadlines).startsWith(FAR, "-2");
      int follower = group.follower();
      group.stop(follower);
      group.start(follower);
      Poll.eventually(
          "all members have the same fields and deadlines",
          () ->
              IntStream.range(0, 3).mapToObj(i -> digest(group.server(i))).distinct().count() == 1);
      assertThat(group.server(follower).info("expired_subkeys")).isEqualTo("0");
    }
  }

  private static String digest(RunningServer server) {
    return server.onEngine(() -> MemberDigest.of(server.node().engine.databases()));
  }

  private static long expiredInGroup(RaftGroup group) {
    return IntStream.range(0, group.size())
        .mapToLong(i -> Long.parseLong(group.server(i).info("expired_subkeys")))
        .sum();
  }

  /// Retries across elections.
  private static List<String> onLeader(RaftGroup group, String command) {
    String[] reply = {""};
    Poll.eventually(
        "the leader executes " + command,
        () -> {
          reply[0] = group.ask(group.leader(), command.split(" "));
          return !reply[0].isEmpty() && !reply[0].startsWith("-");
        });
    return RespValues.of(reply[0]);
  }
}
