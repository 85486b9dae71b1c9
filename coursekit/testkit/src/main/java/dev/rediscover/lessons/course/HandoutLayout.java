package dev.rediscover.lessons.course;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The files of a handout, a student repository that has no solution source. See `docs/handout.md`.
@NullMarked
public final class HandoutLayout {
  /// Marks a handout. Its keys are `release`, `week`, `cohort`, `url` and `references`.
  public static final String PROPERTIES = "coursekit/handout.properties";

  /// The jar that replaces a module's sources. A profile in the handout's POM unpacks it.
  public static final String COMPILED = "src/main/compiled.jar";

  /// The folder of a reference module that holds its **outlines**: the starter files, with empty
  /// exercise regions in place of the placeholders.
  public static final String OUTLINES = "outlines";

  /// The suffix that an outline adds to the name of its Java file.
  public static final String OUTLINE_SUFFIX = ".txt";

  /// A file that is missing from a handout without the finished server.
  public static final String SERVER_POM = "final/pom.xml";

  private HandoutLayout() {}

  /// Whether a repository is a handout that was built with `--references needed`.
  public static boolean lacksServer(Path root) {
    return isHandout(root) && !Files.exists(root.resolve(SERVER_POM));
  }

  /// Whether a repository is a handout.
  public static boolean isHandout(Path root) {
    return Files.isRegularFile(root.resolve(PROPERTIES));
  }
}
