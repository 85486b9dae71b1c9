package dev.rediscover.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// `connect` waits for a slow seed until the client's timeout.
@Timeout(60)
class SlowSeedTest {
  private static ClientSettings settings(int port, Duration timeout) {
    return ClientSettings.of("127.0.0.1:" + port)
        .replyTimeout(Duration.ofMillis(20))
        .timeout(timeout);
  }

  @Test
  void seedThatIsSlowerThanTheReplyTimeout_isAwaited() {
    try (RunningServer server = RunningServer.startedNow();
        Wire admin = server.connect()) {
      assertThat(admin.ask("CLIENT", "PAUSE", "500", "ALL")).isEqualTo("+OK\r\n");
      try (var client = ClusterClient.connect(settings(server.port(), Duration.ofMinutes(1)))) {
        assertThat(client.primaries()).extracting(NodeAddress::port).containsExactly(server.port());
      }
    }
  }

  @Test
  void seedThatNeverAnswers_isUnavailable() throws IOException {
    try (var silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      ClientSettings settings = settings(silent.getLocalPort(), Duration.ofMillis(100));
      assertThatThrownBy(() -> ClusterClient.connect(settings))
          .isInstanceOf(UnavailableException.class);
    }
  }
}
