package dev.rediscover.server.raft;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs a warning while a slow host name lookup keeps a member from joining its group.
///
/// Thread: any but the engine's.
@NullMarked
final class SlowLookups {
  private static final Logger LOG = LoggerFactory.getLogger(SlowLookups.class);
  private static final long SLOW_MILLIS = 1_000;

  /// Its static initializer asks for the JVM's name, `pid@host`, to write it into a lock file. The
  /// JDK resolves the host name for that, and neither it nor Ratis has an option to skip this.
  private static final String RESOLVING_CLASS =
      "org.apache.ratis.server.storage.RaftStorageDirectoryImpl";

  private SlowLookups() {}

  /// Makes Ratis look up the local host name now, which it does once per process.
  static void resolveLocalHostForRatis() {
    // Loads the management classes first, so that their cost is not blamed on the resolver.
    var _ = ManagementFactory.getRuntimeMXBean();
    var _ = watch("this host's own name (see 'hostname')", SlowLookups::initializeRatis);
  }

  /// Returns false for a version of Ratis without that class, which loses only the warning.
  private static boolean initializeRatis() {
    try {
      Class.forName(RESOLVING_CLASS);
      return true;
    } catch (ClassNotFoundException _) {
      return false;
    }
  }

  /// Runs a lookup on this thread.
  ///
  /// @param name what the warning calls the name that is looked up
  static <T> T watch(String name, Supplier<T> lookup) {
    var done = new CountDownLatch(1);
    Thread.ofPlatform().daemon().name("look-up").start(() -> warnIfSlow(name, done));
    try {
      return lookup.get();
    } finally {
      done.countDown();
    }
  }

  private static void warnIfSlow(String name, CountDownLatch done) {
    long startNanos = System.nanoTime();
    try {
      if (done.await(SLOW_MILLIS, TimeUnit.MILLISECONDS)) {
        return;
      }
      LOG.warn(
          "Waiting for {} to resolve, because this member cannot join its Raft group until the"
              + " lookup ends. Add the name to the hosts file, or check the DNS servers",
          name);
      done.await();
      LOG.info(
          "The lookup of {} ended after {} ms",
          name,
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
