package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The training run for [StartupCache]: loads the classes that most server processes need.
final class StartupTraining {
  private StartupTraining() {}

  /// @param arguments a folder for the servers' files
  public static void main(String[] arguments) {
    // Halts, because the server treats System.exit as a fatal error.
    try {
      train(Files.createDirectories(Path.of(arguments[0])));
    } catch (IOException | RuntimeException | AssertionError failed) {
      System.err.println("Training failed: " + failed);
      Runtime.getRuntime().halt(1);
    }
    Runtime.getRuntime().halt(0);
  }

  private static void train(Path folder) throws IOException {
    try (var group = new RaftGroup(folder.resolve("raft"), 2);
        Wire leader = Wire.to(group.port(group.leader()))) {
      write(leader);
      leader.ask("RAFT", "SNAPSHOT");
    }
    int port = FreePorts.next();
    Main.main(
        new String[] {
          "--port=" + port,
          "--bind=127.0.0.1",
          "--dir=" + folder,
          "--appendonly=yes",
          "--cluster-enabled=yes",
          "--cluster-port=" + FreePorts.next()
        });
    try (Wire wire = Wire.to(port)) {
      wire.ask("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
      Poll.until("the node serves", () -> wire.ask("SET", "key", "1").startsWith("+OK"));
      write(wire);
      wire.ask("SAVE");
      wire.ask("BGREWRITEAOF");
    }
  }

  private static void write(Wire wire) {
    wire.ask("MULTI");
    wire.ask("INCR", "counter");
    wire.ask("EXEC");
    wire.ask("RPUSH", "list", "a");
    wire.ask("HSET", "hash", "a", "1");
    wire.ask("XADD", "stream", "*", "a", "1");
    wire.ask("EVAL", "return 1", "0");
    wire.ask("INFO", "everything");
  }
}
