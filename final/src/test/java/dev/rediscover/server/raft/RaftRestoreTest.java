package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.Poll;
import dev.rediscover.lessons.Wire;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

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

  private static void setCeiling(RunningServer server, MemoryCeiling ceiling) {
    server.runOnEngine(() -> server.node().engine.budget().setCeiling(ceiling));
  }

  @Test
  void restore_reachesEveryMember_andBadRequestsChangeNothing() throws IOException {
    String digest = saveStandalone(folder);
    byte[] rdb = Files.readAllBytes(folder.resolve("dump.rdb"));
    try (RaftGroup group =
        new RaftGroup(folder, 2, "raft-election-timeout", RaftGroup.STABLE_TIMEOUT)) {
      int leader = group.leader();
      Path dir = folder.resolve("" + group.port(leader));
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
      setCeiling(group.server(leader), MemoryCeiling.fixed(2 << 20, 1 << 20));
      assertThat(group.ask(leader, "RAFT", "RESTORE", "backup.rdb", "REPLACE"))
          .contains("bytes of memory", "Nothing was changed");
      assertThat(group.ask(leader, "SET", "large", "x".repeat(500_000))).startsWith("-OOM");
      setCeiling(group.server(leader), MemoryCeiling.ofThisJvm());
      assertThat(group.ask(leader, "DEBUG", "DIGEST")).isEqualTo(before);

      assertThat(group.ask(leader, "RAFT", "RESTORE", "backup.rdb", "REPLACE"))
          .isEqualTo(":12005\r\n");
      assertThat(group.ask(leader, "DEBUG", "DIGEST")).isEqualTo(digest);
      assertThat(group.ask(leader, "FCALL", "seven", "0")).isEqualTo(":7\r\n");
      assertThat(group.ask(leader, "RAFT", "CHECK")).contains("\r\nok\r\n");
      assertThat(group.ask(1 - leader, "DEBUG", "DIGEST")).isEqualTo(digest);
    }
  }

  @Test
  void rdbFileOfAStandaloneServer_survivesRaftMode_andSeedsTheGroup() throws IOException {
    String digest = saveStandalone(folder);
    byte[] rdb = Files.readAllBytes(folder.resolve("dump.rdb"));
    int port = RaftGroup.freePort();
    try (RunningServer member =
            RunningServer.startedNow(
                "dir",
                folder.toString(),
                "port",
                "" + port,
                "save",
                "1 1",
                "raft-election-timeout",
                RaftGroup.MAX_TIMEOUT,
                "raft-members",
                "127.0.0.1:" + port);
        Wire wire = member.connect()) {
      Poll.until("it leads", () -> wire.ask("INFO", "raft").contains("raft_role:leader"));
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
}
