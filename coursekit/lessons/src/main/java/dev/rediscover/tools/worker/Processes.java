package dev.rediscover.tools.worker;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// Ends child processes when a command is interrupted.
@NullMarked
public final class Processes {
  private Processes() {}

  /// Kills every process that this JVM has started, directly or indirectly.
  public static void killChildren() {
    ProcessHandle.current().children().forEach(Processes::killTree);
  }

  /// Removes a shutdown hook. If a signal is already ending this JVM, it never returns, so that the
  /// caller does not report the end of a child process as a failure.
  public static void removeHookOrAwaitExit(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      while (true) {
        LockSupport.park();
      }
    }
  }

  /// The root dies first, so that a test JVM cannot record its server's death as a failure.
  public static void killTree(ProcessHandle root) {
    List<ProcessHandle> descendants = root.descendants().toList();
    root.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }
}
