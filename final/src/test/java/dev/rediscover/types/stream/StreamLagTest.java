package dev.rediscover.types.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The `lag` and `entries-read` of a consumer group after entries were trimmed or deleted.
final class StreamLagTest {
  @RegisterExtension final RunningServer server = new RunningServer();

  private static void run(Wire wire, String command) {
    assertThat(wire.ask(command.strip().split(" "))).as(command).doesNotStartWith("-");
  }

  /// A field of the only group, or `nil`.
  private static String field(Wire wire, String name) {
    String groups = wire.ask("XINFO", "GROUPS", "s");
    String[] lines = groups.substring(groups.indexOf(name + "\r\n")).split("\r\n", -1);
    return lines[1].equals("$-1")
        ? "nil"
        : lines[1].startsWith(":") ? lines[1].substring(1) : lines[2];
  }

  /// The group has read the first of five entries. The expected values are those of Redis 8.8.
  @ParameterizedTest
  @CsvSource({
    "XTRIM s MAXLEN 1, 1, 1",
    "XTRIM s MAXLEN 1; XREADGROUP GROUP g c STREAMS s >, 5, 0",
    "XTRIM s MAXLEN 0, 1, 0",
    "XADD s MAXLEN 2 6 f v; XREADGROUP GROUP g c COUNT 1 STREAMS s >, 5, 1",
    "XDEL s 1 2, 1, 3",
    "XDEL s 3, 1, nil",
    "XDEL s 2; XREADGROUP GROUP g c STREAMS s >, 5, 0",
    "XDEL s 1 2 3 4 5, 1, 0"
  })
  void counters_matchRedis(String commands, String entriesRead, String lag, Wire wire) {
    for (int id = 1; id <= 5; id++) {
      run(wire, "XADD s " + id + " f v");
    }
    run(wire, "XGROUP CREATE s g 0");
    run(wire, "XREADGROUP GROUP g c COUNT 1 STREAMS s >");
    for (String command : commands.split(";", -1)) {
      run(wire, command);
    }
    assertThat(field(wire, "entries-read")).isEqualTo(entriesRead);
    assertThat(field(wire, "lag")).isEqualTo(lag);
  }

  @Test
  void knownLag_isTheNumberOfUndeliveredEntries(Wire wire) {
    Random random = new Random(23);
    int known = 0;
    run(wire, "XGROUP CREATE s g 0 MKSTREAM");
    int last = 0;
    for (int step = 0; step < 1_000; step++) {
      run(
          wire,
          switch (random.nextInt(8)) {
            case 0 -> "XTRIM s MAXLEN " + random.nextInt(5);
            case 1 -> "XDEL s " + Math.max(1, last - random.nextInt(5));
            case 2, 3 -> "XREADGROUP GROUP g c COUNT " + random.nextInt(1, 4) + " STREAMS s >";
            default -> "XADD s " + ++last + " f v";
          });
      String lag = field(wire, "lag");
      if (!lag.equals("nil")) {
        known++;
        assertThat(wire.ask("XRANGE", "s", "(" + field(wire, "last-delivered-id"), "+"))
            .as("step %d", step)
            .startsWith("*" + lag + "\r\n");
      }
    }
    assertThat(known).isGreaterThan(500);
  }
}
