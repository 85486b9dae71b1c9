package dev.rediscover.client;

import dev.rediscover.lessons.fixture.RealCluster;
import dev.rediscover.lessons.fixture.RealRedis;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/// Writes and reads through a cluster, while one of its nodes is killed:
///
/// ```
/// ./course lab client-show
/// ```
///
/// It starts six real redis-servers for that. With the argument `127.0.0.1:7000` it uses the cluster that this node belongs
/// to, and you do the killing.
public final class ClientShow {
  private static final int THREADS = 8;
  private static final int KEYS = 1_000;
  private static final int ROWS = 16;
  private static final int KILL_AT = 4;
  private static final long ROW_MILLIS = 500;

  private final LongAdder writes = new LongAdder();
  private final LongAdder reads = new LongAdder();
  private final LongAdder lost = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final AtomicLong longestNanos = new AtomicLong();
  private final AtomicBoolean isOver = new AtomicBoolean();
  private final ClusterClient redis;

  private ClientShow(ClusterClient redis) {
    this.redis = redis;
  }

  /// One of the clients' threads: counts up a key, and reads it.
  private void work(int thread) {
    for (int i = thread; !isOver.get(); i += THREADS) {
      String key = "show:" + i % KEYS;
      long begin = System.nanoTime();
      try {
        redis.call("INCR", key);
        writes.increment();
        redis.call("GET", key);
        reads.increment();
      } catch (LostReplyException e) {
        lost.increment();
      } catch (ClientException e) {
        failed.increment();
      }
      longestNanos.accumulateAndGet(System.nanoTime() - begin, Math::max);
    }
  }

  private void run(Runnable kill) throws InterruptedException {
    List<Request> deletions = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      deletions.add(Request.of("DEL", "show:" + i));
    }
    redis.callAll(deletions).forEach(Reply::number);
    // The table, and with it the kill, waits for the first acknowledged write.
    redis.call("INCR", "show:0");
    writes.increment();
    var workers = new ArrayList<CompletableFuture<Void>>();
    System.out.println("seconds    writes     reads   unknown   failed   longest wait");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int thread = 0; thread < THREADS; thread++) {
        int number = thread;
        workers.add(CompletableFuture.runAsync(() -> work(number), threads));
      }
      for (int row = 1; row <= ROWS; row++) {
        Thread.sleep(ROW_MILLIS);
        System.out.printf(
            Locale.ROOT,
            "%7.1f %,9d %,9d %9d %8d %,11d ms%n",
            row * ROW_MILLIS / 1e3,
            writes.sum(),
            reads.sum(),
            lost.sum(),
            failed.sum(),
            TimeUnit.NANOSECONDS.toMillis(longestNanos.getAndSet(0)));
        if (row == KILL_AT) {
          kill.run();
        }
      }
      isOver.set(true);
    }
    workers.forEach(CompletableFuture::join);
    tellTheSum();
  }

  private void tellTheSum() {
    List<Request> gets = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      gets.add(Request.of("GET", "show:" + i));
    }
    long sum = 0;
    for (Reply count : redis.callAll(gets)) {
      sum += count.isNil() ? 0 : count.number();
    }
    System.out.printf(
        Locale.ROOT,
        "%nThe counters add up to %,d. Acknowledged writes: %,d. Unknown outcome: %d.%n",
        sum,
        writes.sum(),
        lost.sum());
    if (sum < writes.sum()) {
      System.out.println(
          "Some acknowledged writes were lost: the primary had not replicated them yet.");
    }
  }

  /// Runs for eight seconds.
  ///
  /// @param arguments a node of a cluster that is there already, or nothing
  public static void main(String... arguments) throws InterruptedException {
    if (arguments.length > 0) {
      try (ClusterClient redis = ClusterClient.connect(ClientSettings.of(arguments))) {
        new ClientShow(redis).run(() -> System.out.println("        now kill a node, if you like"));
      } catch (UnavailableException e) {
        System.err.println("Is it running? " + e.getMessage());
        System.exit(1);
      }
      return;
    }
    if (!RealRedis.isInstalled()) {
      System.out.println("There is no redis-server on the PATH. Start a cluster, and name a node:");
      System.out.println("  ./course lab client-show 127.0.0.1:7000");
      return;
    }
    System.out.println("Starting three primaries and three replicas ...");
    try (RealCluster cluster = RealCluster.started(3, "");
        ClusterClient redis =
            ClusterClient.connect(ClientSettings.of("127.0.0.1:" + cluster.port(1)))) {
      new ClientShow(redis)
          .run(() -> {
            cluster.kill(0);
            System.out.println("        the primary on port " + cluster.port(0) + " is killed");
          });
    }
  }
}
