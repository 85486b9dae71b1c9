package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.consensus.Member;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.storage.RaftFolder;
import dev.rediscover.server.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Another process can take the Raft port after the server has probed it.
class RaftPortInUseTest {
  @Test
  void open_throwsInsteadOfExitingTheJvm(@TempDir Path directory) throws IOException {
    var self = new Member("127.0.0.1", FreePorts.next());
    var cuts = new Cuts();
    try (var _ = new ServerSocket(self.raftPort(), 1, InetAddress.getLoopbackAddress());
        var folder = RaftFolder.lock(directory)) {
      var transport =
          new RaftTransport(
              LogSettings.DEFAULT,
              new RaftSecret("", false),
              new LoopbackRule(new Config()),
              folder,
              cuts);

      assertThatThrownBy(() ->
              AgreedLogs.open(
                  self, directory, LogSettings.DEFAULT, cuts, _ -> null, List.of(transport)))
          .hasStackTraceContaining("Failed to bind");
    }
  }
}
