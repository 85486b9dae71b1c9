package dev.rediscover.playground;

import dev.rediscover.web.NodeClient;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Sends commands to the nodes of the playground, as an operator would, and waits until they have had their effect.
///
/// Thread: any.
final class Operator {
  static final String HOST = "127.0.0.1";

  /// A busy machine with many nodes may need seconds, and whoever gives up leaves something half done.
  private static final int ANSWER_MILLIS_MAX = 30_000;

  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);
  private static final long PAUSE_MILLIS = 50;

  private final Credentials credentials;

  Operator(Credentials credentials) {
    this.credentials = credentials;
  }

  /// Something that comes true after a while; a node that does not answer yet is no reason to give up.
  interface Condition {
    boolean isTrue() throws IOException;
  }

  String ask(int port, String... words) throws IOException {
    try (NodeClient client = new NodeClient(HOST, port, credentials, ANSWER_MILLIS_MAX)) {
      return client.ask(words);
    }
  }

  List<String> list(int port, String... words) throws IOException {
    try (NodeClient client = new NodeClient(HOST, port, credentials, ANSWER_MILLIS_MAX)) {
      return client.list(words);
    }
  }

  /// The node's reply to CLUSTER NODES.
  List<NodeLine> view(int port) throws IOException {
    return NodeLine.all(ask(port, "CLUSTER", "NODES"));
  }

  /// Something that a node may be unable to do for a while.
  interface Attempt<T> {
    T run() throws IOException;
  }

  /// Repeats an attempt until it has a result.
  <T> T retry(String what, Attempt<T> attempt) throws IOException {
    var result = new AtomicReference<T>();
    await(
        what,
        () -> {
          result.set(attempt.run());
          return true;
        });
    return result.get();
  }

  void await(String what, Condition condition) throws IOException {
    long end = System.nanoTime() + PATIENCE_NANOS;
    IOException why = null;
    while (System.nanoTime() < end) {
      try {
        if (condition.isTrue()) {
          return;
        }
        why = null;
      } catch (IOException notYet) {
        why = notYet;
      }
      pause(PAUSE_MILLIS);
    }
    String reason = why == null ? "" : ": " + why.getMessage();
    throw new IOException("timed out waiting for " + what + reason, why);
  }

  static void pause(long millis) throws IOException {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }

  /// Makes a node a replica of another one.
  void replicate(int port, String primary) throws IOException {
    await(
        "the replica to discover its primary",
        () -> ask(port, "CLUSTER", "NODES").contains(primary));
    ask(port, "CLUSTER", "REPLICATE", primary);
  }

  /// Returns whether every node's reply to a CLUSTER subcommand contains this text.
  boolean allReport(List<Integer> ports, String subcommand, String text) throws IOException {
    for (int port : ports) {
      if (!ask(port, "CLUSTER", subcommand).contains(text)) {
        return false;
      }
    }
    return true;
  }
}
