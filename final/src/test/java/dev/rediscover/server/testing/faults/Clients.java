package dev.rediscover.server.testing.faults;

import dev.rediscover.history.Anomaly;
import dev.rediscover.history.History;
import dev.rediscover.history.Operation;
import dev.rediscover.history.Register;
import dev.rediscover.lessons.fixture.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// Some clients that use the same keys at the same time, and the history of what they were told.
///
/// Thread: one, besides theirs.
public final class Clients {
  private static final int COUNT = 6;

  /// The number of the client that reads all keys at the end.
  private static final int READER = 0;

  private static final Duration LIMIT = Duration.ofMinutes(4);

  private final History history;
  private final String prefix;
  private final List<String> nodes;
  private final AtomicLong answers = new AtomicLong();
  private final List<NotedClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  /// @param prefix of their keys, which nobody has used before
  /// @param nodes each `host:port`
  public Clients(String prefix, List<String> nodes) {
    this.history = new History();
    this.prefix = prefix;
    this.nodes = nodes;
  }

  public void begin() {
    begin(COUNT, Duration.ZERO);
  }

  /// Starts `count` clients that each pause for this much longer after a command.
  void begin(int count, Duration pause) {
    for (int i = 1; i <= count; i++) {
      // Some give up soon and ask another server, some hear what a server says that was away for
      // long.
      Duration patience = Duration.ofMillis(i % 2 == 0 ? 1000 : 8000);
      var client = new NotedClient(i, history, prefix, nodes, answers, patience);
      clients.add(client);
      threads.add(Thread.ofPlatform().daemon().name("client " + i).start(() -> client.run(pause)));
    }
  }

  /// Waits until they have been told so much more.
  public void await(int more) {
    long wanted = answers.get() + more;
    Poll.until(() -> "clients get answers", LIMIT, () -> answers.get() >= wanted);
  }

  public void end() throws InterruptedException {
    clients.forEach(NotedClient::end);
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /// Reads all keys once more, and looks whether there is an order that explains everything.
  ///
  /// @return what can't be explained, or null
  public Anomaly judge() {
    readAll(history);
    return history.check(new Register());
  }

  /// The same without what clients have read, where a node was killed that waits for its disk before it acknowledges a
  /// write: whoever only reads does not wait, and may have seen what is gone now.
  public Anomaly judgeWrites() {
    readAll(history);
    return History.check(
        history.operations().stream()
            .filter(one -> one.client() == READER || !one.command().getFirst().equals("GET"))
            .toList(),
        new Register());
  }

  /// The same where a replica has taken over after the clients had ended. It may lack what came last, but must have
  /// what the keys were at some moment.
  public Anomaly judgeAfterLoss() {
    History later = new History();
    readAll(later);
    List<Operation> all = new ArrayList<>(history.operations());
    long start = all.stream().mapToLong(Operation::from).min().orElseThrow();
    for (Operation read : later.operations()) {
      all.add(new Operation(READER, read.command(), read.answer(), start, read.to()));
    }
    return History.check(all, new Register());
  }

  private void readAll(History notes) {
    Set<String> keys = new LinkedHashSet<>();
    history.operations().forEach(operation -> keys.add(operation.command().get(1)));
    var reader = new NotedClient(READER, notes, prefix, nodes, answers, Duration.ofSeconds(1));
    for (String key : keys) {
      Poll.until(() -> "a node answers GET " + key, LIMIT, () -> reader.ask("GET", key) != null);
    }
    reader.end();
    reader.run();
  }

  /// How often they were told something.
  public long answers() {
    return answers.get();
  }
}
