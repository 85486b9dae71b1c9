package dev.rediscover.server.process;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import java.security.SecureRandom;
import org.jspecify.annotations.NullMarked;

/// Initializes the slow parts of the JDK that start-up needs, on a second core.
///
/// The AOT cache holds loaded classes, but their static initializers still run at every start and
/// read security providers and the container's limits. The first service lookup also opens every
/// jar on the class path. Meanwhile the main thread reads the settings and installs handlers.
/// Nothing here may log, because logging is not configured yet, or use Netty, whose static
/// initializers depend on each other.
///
/// Thread: main.
@NullMarked
public final class Preloader {
  private Preloader() {}

  /// Starts the background thread. No caller needs to wait for it.
  public static void start() {
    Thread.ofPlatform().daemon().name("preload").start(Preloader::run);
  }

  private static void run() {
    // Searching for a missing resource opens all jars, which the main thread needs soon.
    var _ = ClassLoader.getSystemResource("no-such-resource");
    var _ = JvmMemoryLimits.ofThisJvm();
    var _ = new SecureRandom().nextLong();
  }
}
