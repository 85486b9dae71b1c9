package dev.rediscover.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.RdbBase;
import dev.rediscover.server.testing.Replies;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The node that a learner has at the end of week 4, made of the reference: what the lesson shows on two
/// terminals.
@Timeout(60)
final class ReplicatedNodeTest {
  private final List<AutoCloseable> open = new ArrayList<>();
  private final PrintStream terminal = System.out;
  private final ByteArrayOutputStream told = new ByteArrayOutputStream();

  @BeforeEach
  void listen() {
    System.setOut(new PrintStream(told, true, StandardCharsets.UTF_8));
  }

  /// A node whose clock ticks.
  private ReplicatedNode ticking(ReplicatedNode node) {
    Thread clock =
        Thread.ofVirtual()
            .start(() -> {
              while (!Thread.interrupted()) {
                node.tick();
                LockSupport.parkNanos(1_000_000);
              }
            });
    open.add(() -> {
      clock.interrupt();
      clock.join();
      node.close();
    });
    return node;
  }

  private ReplicatedNode node() throws IOException {
    return ticking(ReplicatedNode.inMemory(0));
  }

  private ReplicatedNode durable(Path folder) throws IOException {
    return ticking(
        ReplicatedNode.of(new DurableNode(folder, FsyncPolicy.ALWAYS, RdbBase.FORMAT), 0));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
    open.clear();
    System.setOut(terminal);
  }

  private static String ask(int port, String command) {
    return Replies.ask(port, command.split(" "));
  }

  private static void follow(int port, int primary) {
    assertThat(ask(port, "REPLICAOF 127.0.0.1 " + primary)).isEqualTo("+OK\r\n");
  }

  /// Waits until a node answers so.
  private static void await(int port, String command, String expected) {
    Poll.until(
        () -> "port " + port + ", " + command + " contains " + expected + ": " + ask(port, command),
        Poll.limit(1),
        () -> ask(port, command).contains(expected));
  }

  private static String field(int port, String name) {
    return ask(port, "INFO replication")
        .lines()
        .filter(line -> line.startsWith(name + ":"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void replica_hasWhatThereIsAndWhatFollows_andTakesNoWrites() throws IOException {
    int primary = node().port();
    int replica = node().port();
    ask(primary, "SET before 1");
    follow(replica, primary);
    await(replica, "GET before", "\r\n1\r\n");
    ask(primary, "SET after 2 PX 100000");
    await(replica, "GET after", "\r\n2\r\n");
    assertThat(ask(replica, "SET a 1")).startsWith("-READONLY");
    assertThat(ask(replica, "ROLE")).contains("slave").contains("connected");
    await(primary, "ROLE", "" + replica);
  }

  @Test
  void cutLink_heals_withoutASnapshot() throws IOException {
    int primary = node().port();
    int replica = node().port();
    ask(primary, "SET a 1");
    follow(replica, primary);
    await(replica, "GET a", "\r\n1\r\n");
    for (String cut : List.of("CLIENT KILL TYPE replica", "CLIENT KILL TYPE master")) {
      String id = field(replica, "master_replid");
      assertThat(ask(cut.endsWith("master") ? replica : primary, cut)).isEqualTo(":1\r\n");
      ask(primary, "INCR a");
      await(replica, "GET a", ask(primary, "GET a"));
      assertThat(field(replica, "master_replid")).isEqualTo(id);
      // A snapshot would have begun the backlog anew.
      assertThat(field(replica, "repl_backlog_first_byte_offset"))
          .isEqualTo("repl_backlog_first_byte_offset:51");
    }
    assertThat(told.toString(StandardCharsets.UTF_8).lines())
        .filteredOn(line -> line.startsWith("Replica " + replica + ": partial resync from offset "))
        .hasSize(2);
  }

  @Test
  void wait_countsWhoHasTheWrite_andLetsOthersIn() throws IOException {
    int primary = node().port();
    int replica = node().port();
    follow(replica, primary);
    await(primary, "INFO replication", "state=online");
    try (Wire wire = Wire.to(primary)) {
      wire.send("SET a 1\r\nWAIT 1 0\r\nWAIT 2 50\r\nGET a\r\n");
      assertThat(wire.read(20)).isEqualTo("+OK\r\n:1\r\n:1\r\n$1\r\n1\r\n");
      wire.send("WAIT 2 0\r\n");
      await(primary, "GET a", "\r\n1\r\n");
      follow(node().port(), primary);
      assertThat(wire.readLine()).isEqualTo(":2\r\n");
    }
  }

  @Test
  void failover_othersGoOn_andTheOldPrimaryLosesWhatItWroteAlone() throws IOException {
    int old = node().port();
    int next = node().port();
    int other = node().port();
    ask(old, "SET a 1");
    follow(next, old);
    follow(other, old);
    await(next, "GET a", "\r\n1\r\n");
    await(other, "GET a", "\r\n1\r\n");
    assertThat(ask(old, "WAIT 2 0")).isEqualTo(":2\r\n");
    // WAIT can return before its GETACK has arrived. A replica that is ahead of the new primary
    // would need a full resync.
    await(next, "INFO replication", field(old, "master_repl_offset") + "\r\n");

    ask(next, "REPLICAOF NO ONE");
    String begins = field(other, "repl_backlog_first_byte_offset");
    follow(other, next);
    ask(next, "SET b 2");
    ask(old, "SET alone 3");
    await(other, "GET b", "\r\n2\r\n");
    assertThat(field(other, "repl_backlog_first_byte_offset")).isEqualTo(begins);
    follow(old, next);
    await(old, "GET b", "\r\n2\r\n");
    assertThat(ask(old, "EXISTS alone")).isEqualTo(":0\r\n");
  }

  @Test
  void replicaOfAReplica_thatMovesToTheTop_isInTheStreamsDatabase() throws IOException {
    int top = node().port();
    int middle = node().port();
    int last = node().port();
    follow(middle, top);
    await(middle, "ROLE", "connected");
    try (Wire wire = Wire.to(top)) {
      wire.ask("SELECT", "3");
      wire.ask("SET", "a", "1");
      await(middle, "INFO", "db3:keys=1");
      follow(last, middle);
      await(last, "INFO", "db3:keys=1");
      wire.ask("SET", "b", "2");
      await(last, "INFO", "db3:keys=2");
      follow(last, top);
      wire.ask("SET", "c", "3");
      await(last, "INFO", "db3:keys=3");
    }
    assertThat(field(last, "master_repl_offset")).isEqualTo(field(top, "master_repl_offset"));
  }

  @Test
  void realRedis_followsAndIsFollowed() throws IOException {
    try (RealRedis redis = RealRedis.started("--repl-diskless-sync-delay", "0")) {
      int first = node().port();
      int last = node().port();
      ask(first, "SET a 1");
      follow(redis.port(), first);
      await(redis.port(), "GET a", "\r\n1\r\n");
      follow(last, redis.port());
      await(last, "GET a", "\r\n1\r\n");
      ask(redis.port(), "CLIENT KILL TYPE master");
      ask(last, "CLIENT KILL TYPE master");
      ask(first, "SET b 2");
      await(last, "GET b", "\r\n2\r\n");
      assertThat(ask(redis.port(), "INFO stats")).contains("sync_full:1").contains("partial_ok:1");
    }
  }

  @Test
  void replicaWithALog_startsAgainWithWhatItHad(@TempDir Path folder) throws Exception {
    int primary = node().port();
    int replica = durable(folder).port();
    ask(replica, "SET own 1");
    ask(primary, "SET a 1");
    follow(replica, primary);
    await(replica, "GET a", "\r\n1\r\n");
    ask(primary, "SET b 2");
    await(replica, "GET b", "\r\n2\r\n");
    close();

    int again = durable(folder).port();
    assertThat(ask(again, "MGET own a b")).isEqualTo("*3\r\n$-1\r\n$1\r\n1\r\n$1\r\n2\r\n");
  }
}
