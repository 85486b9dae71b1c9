package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.RaftGroup;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member with a small heap logs and replays the largest script that it accepts. A replay takes
/// the same path as a follower.
@Timeout(180)
final class RaftLargeScriptTest {
  private static final String UNTIL_REFUSED =
      """
      local v = string.rep('v', 50000)
      for i = 1, 10000 do
        if redis.pcall('SET', 'k', v .. i).err then return i end
      end
      """;

  private final int port = RaftGroup.freePort();

  @TempDir private Path folder;

  private ServerProcess start() {
    String[] settings = RaftGroup.soleMember(port, "dir", "" + folder, "raft-bytes-kept", "1gb");
    return ServerProcess.startBy(
        List.of("env", "_JAVA_OPTIONS=-Xmx80m -Xmn4m"), ClusterFolder.flags(List.of(settings)));
  }

  private static void awaitLeader(Wire wire) {
    Poll.eventually("the member leads", () -> wire.ask("EXISTS", "k").startsWith(":"));
  }

  @Test
  void script_isRefusedAtTheCeiling_andALogLargerThanTheHeapIsReplayed() {
    String last;
    try (ServerProcess member = start();
        Wire wire = member.connect()) {
      awaitLeader(wire);
      for (int i = 0; i < 2; i++) {
        assertThat(wire.ask("EVAL", UNTIL_REFUSED, "0")).matches(":\\d{3,4}\r\n");
      }
      last = wire.ask("GET", "k");
    }
    try (ServerProcess member = start();
        Wire wire = member.connect()) {
      awaitLeader(wire);
      assertThat(wire.ask("GET", "k")).isEqualTo(last);
    }
  }
}
