package dev.rediscover.server;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.faults.CountingClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;

/// Crashes a server repeatedly while clients write, and counts the acknowledged writes it loses.
///
/// Thread: one, besides those of its clients.
abstract class CrashRounds implements AutoCloseable {
  final SplittableRandom random;
  private final String summary;
  private final int clientCount;
  private final int writesMax;

  private int rounds;
  private long acknowledged;
  private long lost;
  private long lostMillisMax;
  private int halfTransactions;

  /// @param summary the start of the report, with `%d` for the number of rounds
  CrashRounds(String summary, int clientCount, int writesMax, long seed) {
    this.summary = summary;
    this.clientCount = clientCount;
    this.writesMax = writesMax;
    this.random = new SplittableRandom(seed);
  }

  abstract void start();

  abstract int port();

  abstract void crash();

  @Override
  public abstract void close();

  /// The longest span of acknowledged writes that a crash may lose, or 0 if it may lose none.
  abstract long promisedMillis();

  /// Writes for a while, crashes the server, restarts it and checks its data.
  void round() throws InterruptedException {
    round(Duration.ZERO);
  }

  /// A round whose clients write for at least `minimum`.
  void round(Duration minimum) throws InterruptedException {
    LongAdder all = new LongAdder();
    List<CountingClient> clients = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < clientCount; i++) {
      clients.add(new CountingClient(i, port(), all));
      threads.add(Thread.ofPlatform().start(clients.getLast()));
    }
    int enough = 1 + random.nextInt(writesMax);
    Poll.until(() -> enough + " writes succeed", Poll.limit(30), () -> all.sum() >= enough);
    Thread.sleep(minimum);
    crash();
    for (Thread thread : threads) {
      thread.join();
    }
    start();
    try (Wire wire = Wire.to(port())) {
      for (CountingClient client : clients) {
        CountingClient.Found found = client.compare(wire);
        acknowledged += found.acknowledged();
        lost += found.lost();
        lostMillisMax = Math.max(lostMillisMax, found.lostMillis());
        halfTransactions += found.isHalved() ? 1 : 0;
      }
    }
    rounds++;
  }

  /// Fails if a transaction was halved, or if a write was lost that had to survive.
  void verify() {
    boolean lostTooMuch = promisedMillis() == 0 ? lost > 0 : lostMillisMax > promisedMillis();
    if (halfTransactions > 0 || lostTooMuch) {
      throw new AssertionError(this);
    }
  }

  int completed() {
    return rounds;
  }

  long acknowledged() {
    return acknowledged;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        summary + ", %d writes acknowledged, %d lost (%d ms at most), %d transactions halved",
        rounds,
        acknowledged,
        lost,
        lostMillisMax,
        halfTransactions);
  }
}
