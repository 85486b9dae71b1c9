package dev.rediscover.grader.judge;

import dev.rediscover.lessons.fixture.LostTime;
import dev.rediscover.lessons.fixture.MachineLoad;
import dev.rediscover.lessons.limits.ProcessCpu;
import dev.rediscover.tools.worker.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Ends a process that takes too long or writes too much, and in the end any process. Its clock
/// omits the [LostTime].
///
/// Thread: one of its own; `allow` and `close` belong to the trial's.
final class Watch implements AutoCloseable {
  private static final long PAUSE_MILLIS = 100;

  /// The disk is looked at once in so many pauses.
  private static final int LOOK = 5;

  /// With less free space than this, a write may have failed.
  private static final int FULL_MB = 16;

  private final LostTime lost;

  /// The CPU seconds by process ID, including those of processes that have ended.
  private final Map<Long, Double> used = new HashMap<>();

  private volatile boolean wasDiskFull;
  private final Process process;
  private final Path folder;
  private final int diskMb;
  private final Patience patience;
  private final Thread thread;
  private volatile String reason = "";
  private volatile boolean isLate;

  Watch(Process process, Path folder, int diskMb, double totalSeconds) {
    this.process = process;
    this.folder = folder;
    this.diskMb = diskMb;
    this.lost = new LostTime(System::nanoTime, () -> MachineLoad.slowdown(process.toHandle()));
    this.patience = new Patience(totalSeconds, 0);
    this.thread = Thread.ofPlatform().daemon().start(this::watch);
  }

  /// Lets the process go on for so long from now.
  void allow(double seconds) {
    patience.allow(seconds, lost.elapsedNanos());
  }

  /// How long the machine has kept the process from running.
  double lostSeconds() {
    return lost.seconds();
  }

  /// Throws a `GraderFailure` if the disk has been full while the process ran.
  void requireDiskSpace() {
    if (wasDiskFull || Scratch.hasLessThan(FULL_MB, folder)) {
      throw Scratch.full();
    }
  }

  /// Why the process was ended; empty if it wasn't.
  String reason() {
    return reason;
  }

  /// True if it was ended since it took too long.
  boolean isLate() {
    return isLate;
  }

  private void watch() {
    try {
      for (int i = 1; !process.waitFor(PAUSE_MILLIS, TimeUnit.MILLISECONDS); i++) {
        if (Scratch.hasLessThan(FULL_MB, folder)) {
          wasDiskFull = true;
        }
        String over = patience.over(lost.elapsedNanos(), this::processorSeconds);
        if (!over.isEmpty()) {
          end(over, true);
        } else if (i % LOOK == 0 && writtenMb() > diskMb) {
          end("more than " + diskMb + " MB written", false);
        }
      }
    } catch (InterruptedException closed) {
      return;
    }
  }

  /// What the process and those that it started have had of the processors.
  private double processorSeconds() {
    for (var each : Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList()) {
      Duration time = ProcessCpu.of(each).orElse(Duration.ZERO);
      used.merge(each.pid(), time.toMillis() / 1e3, Math::max);
    }
    return used.values().stream().mapToDouble(Double::doubleValue).sum();
  }

  private void end(String why, boolean late) {
    if (reason.isEmpty()) {
      isLate = late;
      reason = why;
    }
    Processes.killTree(process.toHandle());
  }

  private long writtenMb() {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
              .mapToLong(file -> file.toFile().length())
              .sum()
          >> 20;
    } catch (IOException | UncheckedIOException e) {
      // A file went while we looked.
      return 0;
    }
  }

  /// Ends the process.
  @Override
  public void close() {
    thread.interrupt();
    Processes.killTree(process.toHandle());
  }
}
