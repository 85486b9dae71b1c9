package dev.rediscover.verdict;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/// The last step of a learner's `mvn test`, which runs in Maven's own JVM. Surefire ignores the
/// failed tests there, because an optional exercise that is not started must not fail the build.
@NullMarked
public final class Verdict {
  private Verdict() {}

  /// Returns only if the tests have passed.
  ///
  /// @param args the file in which the test kit has left its verdict, and the value of `-pl`
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    if (!Files.exists(file)) {
      System.out.println(noTestRan(file.resolve("../..").normalize(), System.getProperties()));
    } else {
      boolean hasPassed = Boolean.parseBoolean(Files.readString(file));
      Files.delete(file);
      if (hasPassed) {
        return;
      }
    }
    if (args[1].contains(",") || args[1].contains("[]")) {
      throw new IllegalStateException("Not all exercises pass: see the board above.");
    }
    // No other module is left, and Maven's report of a failure would push the board out of view.
    System.exit(1);
  }

  /// Surefire runs nothing if the selected week, exercise or stage is in another module.
  static String noTestRan(Path module, Properties options) {
    String week = options.containsKey("week") ? "week" + options.getProperty("week") : "";
    String selected = options.getProperty("exercise", options.getProperty("stage", week));
    return module.getFileName()
        + (selected.isEmpty()
            ? ": no test ran."
            : " has no tests for " + selected + ". Run: ./course test " + selected);
  }
}
