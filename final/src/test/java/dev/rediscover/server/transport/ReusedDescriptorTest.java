package dev.rediscover.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A new socket can get the file descriptor of one that was closed with an event pending. The test
/// sends from the engine thread, so that one poll reports both events, in order.
final class ReusedDescriptorTest {
  /// Its clock is stopped, so it does not retry a failed connection.
  @AutoClose private final RunningServer server = RunningServer.started();

  @Test
  void linkToANewPrimary_survivesInputFromTheOldOne() throws Exception {
    try (RunningServer next = RunningServer.started("repl-diskless-sync-delay", "0");
        Wire admin = server.connect();
        var previous = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      admin.ask("REPLICAOF", "127.0.0.1", "" + previous.getLocalPort());
      try (Socket oldLink = previous.accept()) {
        assertThat(oldLink.getInputStream().read()).isEqualTo('*');
        admin.ask("PING");

        server.onEngine(() -> {
          admin.sendCommand("REPLICAOF", "127.0.0.1", "" + next.port());
          oldLink.getOutputStream().write('+');
          return true;
        });

        assertThat(admin.reply()).isEqualTo("+OK\r\n");
        assertThat(next.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      }
    }
  }
}
