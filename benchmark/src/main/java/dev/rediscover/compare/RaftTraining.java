package dev.rediscover.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The training run for the AOT cache of Raft mode. The server that records the cache is one of
/// two members, and is first the leader and then a follower.
@NullMarked
final class RaftTraining {
  private static final int WRITES = 300;
  private static final int BATCHED_WRITES = 2_000;
  private static final int DEPTH = 64;
  private static final int POLL_MILLIS = 50;
  private static final long WAIT_NANOS_MAX = 60_000_000_000L;
  private static final int GRACE_SECONDS = 600;

  /// The JVM later compiles a method only as far as it did in training. Ratis, gRPC and the Raft
  /// packages are a lot of code that runs once per batch, and C2 would compete with it for minutes,
  /// so they stop at C1. The engine and its network layer stay out of the record, and reach C2 as
  /// usual.
  ///
  /// A method that the training leaves uncompiled takes that slow path too. With the default
  /// thresholds, a few hundred writes would leave many.
  private static final List<String> COMPILER_FLAGS =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:Tier3InvocationThreshold=50",
          "-XX:Tier0InvokeNotifyFreqLog=5",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=exclude,dev.rediscover.*::*",
          "-XX:CompileCommand=exclude,io.netty.*::*");

  /// The exceptions to the exclusions above.
  private static final List<String> COMPILED =
      List.of("dev.rediscover.server.raft.*::*", "dev.rediscover.consensus.*::*");

  private RaftTraining() {}

  /// @param command the recording server's; `{port}` stands for the port it is to listen on
  static void run(List<String> command, Children children)
      throws IOException, InterruptedException {
    List<String> recording = new ArrayList<>(command);
    recording.addAll(1, compilerFlags(command.getFirst()));
    List<String> plain =
        recording.stream().filter(word -> !word.startsWith("-XX:AOTCacheOutput")).toList();
    int port = FreePorts.first();
    Process recorder = start(recording, port, port, children);
    start(plain, port + 1, port, children);
    for (int leader : List.of(port, port + 1)) {
      awaitLeader(leader, leader == port ? port + 1 : port, recorder);
      load(leader);
    }
    // The cache is written when the JVM exits.
    children.end(recorder, GRACE_SECONDS);
  }

  /// The last matching command wins. The value of `exclude` is a boolean on JDK 25 and a number on
  /// JDK 27, and each refuses to start with the other.
  static List<String> compilerFlags(String java) throws IOException, InterruptedException {
    Process probe =
        new ProcessBuilder(java, "-XX:CompileCommand=exclude,a::b,false", "-version")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    String off = probe.waitFor() == 0 ? "false" : "0";
    List<String> flags = new ArrayList<>(COMPILER_FLAGS);
    COMPILED.forEach(methods -> flags.add("-XX:CompileCommand=exclude," + methods + "," + off));
    return flags;
  }

  private static String address(int port) {
    return "127.0.0.1:" + port;
  }

  private static Process start(List<String> command, int port, int firstPort, Children children)
      throws IOException {
    Path home = Files.createTempDirectory(children.folder(), "member");
    Contestant member =
        new Contestant("The member", command, Map.of())
            .set("raft-members", address(firstPort) + " " + address(firstPort + 1))
            .set("raft-election-timeout", "2000");
    return children.start(
        new ProcessBuilder(member.commandFor(port))
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.INHERIT));
  }

  private static void awaitLeader(int wanted, int other, Process recorder)
      throws InterruptedException {
    long begun = System.nanoTime();
    while (recorder.isAlive() && System.nanoTime() - begun < WAIT_NANOS_MAX) {
      try (Connection connection = new Connection(wanted);
          Connection partner = new Connection(other)) {
        Object leader = connection.call("RAFT", "LEADER");
        if (address(wanted).equals(leader)) {
          connection.call("CLUSTER", "INFO");
          connection.call("SET", "key", "value");
          return;
        } else if (leader != null) {
          partner.call("RAFT", "TRANSFER", address(wanted));
        }
        Thread.sleep(POLL_MILLIS);
      } catch (IOException notYet) {
        Thread.sleep(POLL_MILLIS);
      }
    }
    throw new CannotCompare("The Raft group has not elected " + address(wanted) + ".");
  }

  private static void load(int leader) throws IOException {
    try (Connection connection = new Connection(leader)) {
      for (int i = 0; i < WRITES; i++) {
        connection.call("SET", "key:" + i, "value");
        connection.call("GET", "key:" + i);
      }
      connection.load(BATCHED_WRITES, DEPTH);
      connection.call("INFO");
      TrainingCommands.send(connection);
    }
  }
}
