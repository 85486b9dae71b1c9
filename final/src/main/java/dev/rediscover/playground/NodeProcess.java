package dev.rediscover.playground;

import dev.rediscover.config.SecretArguments;
import dev.rediscover.ops.CacheRecorder;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.Survey;
import java.io.IOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A node of the playground: a process with a port and a folder, which both stay the same when it is started again.
///
/// It reads lines from this process: when there are none to come it ends by itself. So nothing is left behind,
/// however this process ends.
///
/// Thread: any.
final class NodeProcess {
  private static final String MAIN = "dev.rediscover.server.Main";
  private static final long END_SECONDS_MAX = 15;
  private static final int LOG_LINES = 5;

  /// The election timeout of a slow member, which is the highest that the server accepts.
  private static final List<String> SLOW_FLAGS = List.of("--raft-election-timeout", "60000");

  private final int port;
  private final Path folder;
  private final List<String> flags;
  private final Consumer<String> onFailure;
  private Process process;

  /// Whether the playground has asked the current process to end, or has killed it.
  private boolean isEnded;

  private Writer orders;
  private boolean isCut;
  private boolean isSlow;
  private Membership membership = Membership.MEMBER;

  /// @param folder where its files are
  /// @param flags its settings, but for port and folder
  /// @param isSlow whether it has a very long election timeout until it is first killed
  /// @param onFailure is told why the process has failed on its own
  NodeProcess(
      int port, Path folder, List<String> flags, boolean isSlow, Consumer<String> onFailure) {
    this.onFailure = onFailure;
    this.isSlow = isSlow;
    this.port = port;
    this.folder = folder;
    this.flags = flags;
  }

  int port() {
    return port;
  }

  Path folder() {
    return folder;
  }

  synchronized void start() throws IOException {
    if (isRunning()) {
      return;
    }
    Files.createDirectories(folder);
    ProcessBuilder node = new ProcessBuilder(command());
    SecretArguments.addTo(node, flags);
    node.command().addAll(List.of("--port", "" + port, "--dir", folder.toString()));
    if (isSlow) {
      node.command().addAll(SLOW_FLAGS);
    }
    process =
        node.redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.to(log().toFile()))
            .start();
    orders = process.outputWriter();
    isCut = false;
    isEnded = false;
    var _ = process.onExit().thenAcceptAsync(this::reportExit, Thread::startVirtualThread);
  }

  private void reportExit(Process exited) {
    synchronized (this) {
      if (isEnded || !exited.equals(process) || exited.exitValue() == 0) {
        return;
      }
    }
    String lastLine = lastWords().lines().reduce("", (_, line) -> line);
    onFailure.accept(
        port + " exited with status " + exited.exitValue() + ". Its log ends with: " + lastLine);
  }

  /// It is started as this process was: with the same JVM, its flags and the same classes.
  private List<String> command() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    // The playground records the cache itself, because a node may be killed at any time.
    command.removeIf(option -> option.startsWith("-D" + CacheRecorder.PROPERTY));
    command.removeIf(CacheOption::isOutdated);
    command.add("-D" + Survey.OBSERVER_PROPERTY + "=" + PlaygroundObserver.CLIENT_NAME);
    command.addAll(
        List.of("-Drediscover.playground=yes", "-cp", System.getProperty("java.class.path"), MAIN));
    return command;
  }

  private Path log() {
    return folder.resolve("log");
  }

  /// The end of what it has said: why it did not start.
  String lastWords() {
    try {
      List<String> lines = Files.readAllLines(log());
      return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
    } catch (IOException none) {
      return "its log is empty";
    }
  }

  synchronized boolean isRunning() {
    return process != null && process.isAlive();
  }

  synchronized boolean isCut() {
    return isRunning() && isCut;
  }

  /// Notes whether it has been cut off from the others.
  synchronized void isCut(boolean yes) {
    isCut = yes;
  }

  synchronized void membership(Membership next) {
    membership = next;
  }

  synchronized Facts facts() {
    boolean isRunning = isRunning();
    return new Facts(isRunning ? process.pid() : 0, isRunning && isCut, membership);
  }

  /// As a power cut: it has no time to do anything.
  synchronized void kill() {
    isSlow = false;
    isEnded = true;
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  /// Tells it to end in good order, and does not wait.
  synchronized void end() {
    isEnded = true;
    say("end");
  }

  /// Sends it a request of `PlaygroundControl`, if it is running.
  synchronized void say(String order) {
    if (isRunning()) {
      try {
        orders.write(order + "\n");
        orders.flush();
      } catch (IOException _) {
        // It is ending.
      }
    }
  }

  /// Waits until it has ended, and sees to it after a while.
  void awaitEnd() {
    Process ended;
    synchronized (this) {
      ended = process;
    }
    try {
      if (ended != null && !ended.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)) {
        ended.destroyForcibly();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
