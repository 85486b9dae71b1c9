package dev.rediscover.compare;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// What one large SET costs a full cache. Each round fills the cache up again and adds one value.
///
/// The peer is always limited by `maxmemory`, because it has no memory ceiling.
@NullMarked
final class LargeWriteTrial implements Trial {
  private static final int BATCH = 1000;
  private static final int POLL_MILLIS = 500;
  private static final int POLLS_MAX = 60;

  /// A server that uses less CPU between two polls has no work left over from the SET.
  private static final long IDLE_NANOS = 6_000_000;

  /// @param heap our `-Xmx`
  /// @param ours our `maxmemory`; with 0, the cache fills up to the ceiling
  /// @param peer the peer's `maxmemory`
  private record Limits(String heap, String ours, String peer) {}

  private final Server server;
  private final String smallValue;
  private final String largeValue;
  private int keys;

  private LargeWriteTrial(Server server, int smallBytes, int largeBytes) {
    this.server = server;
    smallValue = "x".repeat(smallBytes);
    largeValue = "x".repeat(largeBytes);
  }

  /// 4 MiB into a cache of 1 KB values, with the AOF.
  static Kind logged(boolean isAtCeiling) {
    String name = "SET of 4 MiB with the AOF, at " + (isAtCeiling ? "the ceiling" : "maxmemory");
    Limits limits = new Limits("256m", isAtCeiling ? "0" : "128mb", "128mb");
    return new Kind(
        name,
        quantities(name, Goal.ratioAtMost(1.5), Goal.NONE),
        (lab, contestant) -> {
          Contestant limited = limited(contestant, "allkeys-lru", limits);
          return new LargeWriteTrial(LogSettings.start(lab, limited, "everysec"), 1000, 4 << 20);
        });
  }

  /// 8 MiB into a cache of about 6.5 million small keys, whose victims are scattered over the heap.
  static Kind amongSmallKeys() {
    String name = "SET of 8 MiB among small keys, at the ceiling";
    return new Kind(
        name,
        quantities(name, Goal.NONE, Goal.ratioAtMost(3)),
        (lab, contestant) -> {
          Limits limits =
              lab.options().quick()
                  ? new Limits("128m", "0", "96mb")
                  : new Limits("512m", "0", "380mb");
          Contestant limited = limited(contestant, "allkeys-random", limits);
          return new LargeWriteTrial(lab.start(limited, lab.newFolder()), 16, 8 << 20);
        });
  }

  private static List<Quantity> quantities(String name, Goal evicted, Goal cpu) {
    return List.of(
        new Quantity(name + ": keys before", 0),
        new Quantity("keys evicted", 0, evicted),
        new Quantity("CPU until the reply, ms", 1, cpu),
        new Quantity("CPU until the server is idle again, ms", 1, cpu));
  }

  private static Contestant limited(Contestant contestant, String policy, Limits limits) {
    return contestant
        .with("JAVA_OPTS", "-Xmx" + limits.heap())
        .set("maxmemory", contestant.name().equals(Lab.OURS) ? limits.ours() : limits.peer())
        .set("maxmemory-policy", policy);
  }

  @Override
  public double[] run() throws IOException, InterruptedException {
    try (Connection connection = server.connect()) {
      fill(connection);
      long evictedBefore = awaitIdle(connection);
      long keysBefore = (Long) connection.call("DBSIZE");
      CpuClock.Sample start = server.cpu();
      connection.call("SET", "large:" + keys, largeValue);
      long untilReply = server.cpu().since(start);
      long evicted = awaitIdle(connection) - evictedBefore;
      return new double[] {keysBefore, evicted, untilReply / 1e6, server.cpu().since(start) / 1e6};
    }
  }

  /// Adds keys until the server evicts one.
  private void fill(Connection connection) throws IOException {
    for (long before = evictedKeys(connection); evictedKeys(connection) == before; ) {
      for (int i = 0; i < BATCH; i++) {
        connection.write("SET", "key:" + (100_000_000 + keys++), smallValue);
      }
      connection.flush();
      for (int i = 0; i < BATCH; i++) {
        connection.read();
      }
    }
  }

  /// Waits for the eviction and defragmentation in the background, and returns `evicted_keys`.
  private long awaitIdle(Connection connection) throws IOException, InterruptedException {
    for (int poll = 0; poll < POLLS_MAX; poll++) {
      long evicted = evictedKeys(connection);
      CpuClock.Sample start = server.cpu();
      Thread.sleep(POLL_MILLIS);
      if (server.cpu().since(start) < IDLE_NANOS && evictedKeys(connection) == evicted) {
        return evicted;
      }
    }
    throw new CannotCompare("The server does not become idle.");
  }

  private static long evictedKeys(Connection connection) throws IOException {
    String stats = String.valueOf(connection.call("INFO", "stats"));
    return Long.parseLong(Objects.requireNonNull(Server.field(stats, "evicted_keys")));
  }

  @Override
  public void close() {
    server.close();
  }
}
