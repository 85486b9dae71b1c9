package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.ServerInternals;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Seeding a Raft group from an RDB file, and restoring a backup into it.
@Timeout(240)
class RaftRestoreTest {
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('seven', function() return 7 end)";

  @TempDir private Path folder;

  /// Saves 12,005 keys in `dump.rdb` and returns their digest.
  private static String saveStandalone(Path dir) {
    try (RunningServer server = RunningServer.startedNow("dir", dir.toString());
        Wire wire = server.connect()) {
      wire.ask("DEBUG", "POPULATE", "12000");
      wire.ask("SET", "expiring", "v", "EX", "100000");
      wire.ask("FUNCTION", "LOAD", LIBRARY);
      wire.ask("SELECT", "3");
      wire.ask("HSET", "hash", "field", "value");
      wire.ask("ZADD", "zset", "1.5", "member");
      wire.ask("XADD", "stream", "1-1", "field", "value");
      wire.ask("SETRANGE", "large", "3000000", "x");
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
      return wire.ask("DEBUG", "DIGEST");
    }
  }

  @Test
  void restore_reachesEveryMember_andBadRequestsChangeNothing() throws IOException {
    String digest = saveStandalone(folder);
    byte[] rdb = Files.readAllBytes(folder.resolve("dump.rdb"));
    try (RaftGroup group =
        new RaftGroup(folder, 2, "raft-election-timeout", RaftGroup.STABLE_TIMEOUT)) {
      int leader = group.leader();
      Path dir = group.dir(leader);
      Files.write(dir.resolve("backup.rdb"), rdb);
      Files.write(dir.resolve("torn.rdb"), Arrays.copyOf(rdb, rdb.length - 3));
      String before = group.ask(leader, "DEBUG", "DIGEST");

      assertThat(group.ask(leader, "RAFT", "RESTORE", "backup.rdb")).startsWith("-BUSYKEY");
      assertThat(group.ask(leader, "RAFT", "RESTORE", "../dump.rdb", "REPLACE")).contains("path");
      assertThat(group.ask(1 - leader, "RAFT", "RESTORE", "backup.rdb")).contains("leader");
      for (String bad : new String[] {"torn.rdb", "missing.rdb"}) {
        assertThat(group.ask(leader, "RAFT", "RESTORE", bad, "REPLACE"))
            .contains(bad, "Nothing was changed");
      }
      group.server(leader).setCeiling(MemoryCeiling.fixed(2 << 20, 1 << 20));
      assertThat(group.ask(leader, "RAFT", "RESTORE", "backup.rdb", "REPLACE"))
          .contains("bytes of memory", "Nothing was changed");
      assertThat(group.ask(leader, "SET", "large", "x".repeat(500_000))).startsWith("-OOM");
      group.server(leader).setCeiling(MemoryCeiling.ofThisJvm());
      assertThat(group.ask(leader, "DEBUG", "DIGEST")).isEqualTo(before);

      assertThat(group.ask(leader, "RAFT", "RESTORE", "backup.rdb", "REPLACE"))
          .isEqualTo(":12005\r\n");
      assertThat(group.ask(leader, "DEBUG", "DIGEST")).isEqualTo(digest);
      assertThat(group.ask(leader, "FCALL", "seven", "0")).isEqualTo(":7\r\n");
      assertThat(group.ask(leader, "RAFT", "CHECK")).contains("\r\nok\r\n");
      assertThat(group.ask(1 - leader, "DEBUG", "DIGEST")).isEqualTo(digest);
    }
  }

  /// Empties the file as soon as the leader has restored some of its keys.
  private static void truncateMidway(ServerInternals leader, Path file) {
    if (leader.engine.databases().size() < 100) {
      leader.loop.nextTurn(() -> truncateMidway(leader, file));
      return;
    }
    Unchecked.run(() -> Files.write(file, new byte[0]));
  }

  private static void assertBothAreLoading(RaftGroup group) {
    for (int i = 0; i < 2; i++) {
      RunningServer member = group.server(i);
      member.await("partial data", () -> member.node().engine.databases().size() > 100);
      Poll.until("the log is open", () -> member.info("raft_leader").contains(":"));
      assertThat(group.askOld(i, "DBSIZE")).startsWith("-LOADING").contains("RAFT RESTORE");
      assertThat(group.ask(i, "SET", "k", "v")).startsWith("-LOADING");
    }
  }

  @Test
  void interruptedRestore_leavesEveryMemberLoading_untilItIsRepeated() throws IOException {
    saveStandalone(folder);
    try (RaftGroup group =
        new RaftGroup(
            folder,
            2,
            "raft-election-timeout",
            RaftGroup.STABLE_TIMEOUT,
            "raft-bytes-kept",
            "1kb")) {
      int firstLeader = group.leader();
      RunningServer first = group.server(firstLeader);
      Path file = Files.copy(folder.resolve("dump.rdb"), group.dir(firstLeader).resolve("a.rdb"));
      try (Wire queued = first.connect();
          Wire operator = first.connect()) {
        queued.ask("MULTI");
        queued.ask("DBSIZE");
        first.runOnEngine(() -> truncateMidway(first.node(), file));
        assertThat(operator.ask("RAFT", "RESTORE", "a.rdb", "REPLACE")).contains("incomplete");
        assertBothAreLoading(group);
        assertThat(queued.ask("EXEC")).contains("LOADING");
      }

      // A snapshot is overdue, and one of the partial data would end the LOADING state.
      group.stopAll();
      group.startAll();
      int leader = group.awaitInfo("raft_leads:1");
      assertBothAreLoading(group);

      Files.copy(folder.resolve("dump.rdb"), group.dir(leader).resolve("b.rdb"));
      assertThat(group.ask(leader, "RAFT", "RESTORE", "b.rdb", "REPLACE")).isEqualTo(":12005\r\n");
      group.awaitOld(leader, ":12001\r\n", "DBSIZE");
      group.awaitOld(1 - leader, ":12001\r\n", "DBSIZE");
    }
  }

  @Test
  void rdbFileOfAStandaloneServer_survivesRaftMode_andSeedsTheGroup() throws IOException {
    String digest = saveStandalone(folder);
    byte[] rdb = Files.readAllBytes(folder.resolve("dump.rdb"));
    String[] settings =
        RaftGroup.soleMember(RaftGroup.freePort(), "dir", folder.toString(), "save", "1 1");
    try (RunningServer member = RunningServer.startedNow(settings);
        Wire wire = member.connect()) {
      Poll.until("it leads", () -> wire.ask("INFO", "raft").contains("raft_role:leader"));
      assertThat(wire.ask("GET", "expiring")).startsWith("-LOADING").contains("dump.rdb");
      assertThat(wire.ask("RAFT", "RESTORE", "dump.rdb")).isEqualTo(":12005\r\n");
      assertThat(wire.ask("DEBUG", "DIGEST")).isEqualTo(digest);
      wire.ask("FLUSHALL");
      wire.ask("RAFT", "SNAPSHOT");
      member.awaitIdle();
      assertThat(wire.ask("INFO", "raft")).doesNotContain("raft_snapshot_index:-1");
      assertThat(folder.resolve("dump.rdb")).hasBinaryContent(rdb);
      wire.ask("SAVE");
      assertThat(folder.resolve("dump.rdb.before-raft")).hasBinaryContent(rdb);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void aofOfAStandaloneServer_keepsANewMemberLoading_butAnEmptyRdbFileDoesNot(String appendonly)
      throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 1)) {
      Path dir = Files.createDirectories(group.dir(0));
      try (var server = RunningServer.startedNow("dir", dir.toString(), "appendonly", "yes")) {
        assertThat(server.ask("SAVE")).isEqualTo("+OK\r\n");
        assertThat(server.ask("SET", "k", "v")).isEqualTo("+OK\r\n");
      }
      String[] settings = {
        "appendonly", appendonly, "raft-election-timeout", RaftGroup.MAX_TIMEOUT
      };
      String aof = appendonly.equals("yes") ? "appendonlydir.before-raft" : "appendonlydir";
      group.start(0, settings);
      Poll.until("it leads", () -> group.ask(0, "INFO", "raft").contains("raft_leads:1"));
      assertThat(group.ask(0, "GET", "k")).startsWith("-LOADING").contains("[" + aof + "]");

      group.stop(0);
      Files.move(dir.resolve(aof), folder.resolve("moved"));
      group.start(0, settings);
      group.set("new", "1");
    }
  }

  @Test
  void wipedMember_withItsOwnRdbFile_servesOnceItHasTheGroupsData() throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3)) {
      group.startAll();
      int wiped = (group.set("k", "v") + 1) % 3;
      group.awaitCaughtUp(wiped, 1);
      Poll.until("SAVE", () -> group.ask(wiped, "SAVE").equals("+OK\r\n"));
      group.wipe(wiped);
      group.start(wiped);
      Poll.until("it serves", () -> group.ask(wiped, "DBSIZE").equals(":1\r\n"));
    }
  }
}
