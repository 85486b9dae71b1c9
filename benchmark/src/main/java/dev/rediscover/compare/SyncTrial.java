package dev.rediscover.compare;

import java.io.IOException;
import java.util.List;

/// A replica that has nothing gets everything: how long that takes, and what clients of the primary notice.
final class SyncTrial implements Trial {
  private static final BenchmarkTest SET = BenchmarkTest.named("SET");
  private static final int BATCH = 1000;
  private static final int BEFORE_MILLIS = 2000;

  private static final Quantity DURATION =
      new Quantity("full sync of all keys to a new replica, ms", 0, Goal.ratioAtMost(1));

  /// Only the duration of a full resync between two idle servers of the same kind.
  static final Kind IDLE =
      new Kind(
          "full sync",
          List.of(DURATION),
          (lab, contestant) -> new SyncTrial(lab, contestant, true));

  static final Kind KIND =
      new Kind(
          "full sync",
          List.of(
              DURATION,
              new Quantity("the same to a new redis-server, ms", 0, Goal.ratioAtMost(1)),
              new Quantity(
                  "writes of clients during a full sync, of those before", 2, Goal.atLeast(0.9))),
          (lab, contestant) -> new SyncTrial(lab, contestant, false));

  private final Lab lab;
  private final Contestant contestant;
  private final boolean isIdleOnly;
  private final Server primary;
  private final Connection connection;

  private SyncTrial(Lab lab, Contestant contestant, boolean isIdleOnly)
      throws IOException, InterruptedException {
    this.lab = lab;
    this.isIdleOnly = isIdleOnly;
    this.contestant = contestant;
    primary = lab.start(contestant, lab.newFolder());
    connection = primary.connect();
    connection.load(lab.options().keys(), BATCH);
  }

  @Override
  public double[] run() throws IOException, InterruptedException {
    return isIdleOnly
        ? new double[] {sync(contestant)}
        : new double[] {sync(contestant), sync(lab.redis()), underLoad()};
  }

  private double sync(Contestant replica) throws IOException, InterruptedException {
    try (Server server = lab.start(replica, lab.newFolder())) {
      long begun = System.nanoTime();
      new Follower(server, primary).follow();
      return (System.nanoTime() - begun) / 1e6;
    }
  }

  private double underLoad() throws IOException, InterruptedException {
    try (Server server = lab.start(lab.redis(), lab.newFolder());
        Benchmark.Load _ = lab.benchmark().begin(primary, SET, 1, lab.options().keys())) {
      Thread.sleep(BEFORE_MILLIS / 2);
      Pace before = Pace.now(connection);
      Thread.sleep(BEFORE_MILLIS);
      Pace between = Pace.now(connection);
      new Follower(server, primary).follow();
      return Pace.now(connection).since(between) / between.since(before);
    }
  }

  /// How many commands the server had run, and when.
  private record Pace(long commands, long nanos) {
    static Pace now(Connection connection) throws IOException {
      String info = connection.call("INFO", "stats").toString();
      return new Pace(
          Long.parseLong(Server.field(info, "total_commands_processed")), System.nanoTime());
    }

    /// Commands in each nanosecond.
    double since(Pace earlier) {
      return (double) (commands - earlier.commands) / (nanos - earlier.nanos);
    }
  }

  @Override
  public void close() throws IOException {
    connection.close();
    primary.close();
  }
}
