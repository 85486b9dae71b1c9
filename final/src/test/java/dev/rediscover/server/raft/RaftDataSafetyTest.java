package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A Raft group keeps every acknowledged write on every member, through lost leadership, transfers
/// and compaction, and RAFT CHECK detects a member that differs.
@Timeout(240)
class RaftDataSafetyTest {
  private static final String OK = "+OK\r\n";

  @TempDir private static Path folder;
  @AutoClose private static RaftGroup group;

  @BeforeAll
  @Timeout(120)
  static void startGroup() throws IOException {
    group = new RaftGroup(folder, 3, "raft-election-timeout", "1000");
  }

  @BeforeEach
  @Timeout(120)
  void flush() {
    group.heal();
    Poll.until("FLUSHALL", () -> group.ask(group.leader(), "FLUSHALL").equals(OK));
  }

  private static void write(String prefix, int keys) {
    for (int i = 0; i < keys; i++) {
      group.write(prefix + i);
    }
  }

  private static void makeLeader(int member) {
    Poll.until(
        "member " + member + " leads",
        () -> {
          group.ask(group.leader(), "RAFT", "TRANSFER", group.address(member));
          return group.leader() == member;
        });
  }

  private static String check() {
    String[] result = {""};
    Poll.until(
        "a complete check",
        () -> {
          result[0] = group.ask(group.leader(), "RAFT", "CHECK");
          return result[0].startsWith("*") && result[0].endsWith("errors\r\n*0\r\n");
        });
    return result[0];
  }

  private static void snapshot(int member) {
    assertThat(group.ask(member, "RAFT", "SNAPSHOT")).isEqualTo(OK);
    group.server(member).awaitIdle();
  }

  private static long raftBytes(int member) {
    try (Stream<Path> files = Files.walk(group.raftFolder(member))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException | UncheckedIOException _) {
      return Long.MAX_VALUE;
    }
  }

  /// Restarts an idle member from the files it had while it ran, as after `kill -9`.
  private static void crashAndRestart(int member) throws IOException {
    Path raft = group.raftFolder(member);
    Path image = folder.resolve("image");
    try (Stream<Path> files = Files.walk(raft)) {
      for (Path file : files.filter(each -> !each.toString().endsWith("lock")).toList()) {
        Files.copy(file, image.resolve(raft.relativize(file)));
      }
    }
    group.stop(member);
    Files.move(raft, folder.resolve("closed"));
    Files.move(image, raft);
    group.start(member);
  }

  @Test
  void deposedLeader_thatLeadsAgainAndRestarts_hasAllAcknowledgedWritesAndNoOthers()
      throws IOException {
    write("first", 5);
    int old = group.leader();
    group.isolate(old);
    assertThat(group.ask(old, "SET", "unacknowledged", "1")).isNotEqualTo(OK);
    write("second", 100);
    group.heal();
    makeLeader(old);
    write("third", 40);
    crashAndRestart(old);
    makeLeader(old);

    group.awaitOld(old, ":0\r\n", "EXISTS", "unacknowledged");
    group.awaitOld(old, ":146\r\n", "DBSIZE");
    assertThat(check()).contains("\r\nok\r\n");
  }

  @Test
  void transferUnderLoad_answersOk_andClientsAreOnlyRedirected() {
    int first = group.leader();
    int next = (first + 1) % 3;
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicInteger acknowledged = new AtomicInteger();
    List<CompletableFuture<Void>> clients = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      clients.add(
          CompletableFuture.runAsync(
              () -> increment(first, acknowledged, isOver), Thread::startVirtualThread));
    }
    try (Wire blocked = Wire.to(group.port(first))) {
      blocked.sendCommand("BLPOP", "queue", "0");
      Poll.until("BLPOP blocks", () -> group.ask(first, "INFO").contains("blocked_clients:1"));
      Poll.until("load", () -> acknowledged.get() > 50);
      assertThat(group.ask(first, "RAFT", "TRANSFER", group.address(next))).isEqualTo(OK);
      assertThat(group.ask(first, "RAFT", "LEADER")).contains(group.address(next));
      assertThat(blocked.reply()).startsWith("-MOVED").contains(group.address(next));
      int before = acknowledged.get();
      Poll.until("more load", () -> acknowledged.get() > before + 50);
    } finally {
      isOver.set(true);
    }
    clients.forEach(CompletableFuture::join);
    assertThat(group.ask(next, "INCRBY", "counter", "0")).isEqualTo(":" + acknowledged + "\r\n");
  }

  /// Sends INCR and follows redirects. Any other error, or a closed connection, fails the test.
  private static void increment(int member, AtomicInteger acknowledged, AtomicBoolean isOver) {
    String address = group.address(member);
    while (!isOver.get()) {
      try (Wire wire = Wire.to(address)) {
        String reply = wire.ask("INCR", "counter");
        while (reply.startsWith(":")) {
          acknowledged.incrementAndGet();
          if (isOver.get()) {
            return;
          }
          reply = wire.ask("INCR", "counter");
        }
        assertThat(reply).startsWith("-MOVED ");
        address = reply.substring(reply.lastIndexOf(' ') + 1).strip();
      }
    }
  }

  @Test
  void sigterm_transfersTheLeadershipBeforeTheProcessStops() throws IOException {
    int first = group.leader();
    assertThat(group.ask(first, "SET", "before SIGTERM", "v")).isEqualTo(OK);
    try (Wire blocked = Wire.to(group.port(first))) {
      blocked.sendCommand("BLPOP", "queue", "0");
      Poll.until("BLPOP blocks", () -> group.ask(first, "INFO").contains("blocked_clients:1"));
      group.server(first).terminate();
      assertThat(blocked.reply()).startsWith("-MOVED").doesNotContain(group.address(first));
      group.awaitMember(
          "another member leads",
          i -> i != first && group.ask(i, "INFO", "raft").contains("raft_role:leader"));
    } finally {
      group.stop(first);
      group.start(first);
    }
    group.awaitOld(first, "$1\r\nv\r\n", "GET", "before SIGTERM");
  }

  @Test
  void scriptThatTurnsReplicationOff_isLoggedAllTheSame() {
    String script = "redis.set_repl(redis.REPL_NONE); return redis.call('SET', KEYS[1], 'v')";
    assertThat(group.ask(group.leader(), "EVAL", script, "1", "key")).isEqualTo(OK);
    group.awaitOld(group.follower(), "$1\r\nv\r\n", "GET", "key");
  }

  @Test
  void check_reportsAMemberWithOtherData_untilItIsRebuilt() throws IOException {
    group.write("key");
    assertThat(group.ask(group.leader(), "EXPIRE", "key", "10000")).isEqualTo(":1\r\n");
    assertThat(check()).contains("\r\nok\r\n");
    int follower = group.follower();
    applyOutsideTheLog(group.server(follower), "EXPIRE", "key", "99999");
    assertThat(check()).contains("\r\nmismatch\r\n");

    group.stop(follower);
    assertThat(group.ask(group.leader(), "RAFT", "CHECK"))
        .contains("\r\nincomplete\r\n", group.address(follower));
    group.start(follower);
    assertThat(check()).contains("\r\nok\r\n");
  }

  @Test
  void member_thatCannotApplyACommittedWrite_stops_andRecoversFromItsLog() throws IOException {
    int follower = group.follower();
    group.write("before");
    group.awaitOld(follower, ":1\r\n", "EXISTS", "before");
    RunningServer server = group.server(follower);
    applyOutsideTheLog(server, "LPUSH", "counter", "of another type");
    try {
      assertThat(group.ask(group.leader(), "INCR", "counter")).isEqualTo(":1\r\n");
      group.write("after");
      Poll.until(
          "it stops or continues",
          () ->
              server.death() != null || group.askOld(follower, "EXISTS", "after").startsWith(":"));
      assertThat(server.death()).contains("INCR failed on this member", "WRONGTYPE");
    } finally {
      group.stop(follower);
      group.start(follower);
    }
    group.awaitOld(follower, "$1\r\n1\r\n", "GET", "counter");
  }

  @Test
  void overflowedCounter_thatRelease1Logged_isApplied() {
    int follower = group.follower();
    int leader = group.leader();
    assertThat(group.ask(leader, "XGROUP", "CREATE", "s", "g", "0", "MKSTREAM")).isEqualTo(OK);
    Slice logged = Slice.of("XGROUP SETID s g 297-0 ENTRIESREAD -9223372036854775797\r\n");
    RunningServer server = group.server(leader);
    server.runOnEngine(() -> server.node().raftMember().session().onWrite(0, logged));
    group.write("after");
    group.awaitOld(follower, ":1\r\n", "EXISTS", "after");
    assertThat(group.askOld(follower, "XINFO", "GROUPS", "s")).contains("297-0");
  }

  private static void applyOutsideTheLog(RunningServer server, String... command) {
    server.runOnEngine(() -> {
      var engine = server.node().engine;
      engine.applying(true);
      engine.apply(Words.of(command), new ReplaySession(), new RespWriter());
      engine.applying(false);
    });
  }

  @Test
  void log_isCompactedByBytes_andByTheFirstRaftSnapshot() {
    String megabyte = "x".repeat(1 << 20);
    int automatic = group.follower();
    int manual = group.leader();
    for (int i = 0; i < 40; i++) {
      Poll.until("a write", () -> group.ask(group.leader(), "SET", "large", megabyte).equals(OK));
    }
    // Either member can lag after a change of leader, so neither compacts until both are full.
    Poll.until("full logs", () -> Math.min(raftBytes(manual), raftBytes(automatic)) > (40L << 20));
    Poll.until("a write", () -> group.ask(group.leader(), "SET", "last", "x").equals(OK));
    group.awaitOld(manual, "$1\r\nx\r\n", "GET", "last");
    group.awaitOld(automatic, "$1\r\nx\r\n", "GET", "last");
    snapshot(manual);
    Poll.until("RAFT SNAPSHOT frees the log", () -> raftBytes(manual) < (20L << 20));
    assertThat(group.ask(automatic, "CONFIG", "SET", "raft-bytes-kept", "4mb")).isEqualTo(OK);
    Poll.until("a write", () -> group.ask(group.leader(), "SET", "small", "x").equals(OK));
    group.awaitOld(automatic, ":" + (1 << 20) + "\r\n", "STRLEN", "large");
    Poll.until("the byte limit frees the log", () -> raftBytes(automatic) < (24L << 20));
    assertThat(group.dir(manual).resolve("dump.rdb")).doesNotExist();
  }

  /// The log continues after the snapshot's index, so later writes in it would be applied twice.
  @Test
  void snapshot_isIndependentOfLaterWritesFlushesAndSaves() throws IOException {
    int member = group.leader();
    write("old", 20);
    group.ask(member, "CONFIG", "SET", "rdb-key-save-delay", "60000000");
    assertThat(group.ask(member, "RAFT", "SNAPSHOT")).isEqualTo(OK);
    group
        .server(member)
        .await("it runs", () -> group.server(member).node().snapshots.lock().isHeld());
    assertThat(group.ask(member, "FLUSHALL")).isEqualTo(OK);
    assertThat(group.ask(member, "INCR", "counter")).isEqualTo(":1\r\n");
    group.ask(member, "CONFIG", "SET", "rdb-key-save-delay", "0");
    Poll.until("SAVE", () -> group.ask(member, "SAVE").equals(OK));
    group.server(member).awaitIdle();
    Files.delete(group.dir(member).resolve("dump.rdb"));
    group.stop(member);
    group.start(member);
    assertThat(check()).contains("\r\nok\r\n");
    group.awaitOld(member, "$1\r\n1\r\n", "GET", "counter");
  }
}
