package dev.rediscover.workshop.serve;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.ReservedPorts;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.tools.serve.ServedProgram;
import dev.rediscover.workshop.handout.TestShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// The processes of `./course serve --raft 3` on a learner's classes.
final class ServedGroup implements AutoCloseable {
  private final int first = ReservedPorts.next(1, 2, 10_000, 10_001, 10_002);
  private final ProcessBuilder command;
  private Process playground;
  private int leader;

  /// @param root the working directory of every process
  ServedGroup(Path root, Path learnerJar) {
    String jvmFlags = "@" + LearnerCopy.COURSE.resolve("final/jvm-flags");
    command =
        TestShell.java(learnerJar, jvmFlags, "-Xmx256m", ServedProgram.SERVER.mainClass())
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("output").toFile());
    // With this timeout, the leader keeps its role on a busy machine.
    String flags = "--raft 3 --admin-port 0 --dir data --raft-election-timeout 10000 --port ";
    command.command().addAll(List.of((flags + first).split(" ")));
  }

  /// Kills all members, starts them on their data, and waits for a leader.
  void restart() throws IOException {
    close();
    playground = command.start();
    Poll.eventually(
        "a member leads",
        () -> {
          leader = ports().filter(port -> info(port, "raft_leads") == 1).findAny().orElse(0);
          return leader != 0 && followers().stream().allMatch(it -> info(it, "raft_term") > 0);
        });
  }

  private IntStream ports() {
    return IntStream.range(first, first + 3);
  }

  int leader() {
    return leader;
  }

  List<Integer> followers() {
    return ports().filter(port -> port != leader).boxed().toList();
  }

  /// The reply to the last command, or an empty string if the connection fails.
  static String ask(int port, String... commands) {
    try (Wire wire = Wire.to(port)) {
      String reply = "";
      for (String line : commands) {
        reply = wire.ask(line.split(" "));
      }
      return reply.strip();
    } catch (RuntimeException | AssertionError closed) {
      return "";
    }
  }

  /// A numeric field of INFO, or -1.
  static long info(int port, String field) {
    return ask(port, "INFO server raft")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
        .findAny()
        .orElse(-1);
  }

  void killFollowers() {
    List<Long> pids = followers().stream().map(port -> info(port, "process_id")).toList();
    kill(playground.descendants().filter(member -> pids.contains(member.pid())).toList());
  }

  private static void kill(List<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroyForcibly);
    processes.forEach(process -> process.onExit().join());
  }

  @Override
  public void close() {
    if (playground != null) {
      kill(playground.descendants().toList());
      playground.destroyForcibly().onExit().join();
    }
  }
}
