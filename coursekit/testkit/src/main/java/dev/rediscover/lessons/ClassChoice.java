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
@NullMarked
public record ClassChoice(Path root, String text) {
  /// The last release whose handouts had no list of their own.
  public static final String LAST_WITHOUT_LIST = "1.3.0";

  /// The last release that gave those points to a class without a handout.
  private static final String LAST_WITH_OLD_DEFAULT = "1.5.0";

  public static ClassChoice of(Path root) {
    Path file = root.resolve(ClassPoints.FILE);
    return new ClassChoice(root, Files.exists(file) ? TextDecoder.read(file) : "");
  }

  /// The choice of the repository that has a module as its subfolder.
  public static ClassChoice beside(Path module) {
    return of(module.resolveSibling(""));
  }

  /// The list of an earlier release, or [ClassPoints#NONE] for this one.
  public static ClassPoints pointsOf(Path root, String release) {
    boolean isEarly = CheckHistory.OLDEST_FIRST.compare(release, LAST_WITHOUT_LIST) <= 0;
    return ClassPoints.read(
        root.resolve("coursekit/" + (isEarly ? "released-points" : "points/" + release) + ".txt"));
  }

  /// The exercises that the file lists itself.
  public ClassPoints listed() {
    return ClassPoints.parse(text);
  }

  /// Whether the file asks for the list of a new handout, which the board cannot compute.
  public boolean asksForCurrent() {
    return text.lines().map(String::strip).anyMatch(ClassPoints.CURRENT::equals);
  }

  /// The release that a line such as `release 1.3.0` names.
  ///
  /// @throws IllegalArgumentException if it is unknown, or another line also selects points
  public Optional<String> release() {
    List<String> named = ClassReleases.named("release", text);
    if (named.size() > 1
        || (!named.isEmpty() && (asksForCurrent() || !listed().entries().isEmpty()))) {
      throw new IllegalArgumentException(
          ClassPoints.FILE
              + ": keep only one `release` line, the word `current` or the list of exercises");
    }
    return named.stream().findFirst();
  }

  /// Whether the file describes a class that has begun, with or without a handout.
  public boolean isRunningClass() {
    return release().isPresent() || !listed().entries().isEmpty();
  }

  /// The class's exercises. An earlier release's `checks` line by itself marks a class without a
  /// handout, which had the points of 1.3.0.
  public ClassPoints points() {
    ClassPoints listed = listed();
    boolean hasOldChecks =
        ClassReleases.named("checks", text).stream()
            .anyMatch(one -> CheckHistory.OLDEST_FIRST.compare(one, LAST_WITH_OLD_DEFAULT) <= 0);
    boolean hasOnlyChecks = hasOldChecks && !asksForCurrent() && listed.entries().isEmpty();
    return release()
        .or(() -> Optional.of(LAST_WITHOUT_LIST).filter(_ -> hasOnlyChecks))
        .map(release -> pointsOf(root, release))
        .orElse(listed);
  }

  /// The releases whose checks the class must pass.
  public ClassReleases releases() {
    if (release().isEmpty() && (namesChecks() || !listed().entries().isEmpty())) {
      return ClassReleases.parse(text);
    }
    String release = release().orElse(CheckHistory.COURSE.current());
    return ClassReleases.of(_ -> release).withRequestIn(text);
  }

  private boolean namesChecks() {
    return ClassReleases.isRecordedIn(text) || !ClassReleases.named("checks", text).isEmpty();
  }
}
