package dev.rediscover.server;

import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Takes the server's power away again and again while clients write: its disk forgets what was not made
/// safe, tears the last write and reorders names. Then it counts the acknowledged writes that are gone.
///
/// ```
/// mvn -q test-compile -pl final -Dlab=dev.rediscover.server.PowerRounds "-Dargs=always 1000"
/// ```
///
/// Thread: one, besides its clients'.
final class PowerRounds extends CrashRounds {
  private static final int CLIENTS = 4;
  private static final int WRITES_MAX = 200;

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
    server =
        new RunningServer(
                "dir",
                folder.toString(),
                "appendonly",
                "yes",
                "appendfsync",
                policy,
                "auto-aof-rewrite-min-size",
                "4kb")
            .withMovingClock()
            .on(disk)
            .begun();
  }

  @Override
  int port() {
    return server.port();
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

  /// Runs many rounds.
  ///
  /// @param arguments the policy, how many rounds, perhaps a seed
  public static void main(String... arguments) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("power-rounds");
    long seed = arguments.length > 2 ? Long.parseLong(arguments[2]) : System.nanoTime();
    System.out.println("seed " + seed);
    try (PowerRounds rounds = new PowerRounds(folder, arguments[0], seed)) {
      for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
        rounds.round();
      }
      System.out.println(rounds);
      rounds.verify(!arguments[0].equals("always"));
    }
    Files.delete(folder);
  }
}
