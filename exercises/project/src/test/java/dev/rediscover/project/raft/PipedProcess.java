package dev.rediscover.project.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.project.harness.ProcessTree;
import dev.rediscover.project.harness.ServerCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A process that exchanges lines with this JVM over its standard input and output.
///
/// Reads and writes block, because a handoff to another thread would double the time of a round
/// trip. To end them, call [#close] from another thread.
final class PipedProcess implements AutoCloseable {
  private static final int LINE_MAX = 1 << 20;
  private static final int ERRORS_KEPT = 1 << 20;
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';

  /// Runs the program in a process group of its own, and kills that group when the program exits
  /// or this JVM disappears. Unlike in [ProcessTree], standard input belongs to the program, so the
  /// watchdog has to poll.
  private static final String SUPERVISOR =
      """
      set -m
      "$@" &
      program=$!
      exec </dev/null >/dev/null 2>&1
      { while kill -0 "$PPID" && kill -0 "$$"; do sleep 1; done; kill -KILL -- "-$program"; } &
      watchdog=$!
      wait "$program"
      status=$?
      kill -KILL -- "-$program" "-$watchdog"
      exit "$status"
      """;

  private final boolean isSupervised = !IS_WINDOWS && ServerCommand.isInstalled("bash");
  private final Thread shutdownHook = new Thread(this::kill);
  private final StringBuilder errors = new StringBuilder();
  private final Process process;
  private final Thread errorReader;
  private String unfinishedLine = "";

  PipedProcess(List<String> argv, Path directory) throws IOException {
    var command = new ArrayList<>(argv);
    if (isSupervised) {
      command.addAll(0, List.of("bash", "-c", SUPERVISOR, "server"));
    } else if (IS_WINDOWS && argv.getFirst().matches(".*[/\\\\].*")) {
      // Windows would look for ./server in this JVM's working directory, not in the child's.
      command.set(0, directory.resolve(argv.getFirst()).toAbsolutePath().toString());
    }
    process = new ProcessBuilder(command).directory(directory.toFile()).start();
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    errorReader = Thread.ofPlatform().daemon().start(this::readErrors);
  }

  private void readErrors() {
    char[] chunk = new char[8192];
    try (Reader in = new InputStreamReader(process.getErrorStream(), UTF_8)) {
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        synchronized (errors) {
          errors.append(chunk, 0, count);
          if (errors.length() > 2 * ERRORS_KEPT) {
            errors.delete(0, errors.length() - ERRORS_KEPT);
          }
        }
      }
    } catch (IOException e) {
      // The process is gone, and the output so far is all there is.
    }
  }

  /// The end of standard error. It is complete after [#close].
  String errors() {
    synchronized (errors) {
      return errors.toString();
    }
  }

  void writeLine(String line) {
    try {
      process.getOutputStream().write((line + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      // The process has closed its input, and the next read shows what became of it.
    }
  }

  /// The next line, or nothing at the end of the output. An overlong line is split.
  Optional<String> readLine() {
    var line = new ByteArrayOutputStream();
    try {
      for (int b = process.getInputStream().read(); b >= 0; b = process.getInputStream().read()) {
        if (b == '\n' || line.size() == LINE_MAX) {
          return Optional.of(line.toString(UTF_8).strip());
        }
        line.write(b);
      }
    } catch (IOException e) {
      // Killing the process closes the stream.
    }
    unfinishedLine = line.toString(UTF_8).strip();
    return Optional.empty();
  }

  /// What followed the last newline when the output ended.
  String unfinishedLine() {
    return unfinishedLine;
  }

  boolean hasUnreadOutput() {
    try {
      return process.getInputStream().available() > 0;
    } catch (IOException e) {
      return false;
    }
  }

  /// Why the output has ended.
  String end() {
    try {
      return process.waitFor(Duration.ofSeconds(10))
          ? "exited with status " + process.exitValue()
          : "closed its standard output";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "closed its standard output";
    }
  }

  /// Kills the process and its descendants, and waits until they are gone.
  @Override
  public void close() {
    kill();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
      errorReader.join(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      // The JVM is already shutting down.
    }
  }

  private void kill() {
    if (!process.isAlive()) {
      return;
    }
    List<ProcessHandle> descendants = process.descendants().toList();
    descendants.forEach(ProcessHandle::destroyForcibly);
    if (isSupervised) {
      // The supervisor now kills the rest of the group, including orphans.
      ProcessTree.awaitGone(List.of(process.toHandle()));
    }
    process.toHandle().destroyForcibly();
    ProcessTree.awaitGone(List.of(process.toHandle()));
    ProcessTree.awaitGone(descendants);
  }
}
