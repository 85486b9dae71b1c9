package dev.rediscover.grader.course;

import java.nio.file.Path;
import java.util.Locale;

/// Ends a command that was told what can't be done. Maven shows the reason, and no stack trace.
public final class Refusal {
  /// The pom takes this exit code for success, and then looks for the reason.
  private static final int EXIT_CODE = 3;

  private Refusal() {}

  /// The exception for input that the user must correct.
  public static IllegalArgumentException of(String format, Object... arguments) {
    return new IllegalArgumentException(String.format(Locale.ROOT, format, arguments));
  }

  /// Ends this process.
  ///
  /// @param root the root of the course
  public static void end(Path root, String why) {
    if (Boolean.getBoolean("course.direct")) {
      // ./course has started this process, so no Maven build reports the reason.
      System.err.println(why);
      System.exit(1);
    }
    Texts.write(root.resolve("coursekit/workshop/target/refused.txt"), why);
    System.exit(EXIT_CODE);
  }
}
