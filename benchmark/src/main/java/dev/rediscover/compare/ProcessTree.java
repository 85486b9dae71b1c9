package dev.rediscover.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// A running command and its descendants. Their CPU time is correct only while this program runs
/// no other process.
@NullMarked
final class ProcessTree implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration IDLE_WINDOW = Duration.ofMillis(500);
  private static final double IDLE_CPU_SECONDS = 0.05;
  private static final int GRACE_SECONDS = 15;

  private final long cpuNanosBefore = MachineLoad.descendantNanos();
  private final Children children;
  private final String name;
  private final Path log;
  private final Process process;
  private int consumed;

  ProcessTree(Lab lab, Path folder, String... command) throws IOException {
    children = lab.children();
    name = String.join(" ", command);
    log = lab.newFolder().resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    // ./compare has prepared only the server of its own checkout.
    builder.environment().remove("REDISCOVER_PREPARED");
    process = children.start(builder);
  }

  /// Runs a command that must succeed.
  static void run(Lab lab, Path folder, String... command)
      throws IOException, InterruptedException {
    try (var tree = new ProcessTree(lab, folder, command)) {
      if (tree.awaitExit() != 0) {
        throw tree.failure("failed");
      }
    }
  }

  double cpuSeconds() {
    return (MachineLoad.descendantNanos() - cpuNanosBefore) / 1e9;
  }

  int awaitExit() throws IOException, InterruptedException {
    if (!process.waitFor(TIMEOUT)) {
      throw failure("did not exit");
    }
    return process.exitValue();
  }

  /// Waits until `text` appears after the previous call's match.
  void awaitOutput(String text) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    boolean hasExited = false;
    while (!hasExited && System.nanoTime() < deadline) {
      hasExited = process.waitFor(POLL);
      int match = output().indexOf(text, consumed);
      if (match >= 0) {
        consumed = match + text.length();
        return;
      }
    }
    throw failure("did not print \"" + text + "\"");
  }

  void awaitIdle() throws IOException, InterruptedException {
    for (long i = 0; i < TIMEOUT.dividedBy(IDLE_WINDOW); i++) {
      double before = cpuSeconds();
      Thread.sleep(IDLE_WINDOW);
      if (cpuSeconds() - before < IDLE_CPU_SECONDS) {
        return;
      }
    }
    throw failure("did not become idle");
  }

  /// Unlike `readString`, this accepts a file that ends in the middle of a character.
  private String output() throws IOException {
    return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
  }

  private CannotCompare failure(String problem) throws IOException {
    return new CannotCompare(name + " " + problem + ":\n" + output().substring(consumed).strip());
  }

  /// Signals every process, as Ctrl-C would.
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroy);
    children.end(process, GRACE_SECONDS);
  }
}
