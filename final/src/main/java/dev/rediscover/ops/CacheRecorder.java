package dev.rediscover.ops;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The child process that records the AOT cache for later starts, if `./serve` has found none. It
/// runs at a low priority, and ends itself if this process is killed.
///
/// Thread: any.
@NullMarked
public final class CacheRecorder {
  /// Names the recording script. With the suffix `.cache`, it names the script's cache.
  public static final String PROPERTY = "rediscover.recorder";

  private static final Logger LOG = LoggerFactory.getLogger(CacheRecorder.class);
  private static final int STOP_SECONDS = 2;

  /// A recording runs up to three JVMs beside the server. With less memory than this, the kernel
  /// may kill the server to make room for them.
  private static final long MIN_MEMORY_GIB = 4;

  private static @Nullable Process recorder;

  private CacheRecorder() {}

  /// Call this once clients are served, so that the recording does not delay the first reply.
  public static synchronized void start() {
    String script = System.getProperty(PROPERTY);
    if (script == null) {
      return;
    }
    if (memoryBytes() < MIN_MEMORY_GIB << 30) {
      LOG.info(
          "Not recording the AOT cache with less than {} GiB of memory."
              + " To get one, start once with REDISCOVER_AOT=wait, which needs 1 GiB",
          MIN_MEMORY_GIB);
      return;
    }
    String cache = System.getProperty(PROPERTY + ".cache", "server");
    try {
      recorder =
          new ProcessBuilder("nice", "sh", script, cache, "background")
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      LOG.info("Recording the AOT cache in the background, to speed up later starts");
    } catch (IOException failed) {
      LOG.warn("Cannot record the AOT cache: {}", failed.getMessage());
    }
  }

  /// The memory of the machine or cgroup, which `-XX:MaxRAM` can only lower. `-Xmx` does not count,
  /// because the recorder does not run in this heap.
  private static long memoryBytes() {
    long system = JvmMemoryLimits.ofThisJvm().systemBytes();
    try {
      long declared = JvmMemoryLimits.sizeOption("MaxRAM");
      return declared > 0 ? Math.min(system, declared) : system;
    } catch (IllegalArgumentException noSuchOption) {
      return system;
    }
  }

  /// Abandons an unfinished recording, which the next start repeats.
  public static synchronized void stop() {
    if (recorder != null) {
      recorder.destroy();
      try {
        recorder.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
