package dev.rediscover.server.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What is specific to `io-threads`. The other tests run with I/O threads under
/// `-Drediscover.ioThreads=4`.
@Timeout(60)
final class IoThreadsTest {
  private static Set<Thread> ioThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().matches("io-\\d+"))
        .collect(Collectors.toSet());
  }

  @Test
  void threads_serveClients_andEndWithTheServer() {
    Set<Thread> before = ioThreads();
    try (RunningServer server = RunningServer.started("io-threads", "4")) {
      for (int i = 0; i < 3; i++) {
        assertThat(server.info("io_threads_active")).isEqualTo("1");
      }
      assertThat(ioThreads()).filteredOn(thread -> !before.contains(thread)).hasSize(3);
      assertThat(server.info("io_threaded_reads_processed")).asInt().isGreaterThanOrEqualTo(4);
      assertThat(server.info("io_threaded_writes_processed")).asInt().isGreaterThanOrEqualTo(4);
    }
    assertThat(ioThreads()).isSubsetOf(before);
  }

  @Test
  void oneThread_reportsNoThreadedIo() {
    try (RunningServer server = RunningServer.started("io-threads", "1")) {
      assertThat(server.info("io_threads_active")).isEqualTo("0");
      assertThat(server.info("io_threaded_reads_processed")).isEqualTo("0");
      assertThat(server.info("io_threaded_writes_processed")).isEqualTo("0");
    }
  }

  /// Long arguments make the I/O thread lose track, and they contain text that parses as commands.
  @Test
  void pipeline_splitAnywhere_runsEachCommandOnceInOrder() {
    Random random = new Random(29);
    String decoy = "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";
    StringBuilder requests = new StringBuilder();
    List<String> replies = new ArrayList<>();
    for (int i = 1; i <= 5000; i++) {
      requests.append(i % 7 == 0 ? "INCR n\r\n" : decoy);
      replies.add(":" + i + "\r\n");
      if (random.nextInt(150) == 0) {
        String text = decoy.repeat(random.nextInt(3000));
        String bulk = "$" + text.length() + "\r\n" + text + "\r\n";
        requests.append("*2\r\n$4\r\nECHO\r\n").append(bulk);
        replies.add(bulk);
      }
    }
    try (RunningServer server = RunningServer.started("io-threads", "2");
        Wire wire = server.connect();
        Wire other = server.connect()) {
      for (int at = 0; at < requests.length(); ) {
        int end = Math.min(requests.length(), at + 1 + random.nextInt(1 << random.nextInt(16)));
        int command = requests.indexOf("*", end);
        end = command > 0 && random.nextBoolean() ? command : end;
        wire.send(requests.substring(at, end));
        other.ask("PING");
        at = end;
      }
      replies.forEach(reply -> assertThat(wire.reply()).isEqualTo(reply));
    }
  }

  @Test
  void blockedClient_keepsItsLongPipeline_untilItIsServed() {
    try (RunningServer server = RunningServer.started("io-threads", "2");
        Wire wire = server.connect();
        Wire other = server.connect()) {
      wire.send("BLPOP list 0\r\n" + "INCR n\r\n".repeat(20_000));
      server.await(
          "a long pipeline is queued",
          () ->
              server.node().clients.all().stream()
                  .anyMatch(client -> client.input().reader().pendingBytes() > 1 << 16));
      assertThat(other.ask("EXISTS", "n")).isEqualTo(":0\r\n");
      other.ask("RPUSH", "list", "x");
      assertThat(wire.reply()).isEqualTo("*2\r\n$4\r\nlist\r\n$1\r\nx\r\n");
      for (int i = 1; i <= 20_000; i++) {
        assertThat(wire.reply()).isEqualTo(":" + i + "\r\n");
      }
    }
  }
}
