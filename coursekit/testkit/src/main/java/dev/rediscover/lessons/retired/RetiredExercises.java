package dev.rediscover.lessons.retired;

import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.RetiredSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A module's retired exercises: their files, whether they earn points, and the learner's code for
/// them. Most modules have none, and then every answer is empty or false.
///
/// @param module the learner's module
@NullMarked
public record RetiredExercises(Path module) {
  /// The page that explains them to a learner.
  public static final String GUIDE = "coursekit/retired/README.md";

  /// Where an older updater leaves the student's versions in a handout's module.
  public static final String CARRIED = "src/update/java/";

  private RetiredSources folder() {
    return new RetiredSources(module);
  }

  public Path home() {
    return folder().home();
  }

  public Path starter() {
    return folder().starter();
  }

  public Path tests() {
    return folder().tests();
  }

  /// The exercise files with their placeholders, by their path under the source root.
  public Map<String, Path> starters() {
    return folder().starters();
  }

  /// The exercise files and the given classes.
  public Map<String, Path> sources() {
    return folder().sources();
  }

  /// The classes that a learner's module gets from here, because the week no longer has them.
  public Map<String, Path> removedClasses() {
    return folder().removedClasses();
  }

  /// Whether a test, named as `package.Class` or `package.Class#method`, is a retired one.
  public boolean hasTest(String name) {
    return folder().hasTest(name);
  }

  /// Whether the learner has one of the exercise files.
  public boolean isInUse() {
    return folder().isInUse();
  }

  /// Whether the [RetiredPolicy] denies these exercises to the learner's class.
  public boolean isWithheld() {
    return RetiredPolicy.withholds(module);
  }

  /// The code in the learner's module, or none if it cannot earn points in the learner's class.
  public RetiredCode code() {
    return new RetiredCode(module);
  }

  /// The code in a submission, whose texts are keyed by their path under the source root.
  public RetiredCode code(Map<String, String> files) {
    return new RetiredCode(module, path -> files.getOrDefault(path, ""));
  }

  /// The sources whose labs replace the current ones, which would stop at a placeholder for a
  /// learner who has only retired code.
  public ModuleSources labs() {
    return new ModuleSources(isInUse() && code().isOnlyCode() ? List.of(tests()) : List.of());
  }
}
