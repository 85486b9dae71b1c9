package dev.rediscover.net;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.resp.RespValue;
import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The experiment of [AgreedShow]: a client increments a counter while a table shows its progress.
final class CountingShow {
  private static final int ROWS = 40;
  private static final int KILL_AT = 8;

  private final Function<String[], RespValue> client;
  private final Supplier<String> leader;
  private final PrintStream out;
  private final AtomicLong counted = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();

  /// @param leader the leader's address, or an empty string if no node knows one
  CountingShow(Function<String[], RespValue> client, Supplier<String> leader, PrintStream out) {
    this.client = client;
    this.leader = leader;
    this.out = out;
  }

  /// Starts the table at the first acknowledgement, and passes on any exception of the client.
  ///
  /// @param kill receives the leader's address after [#KILL_AT] rows
  void run(long rowMillis, Consumer<String> kill) throws InterruptedException, ExecutionException {
    awaitLeader();
    increment();
    var table =
        new FutureTask<Void>(() -> {
          printTable(rowMillis, kill);
          return null;
        });
    Thread.startVirtualThread(table);
    try {
      while (!table.isDone()) {
        increment();
      }
      table.get();
    } finally {
      table.cancel(true);
    }
    RespValue reply = client.apply(new String[] {"GET", "hits"});
    if (!(reply instanceof RespValue.Bulk(var hits))) {
      throw new IllegalStateException("GET hits returned " + reply);
    }
    out.printf(
        Locale.ROOT,
        "%nThe client got %d acknowledgements, and the counter is %s.%n",
        counted.get(),
        hits);
  }

  private void increment() {
    long begin = System.nanoTime();
    RespValue reply = client.apply(new String[] {"INCR", "hits"});
    if (!(reply instanceof RespValue.Int)) {
      throw new IllegalStateException("INCR hits returned " + reply);
    }
    counted.incrementAndGet();
    longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
  }

  private void printTable(long rowMillis, Consumer<String> kill) throws InterruptedException {
    out.println("seconds   counted   longest wait   leader");
    for (int row = 1; row <= ROWS; row++) {
      Thread.sleep(rowMillis);
      String current = leader.get();
      out.printf(
          Locale.ROOT,
          "%7.1f %,9d %,11d ms   %s%n",
          row * rowMillis / 1e3,
          counted.get(),
          TimeUnit.NANOSECONDS.toMillis(longestNanos.getAndSet(0)),
          current.isEmpty() ? "none" : current);
      if (row == KILL_AT) {
        kill.accept(awaitLeader());
      }
    }
  }

  private String awaitLeader() {
    var found = new AtomicReference<String>();
    Poll.until("the nodes have a leader", () -> !found.updateAndGet(_ -> leader.get()).isEmpty());
    return found.get();
  }
}
