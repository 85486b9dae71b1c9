package dev.rediscover.playground;

import static dev.rediscover.server.testing.Replies.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.Replies;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The keys of a [Walk], and the counter of its test writes, as the nodes themselves report them.
final class WalkData {
  private final int keys;
  private final Supplier<List<Integer>> ports;
  private long counterMin;
  private long counterMax;

  WalkData(int keys, Supplier<List<Integer>> ports) {
    this.keys = keys;
    this.ports = ports;
  }

  /// Writes every key, and takes the counter as it is.
  void write() {
    awaitAll("written", key -> new String[] {"SET", "key" + key, "1"}, "+OK\r\n");
    counterMin = counter();
    counterMax = counterMin;
  }

  /// @param outcome what the page has said of a test write
  void expect(String outcome) {
    assertThat(outcome).isIn("committed", "acknowledged", "refused", "unknown");
    counterMin += outcome.matches("committed|acknowledged") ? 1 : 0;
    counterMax += outcome.equals("refused") ? 0 : 1;
  }

  void checkNothingIsInvented() {
    assertThat(counter()).as("the counter of the test writes").isLessThanOrEqualTo(counterMax);
  }

  void checkNothingIsLost() {
    awaitAll("read", key -> new String[] {"GET", "key" + key}, "$1\r\n1\r\n");
    assertThat(counter()).as("the counter of the test writes").isGreaterThanOrEqualTo(counterMin);
  }

  /// Sends each key's command to every node, until one of them gives the reply.
  private void awaitAll(String what, IntFunction<String[]> command, String reply) {
    Set<Integer> left = new HashSet<>(IntStream.range(0, keys).boxed().toList());
    Poll.until(
        () -> "the last " + left.size() + " keys are " + what,
        Poll.limit(3),
        () -> {
          for (int port : ports.get()) {
            List<Integer> asked = List.copyOf(left);
            try (var client = new Replies(port)) {
              List<String> replies = client.ask(asked.stream().map(command::apply).toList());
              IntStream.range(0, asked.size())
                  .filter(i -> replies.get(i).equals(reply))
                  .forEach(i -> left.remove(asked.get(i)));
            } catch (UncheckedIOException | AssertionError _) {
              // A leader that steps down closes its connections.
            }
          }
          return left.isEmpty();
        });
  }

  private long counter() {
    List<String> values = new ArrayList<>();
    Poll.until(
        "a node serves the counter",
        () -> {
          ports.get().stream()
              .map(port -> tryAsk(port, "GET", "page:writes"))
              .filter(reply -> reply.startsWith("$"))
              .forEach(values::add);
          return !values.isEmpty();
        });
    String value = values.getFirst();
    return value.startsWith("$-1") ? 0 : Long.parseLong(value.split("\r\n", -1)[1]);
  }

  /// Returns an empty reply if the node closes the connection.
  static String tryAsk(int port, String... command) {
    try {
      return ask(port, command);
    } catch (UncheckedIOException | AssertionError _) {
      return "";
    }
  }
}
