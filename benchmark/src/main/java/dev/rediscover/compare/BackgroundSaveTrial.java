package dev.rediscover.compare;

import java.io.IOException;
import java.util.List;

/// BGSAVE while clients write as fast as they can: for how long they are held up, what memory it takes.
final class BackgroundSaveTrial implements Trial {
  private static final BenchmarkTest SET = BenchmarkTest.named("SET");
  private static final int BATCH = 1000;
  private static final int DEPTH = 1;
  private static final int WARM_UP_MILLIS = 2000;

  private static final Quantity MEMORY =
      new Quantity("memory that it takes beyond the data, %", 1, Goal.atMost(10));

  /// Only the extra memory, which takes half as long as measuring the pauses too.
  static final Kind MEMORY_ONLY =
      new Kind(
          "BGSAVE under load",
          List.of(MEMORY),
          (lab, contestant) -> new BackgroundSaveTrial(lab, contestant, true));

  static final Kind KIND =
      new Kind(
          "BGSAVE under load",
          List.of(
              new Quantity(
                  "BGSAVE of all keys under SET `-c 50 -P 1`: longest pause, ms",
                  1,
                  Goal.atMost(2)),
              new Quantity("the longest pause in as much time before it, ms", 1),
              MEMORY,
              new Quantity("`latest_fork_usec`, as ms", 1),
              new Quantity("how long it takes, ms", 0)),
          (lab, contestant) -> new BackgroundSaveTrial(lab, contestant, false));

  private final boolean isMemoryOnly;
  private final Server server;
  private final Connection connection;
  private final Benchmark.Load load;

  private BackgroundSaveTrial(Lab lab, Contestant contestant, boolean isMemoryOnly)
      throws IOException, InterruptedException {
    this.isMemoryOnly = isMemoryOnly;
    server = lab.start(contestant, lab.newFolder());
    connection = server.connect();
    connection.load(lab.options().keys(), BATCH);
    load = lab.benchmark().begin(server, SET, DEPTH, lab.options().keys());
    Thread.sleep(WARM_UP_MILLIS);
    // The first one is no other than those that follow, but for the JVM.
    BackgroundSave.run(server, connection);
  }

  @Override
  public double[] run() throws IOException, InterruptedException {
    if (isMemoryOnly) {
      return new double[] {BackgroundSave.run(server, connection).memoryPercent()};
    }
    Probe probe = Probe.begin(server, "PING");
    BackgroundSave save = BackgroundSave.run(server, connection);
    double during = probe.end().longestPause();
    Probe quiet = Probe.begin(server, "PING");
    Thread.sleep(Math.round(save.millis()));
    double without = quiet.end().longestPause();
    return new double[] {during, without, save.memoryPercent(), save.forkMillis(), save.millis()};
  }

  @Override
  public void close() throws IOException {
    load.close();
    connection.close();
    server.close();
  }
}
