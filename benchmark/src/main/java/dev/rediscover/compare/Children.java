package dev.rediscover.compare;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The processes that this program has started, and the folder they write into: none outlives it.
///
/// Thread: any; at Ctrl-C the shutdown hook ends what is left while another thread may be waiting
/// for it.
final class Children implements AutoCloseable {
  private static final int GRACE_SECONDS = 10;

  private final Set<Process> alive = ConcurrentHashMap.newKeySet();
  private final Path folder;
  private volatile boolean ending;
  private final Thread hook = new Thread(this::killAll);

  Children() throws IOException {
    this(Files.createTempDirectory("rediscover"));
  }

  /// Creates the folder only if the hook that deletes it can still be added.
  Children(Path folder) throws IOException {
    this.folder = folder;
    synchronized (this) {
      Runtime.getRuntime().addShutdownHook(hook);
      Files.createDirectories(folder);
    }
  }

  Path folder() {
    return folder;
  }

  /// Starts `builder`'s command; a program that does not exist is a [CannotCompare].
  synchronized Process start(ProcessBuilder builder) {
    if (ending) {
      throw new CannotCompare("Interrupted.");
    }
    try {
      Process process = builder.start();
      alive.add(process);
      process.onExit().thenAccept(alive::remove);
      return process;
    } catch (IOException e) {
      throw new CannotCompare(
          "Cannot start " + builder.command().getFirst() + ": " + e.getMessage());
    }
  }

  /// Asks `process` to end (SIGTERM), and ends it if it has not after so many seconds.
  void end(Process process, int graceSeconds) {
    // Process.destroy would also close its input, which tells a training server to drop its cache.
    process.toHandle().destroy();
    try {
      if (!process.waitFor(graceSeconds, TimeUnit.SECONDS)) {
        kill(process).waitFor();
      }
    } catch (InterruptedException e) {
      kill(process);
      Thread.currentThread().interrupt();
    }
  }

  /// Whether Ctrl-C or the end of the program is putting an end to them: what fails now is no news.
  boolean areEnding() {
    return ending;
  }

  private static Process kill(Process process) {
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    return process;
  }

  /// After SIGTERM, a JVM that records an AOT cache would go on for many seconds to write it.
  private synchronized void killAll() {
    ending = true;
    alive.forEach(Children::kill);
    endAll();
  }

  private void endAll() {
    ending = true;
    alive.forEach(Process::destroy);
    alive.forEach(process -> end(process, GRACE_SECONDS));
    // Until the folder is gone, another thread can add to it.
    if (!delete(folder.toFile()) && !delete(folder.toFile())) {
      System.err.println("Cannot remove " + folder + ".");
    }
  }

  /// Deletes a file or folder, even while another thread does, and returns whether it is gone.
  static boolean delete(File file) {
    File[] files = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    for (File each : files == null ? new File[0] : files) {
      delete(each);
    }
    return file.delete() || !file.exists();
  }

  @Override
  public void close() {
    if (!ending) {
      endAll();
      Runtime.getRuntime().removeShutdownHook(hook);
    }
  }
}
