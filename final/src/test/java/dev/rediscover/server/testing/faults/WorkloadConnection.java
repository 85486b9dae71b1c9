package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.faults.WriteAttempt.Outcome;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// The connection of one workload client. It sends each write exactly once, classifies the result,
/// and moves to another server after a redirect or a failure.
///
/// Thread: its client's.
final class WorkloadConnection implements AutoCloseable {
  /// The outcome of a write, with the raw reply if there was one.
  record Result(Outcome outcome, String reply) {}

  /// Error codes that promise that the command had no effect.
  private static final Set<String> REFUSALS =
      Set.of(
          "-MOVED",
          "-ASK",
          "-CLUSTERDOWN",
          "-TRYAGAIN",
          "-LOADING",
          "-READONLY",
          "-MASTERDOWN",
          "-NOREPLICAS",
          "-MISCONF",
          "-OOM",
          "-EXECABORT",
          "-UNBLOCKED");

  private static final String WAIT_MILLIS = "300";

  private final List<String> servers;
  private final SplittableRandom random;
  private final Duration timeout;
  private final int replicas;
  private String address;
  private Wire wire;

  /// @param replicas if positive, a write counts as acknowledged only once WAIT reports so many
  WorkloadConnection(
      List<String> servers, SplittableRandom random, Duration timeout, int replicas) {
    this.servers = servers;
    this.random = random;
    this.timeout = timeout;
    this.replicas = replicas;
    this.address = anyServer();
  }

  /// Sends one command, or several as a transaction.
  Result send(String[]... commands) {
    boolean isSent = false;
    try {
      if (wire == null) {
        wire = Wire.to(address).patience(timeout);
      }
      if (commands.length > 1 && !wire.ask("MULTI").equals("+OK\r\n")) {
        return refused(List.of(""));
      }
      isSent = true;
      List<String> replies = exchange(commands);
      String reply = replies.getLast();
      if (REFUSALS.contains(reply.split("\\s", 2)[0])) {
        return refused(replies);
      }
      return new Result(isReplicated() ? Outcome.ACKNOWLEDGED : Outcome.UNKNOWN, reply);
    } catch (UncheckedIOException | AssertionError disconnected) {
      moveTo(anyServer());
      return new Result(isSent ? Outcome.UNKNOWN : Outcome.REFUSED, "");
    }
  }

  private List<String> exchange(String[]... commands) {
    List<String[]> all = new ArrayList<>(List.of(commands));
    if (commands.length > 1) {
      all.add(new String[] {"EXEC"});
    }
    wire.send(Replies.frames(all));
    return all.stream().map(_ -> wire.reply()).toList();
  }

  private boolean isReplicated() {
    return replicas == 0
        || wire.ask("WAIT", "" + replicas, WAIT_MILLIS).equals(":" + replicas + "\r\n");
  }

  private Result refused(List<String> replies) {
    moveTo(
        replies.stream()
            .filter(reply -> reply.startsWith("-MOVED "))
            .map(moved -> moved.substring(moved.lastIndexOf(' ')).strip())
            .findFirst()
            .orElseGet(this::anyServer));
    return new Result(Outcome.REFUSED, replies.getLast());
  }

  private String anyServer() {
    return servers.get(random.nextInt(servers.size()));
  }

  private void moveTo(String next) {
    close();
    address = next;
  }

  @Override
  public void close() {
    if (wire != null) {
      wire.close();
      wire = null;
    }
  }
}
