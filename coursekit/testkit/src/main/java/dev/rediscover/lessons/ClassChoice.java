package dev.rediscover.lessons;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What the [ClassPoints#FILE] of a copy of the course selects, for its board and its grader alike.
/// An empty file selects the tests' points, the pages' core path and all checks.
///
/// @param text the file's content
/// @param listed the exercises that the file lists itself
/// @param release the release that a line such as `release 1.3.0` names
@NullMarked
public record ClassChoice(Path root, String text, ClassPoints listed, Optional<String> release) {
  /// The last release whose handouts had no list of their own.
  public static final String LAST_WITHOUT_LIST = "1.3.0";

  /// The last release that gave those points to a class without a handout.
  private static final String LAST_WITH_OLD_DEFAULT = "1.5.0";

  /// Reads the file.
  ///
  /// @throws IllegalArgumentException if a line is malformed, or two lines select the points
  public static ClassChoice of(Path root) {
    Path file = root.resolve(ClassPoints.FILE);
    String text = Files.exists(file) ? TextDecoder.read(file).replaceAll("\\h+", " ") : "";
    List<String> named = ClassReleases.named("release", text);
    var choice = new ClassChoice(root, text, ClassPoints.parse(text), named.stream().findFirst());
    if (named.size() > (choice.hasOwnPoints() ? 0 : 1)) {
      throw new IllegalArgumentException(
          ClassPoints.FILE
              + ": keep only one `release` line, the word `current` or the list of exercises");
    }
    return choice;
  }

  /// The choice of the repository that has a module as its subfolder.
  public static ClassChoice beside(Path module) {
    return of(module.resolveSibling(""));
  }

  /// The list of an earlier release, or [ClassPoints#NONE] for this one.
  public static ClassPoints pointsOf(Path root, String release) {
    boolean isEarly = CheckHistory.OLDEST_FIRST.compare(release, LAST_WITHOUT_LIST) <= 0;
    String file = "coursekit/" + (isEarly ? "released-points" : "points/" + release) + ".txt";
    if (!release.equals(CheckHistory.COURSE.current()) && !Files.exists(root.resolve(file))) {
      throw new IllegalArgumentException(file + " is missing. Run: git restore " + file);
    }
    return ClassPoints.read(root.resolve(file));
  }

  /// Whether the file asks for the list of a new handout, which the board cannot compute.
  public boolean asksForCurrent() {
    return text.lines().map(String::strip).anyMatch(ClassPoints.CURRENT::equals);
  }

  private boolean hasOwnPoints() {
    return asksForCurrent() || !listed.entries().isEmpty();
  }

  /// Whether the file describes a class that has begun, with or without a handout.
  public boolean isRunningClass() {
    return releaseOfPoints().isPresent() || !listed.entries().isEmpty();
  }

  /// The class's exercises.
  public ClassPoints points() {
    return releaseOfPoints().map(one -> pointsOf(root, one)).orElse(listed);
  }

  /// An earlier release's `checks` line by itself marks a class without a handout.
  private Optional<String> releaseOfPoints() {
    boolean hasOldChecks =
        ClassReleases.named("checks", text).stream()
            .anyMatch(one -> CheckHistory.OLDEST_FIRST.compare(one, LAST_WITH_OLD_DEFAULT) <= 0);
    return release.or(
        () -> Optional.of(LAST_WITHOUT_LIST).filter(_ -> hasOldChecks && !hasOwnPoints()));
  }

  /// The releases whose checks the class must pass.
  public ClassReleases releases() {
    if (release().isEmpty() && (namesChecks() || !listed().entries().isEmpty())) {
      return ClassReleases.parse(text);
    }
    return ClassReleases.of(_ -> release.orElse(CheckHistory.COURSE.current())).withRequestIn(text);
  }

  private boolean namesChecks() {
    return ClassReleases.isRecordedIn(text) || !ClassReleases.named("checks", text).isEmpty();
  }
}
