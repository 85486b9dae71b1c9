package dev.rediscover.web;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.web.NodeClient.Credentials;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What the page hears of the other nodes of a cluster.
@Timeout(60)
final class ClusterWatchTest {
  private static final String NODES =
      """
      a 127.0.0.1:1@2 myself,master - 0 0 1 connected
      b 127.0.0.1:%d@2 master - 0 0 2 connected
      """;

  /// Waits until the page shows the second node so.
  private static void await(ClusterWatch watch, int port, String memory) {
    Pattern shown = Pattern.compile("127.0.0.1:" + port + "\".*\"memory\":" + memory);
    Poll.soon("the page shows " + shown, () -> shown.matcher(watch.look().join().json()).find());
  }

  @Test
  void nodes_areAskedAnew_withAnotherPassword_orAtAnotherAddress() {
    try (RunningServer other = RunningServer.started("requirepass", "new")) {
      var credentials = new AtomicReference<>(new Credentials("", "old"));
      var port = new AtomicReference<>(0);
      var watch =
          new ClusterWatch(
              new ServerObserver(
                      () -> NodeReport.of("", "", String.format(Locale.ROOT, NODES, port.get())),
                      credentials::get)
                  ::observe);
      try (RunningServer one = RunningServer.started("requirepass", "new")) {
        port.set(one.port());
        await(watch, one.port(), "null");
        credentials.set(new Credentials("", "new"));
        await(watch, one.port(), "\\d");
      }
      port.set(other.port());
      await(watch, other.port(), "\\d");
    }
  }
}
