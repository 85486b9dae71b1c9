package dev.rediscover.lessons.source;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The Java release that all code is compiled for. It equals `maven.compiler.release`, so code that
/// compiles on a learner's newer JDK also compiles on the grader's.
@NullMarked
public final class JavaRelease {
  public static final int FEATURE = 25;

  private JavaRelease() {}

  /// The options of `javac` that select the release.
  public static List<String> options() {
    return List.of("--release", String.valueOf(FEATURE));
  }

  /// The same, but nothing on that release's own JDK, which compiles faster without them.
  public static List<String> optionsIfNeeded() {
    return Runtime.version().feature() == FEATURE ? List.of() : options();
  }

  /// Differs between compilers that may accept different code, or write different classes.
  public static String stamp() {
    return Runtime.version() + String.join(" ", optionsIfNeeded());
  }
}
