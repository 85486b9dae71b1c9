package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.OK;
import static dev.rediscover.server.testing.DataDirectories.awaitSameOffset;
import static dev.rediscover.server.testing.DataDirectories.rewrite;
import static dev.rediscover.server.testing.DataDirectories.start;
import static dev.rediscover.server.testing.DataDirectories.startWithAof;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Limits for clients do not apply to data that a server has already accepted.
final class AcceptedDataTest {
  private static final String LARGE = "x".repeat(1_200_000);
  private static final String[] STRICT = {
    "proto-max-bulk-len", "1mb",
    "client-query-buffer-limit", "1mb",
    "maxmemory", "1mb",
    "maxmemory-clients", "1mb"
  };

  @TempDir private Path dir;
  @TempDir private Path otherDir;

  private static RunningServer strict(Path dir, String... more) {
    return start(dir, Stream.concat(Stream.of(STRICT), Stream.of(more)).toArray(String[]::new));
  }

  /// Makes a long string in every way, all in one hash slot.
  private static void fill(RunningServer server, String tag) {
    String key = "{a}" + tag;
    try (Wire wire = server.connect()) {
      wire.ask("SET", key + "set", LARGE);
      wire.ask("APPEND", key + "set", "more");
      wire.ask("SETRANGE", key + "range", "1100000", "x");
      wire.ask("SETBIT", key + "bit", "9000000", "1");
      wire.ask("BITFIELD", key + "field", "SET", "u8", "9000000", "1");
      wire.ask("BITOP", "OR", key + "op", key + "bit", key + "range");
      wire.ask("COPY", key + "set", key + "copy");
      wire.ask("RENAME", key + "copy", key + "renamed");
      assertThat(wire.ask("RPUSH", key + "list", LARGE)).isEqualTo(":1\r\n");
    }
  }

  @Test
  void aofAndRdb_loadInFull() {
    String digest;
    try (RunningServer server = startWithAof(dir)) {
      fill(server, "base");
      rewrite(server);
      fill(server, "incr");
      server.ask("SAVE");
      digest = server.digest();
    }
    for (String appendonly : new String[] {"yes", "no"}) {
      try (RunningServer server = strict(dir, "appendonly", appendonly)) {
        assertThat(server.digest()).isEqualTo(digest);
      }
    }
  }

  @Test
  void aof_loadsInFull_whateverTheAclAllows() {
    try (RunningServer server = startWithAof(dir)) {
      server.ask("RPUSH", "list", "1");
      server.ask("SET", "w1", "found");
      server.ask("SORT", "list", "GET", "w*", "STORE", "sorted");
    }
    try (RunningServer server =
        start(dir, "appendonly", "yes", "user", "default on nopass ~sorted +lpop")) {
      assertThat(server.ask("LPOP", "sorted")).contains("found");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "swapdb"})
  void replica_takesSnapshotAndStream_butStillLimitsItsClients(String disklessLoad) {
    try (RunningServer primary = start(dir, "repl-diskless-sync-delay", "0");
        RunningServer replica = strict(otherDir, "repl-diskless-load", disklessLoad)) {
      replica.ask("ACL", "SETUSER", "default", "resetkeys", "~{a}*");
      fill(primary, "snapshot");
      replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      awaitSameOffset(primary, replica);
      fill(primary, "stream");
      primary.ask("RPUSH", "list", "1");
      primary.ask("SORT", "list", "GET", "w*", "STORE", "sorted");
      awaitSameOffset(primary, replica);
      assertThat(replica.digest()).isEqualTo(primary.digest());

      replica.ask("REPLICAOF", "NO", "ONE");
      replica.ask("CONFIG", "SET", "maxmemory", "0");
      assertThat(replica.ask("SETRANGE", "{a}new", "1100000", "x")).contains("exceeds maximum");
    }
  }

  @Test
  void loweredLimit_stopsGrowth_butNotRenameCopyOrMove() {
    try (RunningServer server = start(dir);
        Wire wire = server.connect()) {
      wire.ask("SET", "a", LARGE);
      wire.ask("CONFIG", "SET", "proto-max-bulk-len", "1mb");
      assertThat(wire.ask("APPEND", "a", "x")).contains("exceeds maximum");
      assertThat(wire.ask("SETBIT", "new", "9000000", "1")).startsWith("-ERR");
      assertThat(wire.ask("BITFIELD", "new", "SET", "u8", "9000000", "1")).startsWith("-ERR");
      assertThat(wire.ask("EVAL", "return redis.call('append', 'a', 'x')", "0")).startsWith("-");
      assertThat(wire.ask("RENAME", "a", "b")).isEqualTo(OK);
      assertThat(wire.ask("COPY", "b", "c")).isEqualTo(":1\r\n");
      assertThat(wire.ask("MOVE", "c", "1")).isEqualTo(":1\r\n");
      assertThat(wire.ask("DEBUG", "RELOAD")).isEqualTo(OK);
      assertThat(wire.ask("STRLEN", "b")).isEqualTo(":" + LARGE.length() + "\r\n");
    }
  }

  @Test
  void slotMigration_reachesAStricterTarget() throws InterruptedException {
    String bus = "" + FreePorts.next();
    try (RunningServer target = start(otherDir, "cluster-enabled", "yes", "cluster-port", bus);
        RunningServer source =
            start(dir, "cluster-enabled", "yes", "cluster-port", "" + FreePorts.next())) {
      target.ask("CONFIG", "SET", STRICT[0], STRICT[1], STRICT[2], STRICT[3]);
      source.ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      source.ask("CLUSTER", "MEET", "127.0.0.1", "" + target.port(), bus);
      String id = ClusterFolder.id(target.port());
      ClusterFolder.awaitOk(source.port(), target.port());
      Poll.until("they meet", () -> source.ask("CLUSTER", "NODES").contains(id));
      fill(source, "");
      String digest = source.digest();
      String slot = source.ask("CLUSTER", "KEYSLOT", "a").substring(1).strip();
      assertThat(source.ask("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", slot, slot, "NODE", id))
          .isEqualTo(OK);
      Poll.until(
          "the migration ends",
          () -> source.ask("CLUSTER", "GETSLOTMIGRATIONS").matches("(?s).*(success|failed).*"));
      assertThat(target.digest()).isEqualTo(digest);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 9", "MOVE a 9", "COPY a b DB 9", "SWAPDB 0 9"})
  void aofWithMoreDatabases_stopsTheStart(String command) {
    try (RunningServer server = startWithAof(dir);
        Wire wire = server.connect()) {
      wire.ask("SET", "a", "1");
      wire.ask(command.split(" "));
      wire.ask("SET", "a", "2");
    }
    assertThatThrownBy(() -> start(dir, "appendonly", "yes", "databases", "4").close())
        .hasMessageContaining("Set 'databases' to at least 10");
  }

  @Test
  void replicaWithFewerDatabases_stopsBeforeTheWrite() throws InterruptedException {
    try (RunningServer primary = start(dir, "repl-diskless-sync-delay", "0");
        RunningServer replica = start(otherDir, "databases", "4");
        Wire wire = primary.connect()) {
      replica.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
      awaitSameOffset(primary, replica);
      long before = replica.offset();
      wire.send("INCR n\r\nSELECT 9\r\nSET n wrong\r\n");
      replica.await("INCR counts", () -> replica.replication().stream().offset() > before);
      Poll.until("link down", () -> replica.info("master_link_status").equals("down"));
      assertThat(replica.ask("GET", "n")).isEqualTo("$1\r\n1\r\n");
    }
  }
}
