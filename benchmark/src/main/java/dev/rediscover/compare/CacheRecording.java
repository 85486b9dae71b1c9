package dev.rediscover.compare;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Records an AOT cache for `.mvn/record-cache.sh`, one process at a time. `.mvn/aot-cache.sh`
/// describes the files.
@NullMarked
public final class CacheRecording {
  private static final int POLL_MILLIS = 100;

  private final Path cache;

  /// A run of the server, which writes the unfinished cache when it exits.
  interface Run {
    void train() throws IOException, InterruptedException;
  }

  CacheRecording(Path cache) {
    this.cache = cache;
  }

  /// @param arguments `server` or `raft`, `wait` or `background`, the cache, and the command of
  ///     the recording server
  public static void main(String[] arguments) throws IOException, InterruptedException {
    exitWithParent(Long.parseLong(System.getProperty("rediscover.parent", "")));
    String[] command = Arrays.copyOfRange(arguments, 3, arguments.length);
    Run run =
        arguments[0].equals("raft")
            ? () -> RaftTraining.main(command)
            : () -> Training.main(command);
    var recording = new CacheRecording(Path.of(arguments[2]));
    try (var lock = FileChannel.open(recording.file(".lock"), CREATE, WRITE)) {
      if ((arguments[1].equals("wait") ? lock.lock() : lock.tryLock()) != null) {
        recording.record(run);
      }
    }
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
    Files.deleteIfExists(file(".new"));
    // The JVM leaves these if it is killed.
    file(".new").toFile().deleteOnExit();
    file(".new.config").toFile().deleteOnExit();
    boolean isTrained = false;
    try {
      run.train();
      isTrained = true;
    } catch (IOException | RuntimeException failed) {
      System.err.println("The training run has failed: " + failed);
    }
    if (isExiting() || !Files.getLastModifiedTime(file(".for")).equals(wanted)) {
      return;
    }
    if (isTrained && Files.exists(file(".new"))) {
      Files.move(file(".new"), cache, ATOMIC_MOVE);
      Files.deleteIfExists(file(".failed"));
    } else {
      Files.writeString(file(".failed"), "");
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
