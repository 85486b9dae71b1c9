package dev.rediscover.server.testing.faults;

import dev.rediscover.history.History;
import dev.rediscover.history.Register;
import dev.rediscover.lessons.fixture.Wire;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/// A client that asks random things of a few keys, goes where it's sent, and has a history note what it's told.
///
/// Thread: its own, but for [#end()].
final class NotedClient implements Runnable {
  private static final long PAUSE_NANOS = 3_000_000;
  private static final int KEYS = 4;
  private static final int REDIRECTS_MAX = 3;

  private final int number;
  private final History history;
  private final String prefix;
  private final List<String> nodes;
  private final AtomicLong answers;
  private final Duration patience;
  private final SplittableRandom random;
  private final Map<String, Wire> wires = new HashMap<>();

  /// Where a key was last.
  private final Map<String, String> homes = new HashMap<>();

  private volatile boolean isOver;
  private int written;

  /// @param prefix of its keys
  /// @param nodes each `host:port`
  /// @param answers counts them
  /// @param patience how long it waits for an answer
  NotedClient(
      int number,
      History history,
      String prefix,
      List<String> nodes,
      AtomicLong answers,
      Duration patience) {
    this.number = number;
    this.history = history;
    this.prefix = prefix;
    this.nodes = nodes;
    this.answers = answers;
    this.patience = patience;
    this.random = new SplittableRandom(number);
  }

  @Override
  public void run() {
    run(Duration.ZERO);
  }

  /// Runs with an additional pause after each command.
  void run(Duration pause) {
    while (!isOver) {
      step();
      LockSupport.parkNanos(PAUSE_NANOS + pause.toNanos());
    }
    wires.values().forEach(Wire::close);
  }

  /// It ends as soon as it has an answer, or none.
  void end() {
    isOver = true;
  }

  private void step() {
    int kind = random.nextInt(10);
    String count = prefix + "count" + random.nextInt(KEYS);
    String list = prefix + "list" + random.nextInt(KEYS);
    // No two values are the same, so it's plain who wrote what was read.
    String value = number + "." + ++written + ",";
    switch (kind) {
      case 0 -> ask("SET", count, "" + (written * 100_000L + number * 1_000L));
      case 1 -> ask("INCR", count);
      case 2 -> countOnce(count);
      case 3, 4, 5 -> ask("GET", count);
      case 6 -> ask(written % 5 == 0 ? new String[] {"DEL", list} : new String[] {"GET", list});
      case 7, 8 -> ask("APPEND", list, value);
      default -> ask("GET", list);
    }
  }

  /// Asks once.
  ///
  /// @return the answer as `redis-cli` shows it, or null if there was none
  String ask(String... command) {
    History.Call call = history.ask(number, command);
    boolean mayHappen = false;
    String node = homes.getOrDefault(command[1], nodes.getFirst());
    String reply = "";
    try {
      for (int i = 0; i < REDIRECTS_MAX; i++) {
        Wire wire = wire(node);
        if (reply.startsWith("-ASK ")) {
          wire.ask("ASKING");
        }
        mayHappen = true;
        reply = wire.ask(command);
        if (!isRefusal(reply)) {
          call.answered(text(reply));
          answers.incrementAndGet();
          return text(reply);
        }
        mayHappen = false;
        if (!reply.startsWith("-MOVED ") && !reply.startsWith("-ASK ")) {
          break;
        }
        node = reply.substring(reply.lastIndexOf(' ') + 1).strip();
        if (reply.startsWith("-MOVED ")) {
          homes.put(command[1], node);
        }
      }
    } catch (RuntimeException | AssertionError gone) {
      disconnect(node);
    }
    if (!mayHappen) {
      call.refused();
    }
    homes.put(command[1], nodes.get(random.nextInt(nodes.size())));
    return null;
  }

  /// Counts up a key once, however often that has to be asked: the same transaction leaves a receipt.
  private void countOnce(String key) {
    History.Call call = history.ask(number, "INCR", key);
    String receipt = key + ":" + number + ":" + written;
    while (!isOver) {
      String answer = tryToCount(key, receipt);
      if (answer != null) {
        call.answered(answer);
        answers.incrementAndGet();
        return;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /// @return what it was counted up to, now or in an earlier try; null if it has to be asked again
  private String tryToCount(String key, String receipt) {
    String node = homes.getOrDefault(key, nodes.getFirst());
    try {
      Wire wire = wire(node);
      String watched = wire.ask("WATCH", key, receipt);
      if (watched.startsWith("-MOVED ")) {
        homes.put(key, watched.substring(watched.lastIndexOf(' ') + 1).strip());
        return null;
      }
      String earlier = wire.ask("GET", receipt);
      String value = wire.ask("GET", key);
      if (watched.equals("+OK\r\n") && earlier.startsWith("$") && value.startsWith("$")) {
        if (!text(earlier).equals(Register.NIL)) {
          wire.ask("UNWATCH");
          return text(earlier);
        }
        String next = new Register().run(value(value), List.of("INCR", key)).answer();
        wire.ask("MULTI");
        wire.ask("INCR", key);
        wire.ask("SET", receipt, next);
        String done = wire.ask("EXEC");
        if (done.startsWith("*")) {
          // None if somebody else was faster.
          return done.startsWith("*2") ? next : null;
        }
      }
    } catch (RuntimeException | AssertionError gone) {
      // Perhaps it has happened: the receipt says so.
    }
    disconnect(node);
    homes.put(key, nodes.get(random.nextInt(nodes.size())));
    return null;
  }

  private static String value(String reply) {
    String text = text(reply);
    return text.equals(Register.NIL) ? null : text;
  }

  private void disconnect(String node) {
    Wire wire = wires.remove(node);
    if (wire != null) {
      wire.close();
    }
  }

  private Wire wire(String node) {
    return wires.computeIfAbsent(node, _ -> Wire.to(node).patience(patience));
  }

  /// Whether a server has not even begun.
  private static boolean isRefusal(String reply) {
    return reply.startsWith("-") && !reply.startsWith("-ERR ");
  }

  private static String text(String reply) {
    if (reply.startsWith("$-1")) {
      return Register.NIL;
    }
    int from = reply.startsWith("$") ? reply.indexOf('\n') + 1 : 1;
    return reply.substring(from, reply.length() - 2);
  }
}
