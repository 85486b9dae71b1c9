package dev.rediscover.net;

import dev.rediscover.client.ClientSettings;
import dev.rediscover.client.ClusterClient;
import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/// A slot goes around your cluster, while your client writes to it:
///
/// ```
/// ./course lab slot-move-show
/// ```
public final class SlotMoveShow {
  private static final int SLOT = 2324;
  private static final int KEYS = 5_000;
  private static final int THREADS = 8;
  private static final int MOVES = 6;
  private static final long REST_MILLIS = 500;

  private SlotMoveShow() {}

  public static void main(String... arguments) throws IOException, InterruptedException {
    try (SlotCluster cluster = new SlotCluster(0);
        ClusterClient redis = ClusterClient.connect(settings(cluster))) {
      for (int i = 0; i < KEYS; i++) {
        redis.call("SET", key(i), "0");
      }
      System.out.printf(
          Locale.ROOT,
          "%d threads run INCR in slot %d, on %,d keys. Node 0 owns it first.%n",
          THREADS,
          SLOT,
          KEYS);
      long counted = countWhileItMoves(cluster, redis);
      long sum = 0;
      for (int i = 0; i < KEYS; i++) {
        sum += redis.call("GET", key(i)).number();
      }
      System.out.printf(
          Locale.ROOT, "%nAcknowledged increments: %,d. Sum of the counters: %,d.%n", counted, sum);
    }
  }

  /// No node fails here, so a late reply only means that the machine is busy.
  private static ClientSettings settings(SlotCluster cluster) {
    return ClientSettings.of("127.0.0.1:" + cluster.port(0))
        .replyTimeout(Poll.limit(1))
        .timeout(Poll.limit(1));
  }

  private static String key(int i) {
    return "{grape}" + i;
  }

  private static long countWhileItMoves(SlotCluster cluster, ClusterClient redis)
      throws InterruptedException {
    LongAdder counted = new LongAdder();
    AtomicBoolean isOver = new AtomicBoolean();
    var writers = new ArrayList<CompletableFuture<Void>>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int thread = 0; thread < THREADS; thread++) {
        int first = thread;
        Runnable writer =
            () -> {
              for (int i = first; !isOver.get(); i += THREADS) {
                redis.call("INCR", key(i % KEYS));
                counted.increment();
              }
            };
        writers.add(CompletableFuture.runAsync(writer, threads));
      }
      for (int move = 1; move <= MOVES; move++) {
        Thread.sleep(REST_MILLIS);
        long before = counted.sum();
        long begin = System.nanoTime();
        int keys = cluster.move(SLOT, move % 3);
        System.out.printf(
            Locale.ROOT,
            "  to node %d: %,d keys in %.0f ms, and %,d writes meanwhile%n",
            move % 3,
            keys,
            (System.nanoTime() - begin) / 1e6,
            counted.sum() - before);
      }
      isOver.set(true);
    }
    writers.forEach(CompletableFuture::join);
    return counted.sum();
  }
}
