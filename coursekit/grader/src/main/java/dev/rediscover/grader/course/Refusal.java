package dev.rediscover.grader.course;

import java.util.Locale;

/// Ends a command that was told what can't be done. It shows the reason, and no stack trace.
public final class Refusal {
  private Refusal() {}

  /// The exception for input that the user must correct.
  public static IllegalArgumentException of(String format, Object... arguments) {
    return new IllegalArgumentException(String.format(Locale.ROOT, format, arguments));
  }

  /// Ends this process with status 1.
  public static void end(String why) {
    System.err.println(why);
    System.exit(1);
  }
}
