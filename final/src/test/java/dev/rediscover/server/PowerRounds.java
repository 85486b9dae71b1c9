package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.DataDirectories;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Takes the server's power away again and again while clients write: its disk forgets what was not made
/// safe, tears the last write and reorders names. Then it counts the acknowledged writes that are gone.
///
/// ```
/// ./course lab power-rounds always 1000
/// ```
///
/// Thread: one, besides its clients'.
final class PowerRounds extends CrashRounds {
  private static final int CLIENTS = 4;
  private static final int WRITES_MAX = 200;
  private static final long EVERYSEC_MILLIS = 2000;

  private final Path folder;
  private final String policy;
  private ShakyDisk disk = new ShakyDisk();
  private RunningServer server;

  /// @param folder any that is there; nothing is written to it
  /// @param policy of `appendfsync`
  PowerRounds(Path folder, String policy, long seed) {
    super(policy + ": %d power cuts", CLIENTS, WRITES_MAX, seed);
    this.folder = folder;
    this.policy = policy;
    start();
  }

  @Override
  void start() {
    String[] aof = {"appendonly", "yes", "appendfsync", policy, "auto-aof-rewrite-min-size", "4kb"};
    server = DataDirectories.serverOn(folder, aof).on(disk).begun();
  }

  @Override
  int port() {
    return server.port();
  }

  @Override
  long promisedMillis() {
    return switch (policy) {
      case "always" -> 0;
      case "everysec" -> EVERYSEC_MILLIS;
      case "no" -> Long.MAX_VALUE;
      default -> throw new IllegalArgumentException("Unknown appendfsync policy: " + policy);
    };
  }

  @Override
  void crash() {
    disk = disk.powerLoss(random, PowerLoss.ANY);
    server.close();
  }

  @Override
  public void close() {
    server.close();
  }

  /// An ordinary round is too short to break the promise of `everysec`. This one outlasts it, and
  /// has no AOF rewrites, because they would hide a missing fsync.
  private void longRound() throws InterruptedException {
    assertThat(Replies.ask(port(), "CONFIG", "SET", "auto-aof-rewrite-percentage", "0"))
        .isEqualTo("+OK\r\n");
    round(Duration.ofMillis(2 * EVERYSEC_MILLIS + random.nextInt(1000)));
  }

  /// Only a long round outlasts the two seconds of writes that everysec may lose.
  @Override
  void round() throws InterruptedException {
    if (completed() % 50 == 49) {
      longRound();
    } else {
      super.round();
    }
  }

  /// Runs many rounds.
  ///
  /// @param arguments the policy, how many rounds, perhaps a seed
  public static void main(String... arguments) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("power-rounds");
    long seed = arguments.length > 2 ? Long.parseLong(arguments[2]) : System.nanoTime();
    System.out.println("seed " + seed);
    try (PowerRounds rounds = new PowerRounds(folder, arguments[0], seed)) {
      rounds.longRound();
      for (int i = 1; i < Integer.parseInt(arguments[1]); i++) {
        rounds.round();
      }
      System.out.println(rounds);
      rounds.verify();
    }
    Files.delete(folder);
  }
}
