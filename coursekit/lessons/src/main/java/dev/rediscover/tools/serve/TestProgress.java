package dev.rediscover.tools.serve;

import dev.rediscover.tools.worker.TestResult;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Reports how many tests have run, at a fixed interval, because one simulation can take many
/// seconds. It prints whole lines, which suit both a terminal and a log, and none in a short run.
@NullMarked
public final class TestProgress implements AutoCloseable {
  public static final Duration PERIOD = Duration.ofSeconds(4);

  private final long start = System.nanoTime();
  private final Set<String> finished = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /// @param total the number of tests, or 0 if it is unknown
  public TestProgress(int total, Duration period, Consumer<String> out) {
    long millis = period.toMillis();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> out.accept(line(total)), millis, millis, TimeUnit.MILLISECONDS);
  }

  /// Counts a test once, although a parameterized one has several results.
  public void add(TestResult result) {
    finished.add(result.test());
  }

  private String line(int total) {
    int count = finished.size();
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    // The learner may have added tests to those that the page counts.
    String ofTotal = total > 0 && count <= total ? " of " + total : "";
    return "  " + count + ofTotal + " done after " + seconds + " s";
  }

  /// Returns after the last line has been printed.
  @Override
  public void close() {
    timer.close();
  }
}
