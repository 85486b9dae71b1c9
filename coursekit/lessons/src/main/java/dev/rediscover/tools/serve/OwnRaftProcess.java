package dev.rediscover.tools.serve;

import dev.rediscover.lessons.project.ServerError;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// A node of an [OwnRaftCluster], from its start to its end.
@NullMarked
final class OwnRaftProcess {
  /// The exit statuses after Ctrl-C, which reaches the nodes too, on Unix and on Windows.
  private static final Set<Integer> INTERRUPTED = Set.of(130, 0xC000013A);

  private final int port;
  private final Path log;
  private final Process process;
  private final BufferedReader reports;
  private final CompletableFuture<Integer> reportedEnd = new CompletableFuture<>();
  private volatile boolean isKilled;

  OwnRaftProcess(ProcessBuilder java, int port, Path log) throws IOException {
    this.port = port;
    this.log = log;
    process = java.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    reports = process.inputReader();
  }

  /// Waits until the node accepts clients. It has no time limit, because a node that fails exits.
  void awaitStart() throws IOException {
    String last = "cannot start";
    for (String line = reports.readLine(); !"is up".equals(line); line = reports.readLine()) {
      if (line == null) {
        reportedEnd.complete(process.onExit().join().exitValue());
        throw new ServerError(
            port
                + " "
                + last
                + "\nSee "
                + log
                + ". To start without the old data, pass another --dir.");
      }
      last = line;
    }
  }

  /// Prints the node's reports and its end, on another thread.
  void relayTo(Consumer<String> out) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          reports
              .lines()
              .forEach(line -> out.accept(line.startsWith(" ") ? line : port + " " + line));
          int status = process.onExit().join().exitValue();
          if (!INTERRUPTED.contains(status) && !isKilled) {
            out.accept(port + " has crashed. See " + log);
          }
          reportedEnd.complete(status);
        });
  }

  void awaitEnd() {
    reportedEnd.join();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  void kill() {
    isKilled = true;
    // Unlike the process, its handle does not close the stream that the relay is reading.
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
