package dev.rediscover.lessons.course;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The files of a handout, the student repository of a graded class. See `docs/handout.md`.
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

  /// Marks a reference module whose jar holds the compiled starter. The server needs the module's
  /// classes while its exercises are still open.
  public static final String STAND_IN = "src/main/starter-only.txt";

  /// What a command says in a handout that lacks the server. `BuildServer` repeats it.
  public static final String NO_SERVER =
      "The finished server contains solutions, so it arrives with week 8.";

  private HandoutLayout() {}

  /// Whether a repository is a handout that has not had its last release.
  public static boolean lacksSource(Path root) {
    return isHandout(root) && !Files.exists(root.resolve("solutions/project/pom.xml"));
  }

  /// Whether a repository is a handout that lacks the reference of a week's module.
  public static boolean lacksReference(Path root, Path module) {
    Path reference = root.resolve("solutions").resolve(module.getFileName());
    return lacksSource(root)
        && (!Files.exists(reference.resolve(COMPILED))
            || Files.exists(reference.resolve(STAND_IN)));
  }

  /// Whether a repository is a handout that does not have the server yet.
  public static boolean lacksServer(Path root) {
    return isHandout(root) && !Files.exists(root.resolve(SERVER_POM));
  }

  /// Whether a repository is a handout.
  public static boolean isHandout(Path root) {
    return Files.isRegularFile(root.resolve(PROPERTIES));
  }
}
