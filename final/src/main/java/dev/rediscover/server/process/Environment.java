package dev.rediscover.server.process;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.storage.Disk;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// What a server stands on. Tests put something else in its place.
///
/// @param clock the time in milliseconds since 1970
/// @param uptime milliseconds of a clock that never goes back
/// @param disk where its folders are
/// @param exit ends the process in good order, from another thread
/// @param death ends the process at once, with nothing more written or sent; it's told why
/// @param isEmbedded whether the JVM belongs to another application, so that the server must leave
///     its heap and its exit alone
public record Environment(
    LongSupplier clock,
    LongSupplier uptime,
    Disk disk,
    Runnable exit,
    Consumer<String> death,
    boolean isEmbedded) {
  /// The system's clock and disk.
  public static final Environment REAL =
      new Environment(
          System::currentTimeMillis,
          Environment::uptimeMillis,
          Disk.REAL,
          ProcessExit::request,
          ProcessExit::fatal);

  /// The environment of a server that owns its JVM.
  public Environment(
      LongSupplier clock, LongSupplier uptime, Disk disk, Runnable exit, Consumer<String> death) {
    this(clock, uptime, disk, exit, death, false);
  }

  /// The memory ceiling of a server in this environment.
  public MemoryCeiling ceiling() {
    return isEmbedded ? MemoryCeiling.ofHostJvm() : MemoryCeiling.ofThisJvm();
  }

  public static long uptimeMillis() {
    return System.nanoTime() / 1_000_000;
  }
}
