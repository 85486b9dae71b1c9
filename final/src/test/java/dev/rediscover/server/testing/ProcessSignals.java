package dev.rediscover.server.testing;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rediscover.lessons.io.Unchecked;
import org.junit.jupiter.api.condition.OS;

/// Sends POSIX signals to the processes that a test started.
public final class ProcessSignals {
  private ProcessSignals() {}

  /// Sends a signal such as `TERM` or `STOP`. On Windows it skips the calling test instead.
  public static void send(long pid, String name) {
    assumeFalse(OS.WINDOWS.isCurrentOs(), "Windows has no SIG" + name);
    Unchecked.run(
        () -> new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start().onExit().join());
  }
}
