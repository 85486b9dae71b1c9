package dev.rediscover.server;

import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Kills the server's process with kill -9 again and again while clients write and the log is rewritten,
/// and counts the acknowledged writes that are gone.
///
/// ```
/// ./course lab kill-rounds always 1000
/// ```
///
/// Thread: one, besides its clients'.
final class KillRounds extends CrashRounds {
  private static final int CLIENTS = 8;
  private static final int WRITES_MAX = 400;

  private final Path folder;
  private final String policy;
  private ServerProcess server;
  private int port;

  /// @param folder for the server's files
  /// @param policy of `appendfsync`
  KillRounds(Path folder, String policy, long seed) {
    super(policy + ": killed %d times", CLIENTS, WRITES_MAX, seed);
    this.folder = folder;
    this.policy = policy;
    start();
  }

  @Override
  void start() {
    server =
        ServerProcess.startIn(
            folder,
            "--appendonly",
            "yes",
            "--appendfsync",
            policy,
            "--auto-aof-rewrite-min-size",
            "16kb");
    port = server.port();
  }

  @Override
  int port() {
    return port;
  }

  @Override
  long promisedMillis() {
    return 0;
  }

  @Override
  void crash() {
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
    Path folder = Files.createTempDirectory("kill-rounds");
    long seed = arguments.length > 2 ? Long.parseLong(arguments[2]) : System.nanoTime();
    System.out.println("seed " + seed);
    try (KillRounds rounds = new KillRounds(folder, arguments[0], seed)) {
      for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
        rounds.round();
        if (i % 50 == 49) {
          System.out.println(rounds);
        }
      }
      System.out.println(rounds);
      rounds.verify();
    }
    FileTrees.delete(folder);
  }
}
