package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.ScriptedLeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A wiped follower whose leader has a damaged snapshot.
@Timeout(180)
class SnapshotReceiverTest {
  private static final String[] STABLE = {"raft-election-timeout", RaftGroup.STABLE_TIMEOUT};

  @Test
  void damagedSnapshot_isKeptOnce_andNamedInTheLog(@TempDir Path folder) throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3);
        var log = new CapturedLog(SnapshotReceiver.class)) {
      group.startAll(STABLE);
      int leader = group.set("k", "v");
      int follower = (leader + 1) % 3;
      group.awaitCaughtUp((leader + 2) % 3, 1);
      group.wipe(follower);
      // More than one segment, because the open one is never purged.
      for (int i = 0; i < 18; i++) {
        group.set("big", "x".repeat(1 << 20));
      }
      group.snapshot(leader);
      Poll.until("the log is compacted", () -> !group.has(leader, "log_0-.*"));
      Path damaged = group.files(leader, RaftHosts.SNAPSHOT).getLast();
      byte[] bytes = Files.readAllBytes(damaged);
      bytes[bytes.length / 2] ^= 1;
      Files.write(damaged, bytes);

      group.start(follower, STABLE);
      Path received = group.raftFolder(follower).resolve(ScriptedLeader.GROUP.getUuid() + "/tmp");
      Set<String> attempts = new HashSet<>();
      Poll.until(
          "three transfers have begun",
          () -> {
            attempts.addAll(names(received));
            return attempts.size() >= 3;
          });
      // A listing is not atomic, so it may show an attempt together with its successor.
      assertThat(names(received)).hasSizeLessThan(3);
      assertThat(log.warnings())
          .singleElement()
          .asString()
          .contains(damaged.getFileName().toString(), group.member(leader).address());

      group.set("new", "1");
      group.snapshot(leader);
      group.awaitCaughtUp(follower, 3);
      assertThat(names(received)).isEmpty();
    }
  }

  private static List<String> names(Path directory) {
    return List.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]));
  }
}
