package dev.rediscover.server.raft.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ConfiguredServer;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A server does not start with settings that would hide the Raft data in its directory.
@Timeout(180)
class ShardFoldersTest {
  @TempDir private Path folder;

  private static String standaloneGet(Path dir) {
    try (RunningServer server = RunningServer.startedNow("dir", dir.toString())) {
      return server.ask("GET", "k");
    }
  }

  @Test
  void standaloneServer_refusesAMembersDirectory_untilTheRaftFolderIsMoved() throws IOException {
    // The playground keeps its members' directories in data/raft.
    try (RaftHosts group = RaftHosts.onLoopback(folder.resolve("raft"), 1)) {
      group.start(0, "raft-election-timeout", RaftGroup.MAX_TIMEOUT);
      group.set("k", "v");
      assertThat(group.ask(0, "SAVE")).isEqualTo("+OK\r\n");
      group.stop(0);
      Path dir = group.dir(0);

      assertThatThrownBy(() -> standaloneGet(dir))
          .hasMessageContainingAll("holds the data of a Raft group", "Set raft-members");
      assertThat(standaloneGet(folder)).isEqualTo("$-1\r\n");

      Files.move(group.raftFolder(0), dir.resolve("moved"));
      assertThat(standaloneGet(dir)).isEqualTo("$1\r\nv\r\n");
    }
  }

  private RunningServer member(int port, int shards, String... more) {
    String[] settings = RaftGroup.soleMember(port, "dir", "" + folder, "raft-shards", "" + shards);
    return RunningServer.startedNow(ConfiguredServer.concat(settings, more));
  }

  /// Starts two groups, and waits until each has a log.
  private void runTwoGroups(int port) {
    try (var _ = member(port, 2)) {
      for (int each : List.of(port, port + ShardSettings.PORT_DISTANCE)) {
        try (Wire wire = Wire.to(each)) {
          Poll.until("a write", () -> wire.ask("FLUSHDB").equals("+OK\r\n"));
        }
      }
    }
  }

  @Test
  void otherNumberOfShards_isRefused_butAWipedGroupIsNot() throws IOException {
    int port = RaftGroup.freePort();
    assertThatThrownBy(() -> member(port, 3, "raft-forward", "yes"))
        .hasMessageContaining("raft-forward");
    runTwoGroups(port);
    for (int other : List.of(1, 3)) {
      assertThatThrownBy(() -> member(port, other).close())
          .hasMessageContaining("Set raft-shards 2");
    }

    FileTrees.delete(folder.resolve("shard-1/raft"));
    runTwoGroups(port);
    FileTrees.delete(folder.resolve("raft"));
    assertThatThrownBy(() -> standaloneGet(folder)).hasMessageContaining("shard-1");
    runTwoGroups(port);
  }
}
