package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RaftHosts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A partitioned leader never answers a read with data that a newer leader has overwritten.
@Timeout(180)
class RaftLeaseTest {
  @TempDir private Path folder;

  private static void overwriteWithout(RaftHosts group, int oldLeader) {
    group.awaitMember(
        "a new leader overwrites the key",
        i -> i != oldLeader && group.ask(i, "SET", "k", "new").equals("+OK\r\n"));
  }

  /// The monotonic clock stops while a machine is suspended. A leader that resumes is therefore in
  /// the same state as this one, which was cut off right after a majority had answered it.
  @Test
  void byDefault_aLeaderTrustsNoEarlierHeartbeat() throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3)) {
      group.startAll();
      int leader = group.set("k", "old");
      try (Wire stale = Wire.to(group.member(leader).address())) {
        stale.ask("SET", "k", "old");
        group.isolate(leader);
        stale.sendCommand("GET", "k");
        stale.sendCommand("QUIT");
        overwriteWithout(group, leader);
        group.heal();
        assertThat(stale.readToEnd()).doesNotContain("old");
      }
    }
  }

  @ParameterizedTest(name = "raft-read-lease {0}")
  @ValueSource(strings = {"yes", "no"})
  void leaderWithALongerTimeout_servesNoStaleRead(String lease) throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3)) {
      group.start(0, "raft-election-timeout", "60000", "raft-read-lease", lease);
      group.start(1);
      group.start(2);
      String target = group.member(0).address();
      group.set("k", "old");
      group.awaitAllCaughtUp(1);
      // Member 0 sends too few heartbeats to stay the leader for long, so this may take several
      // tries.
      Poll.until(
          "member 0 serves a read",
          () -> {
            if (group.ask(0, "SET", "k", "old").equals("+OK\r\n")
                && group.ask(0, "GET", "k").contains("old")) {
              return true;
            }
            group.ask(1, "RAFT", "TRANSFER", target);
            group.ask(2, "RAFT", "TRANSFER", target);
            return false;
          });
      // The commit index moves once more after a write, and a read should have seen its last value.
      for (int i = 0; i < 30; i++) {
        group.ask(0, "GET", "k");
      }
      group.isolate(0);
      overwriteWithout(group, 0);

      try (Wire stale = Wire.to(target)) {
        stale.sendCommand("GET", "k");
        stale.sendCommand("QUIT");
        // These round trips give the old leader time to answer before it hears of the new term.
        for (int i = 0; i < 20; i++) {
          group.ask(1, "SET", "k", "new");
          group.ask(2, "SET", "k", "new");
        }
        group.heal();
        assertThat(stale.readToEnd()).doesNotContain("old");
      }
    }
  }
}
