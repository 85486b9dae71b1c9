package dev.rediscover.compare;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Records an AOT cache for `record-cache.sh`, one process at a time. `aot-cache.sh`
/// describes the files.
@NullMarked
public final class CacheRecording {
  private static final int POLL_MILLIS = 100;

  private final Path cache;
  private final Path folder;

  /// A run of the server, which writes `new.aot` in the children's folder when it exits.
  interface Run {
    void train(Children children) throws IOException, InterruptedException;
  }

  CacheRecording(Path cache, Path folder) {
    this.cache = cache;
    this.folder = folder;
  }

  /// Exits with status 1 unless the cache exists afterwards.
  ///
  /// @param arguments `server` or `raft`, `wait` or `background`, the cache, the temporary folder,
  ///     and the command of the recording server
  public static void main(String[] arguments) throws IOException, InterruptedException {
    exitWithParent(Long.parseLong(System.getProperty("rediscover.parent", "")));
    List<String> command = List.of(arguments).subList(4, arguments.length);
    Run run =
        arguments[0].equals("raft")
            ? children -> RaftTraining.run(command, children)
            : children -> Training.run(command, children);
    var recording = new CacheRecording(Path.of(arguments[2]), Path.of(arguments[3]));
    try (var lock = FileChannel.open(recording.file(".lock"), CREATE, WRITE)) {
      if ((arguments[1].equals("wait") ? lock.lock() : lock.tryLock()) != null) {
        recording.record(run);
      }
    }
    System.exit(Files.exists(recording.cache) ? 0 : 1);
  }

  /// A parent that was killed cannot stop this process. It may count as alive until it is reaped,
  /// but its children get a new parent at once.
  private static void exitWithParent(long parent) {
    Runnable check =
        () -> {
          if (ProcessHandle.current().parent().filter(now -> now.pid() == parent).isEmpty()) {
            System.exit(1);
          }
        };
    var _ =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
            .scheduleWithFixedDelay(check, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /// Leaves the cache or the mark of a failure, unless the run is interrupted or outdated.
  void record(Run run) throws IOException, InterruptedException {
    if (Files.exists(cache)) {
      return;
    }
    FileTime wanted = Files.getLastModifiedTime(file(".for"));
    Files.writeString(file(".log"), "");
    deleteAbandonedFolders();
    try (var children = new Children(folder)) {
      boolean isTrained = false;
      try {
        run.train(children);
        isTrained = true;
      } catch (IOException | RuntimeException failed) {
        System.err.println("The training run has failed: " + failed);
      }
      if (isExiting() || !Files.getLastModifiedTime(file(".for")).equals(wanted)) {
        return;
      }
      Path recorded = folder.resolve("new.aot");
      // The JVM deletes its configuration file only when the cache is complete.
      if (isTrained && Files.exists(recorded) && !Files.exists(Path.of(recorded + ".config"))) {
        Files.move(recorded, cache, ATOMIC_MOVE);
        Files.deleteIfExists(file(".failed"));
      } else {
        Files.writeString(file(".failed"), "");
      }
    }
  }

  /// A folder stays if all processes of its recording are killed at once, as by a power failure.
  private void deleteAbandonedFolders() throws IOException {
    String names = cache.getFileName() + ".tmp.*";
    try (var abandoned = Files.newDirectoryStream(cache.resolveSibling("."), names)) {
      abandoned.forEach(each -> Children.delete(each.toFile()));
    }
  }

  private static boolean isExiting() {
    try {
      Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
      return false;
    } catch (IllegalStateException exiting) {
      return true;
    }
  }

  private Path file(String suffix) {
    return Path.of(cache + suffix);
  }
}
