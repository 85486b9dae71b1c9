package dev.rediscover.lessons;

import dev.rediscover.lessons.CheckHistory.Change;
import dev.rediscover.lessons.CheckHistory.Mark;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The checks that only give advice in a class, because a release added or tightened them after
/// the class first had their week. A test is named as `DictTest#find`, with or without its package.
@NullMarked
public final class AdvisoryChecks {
  /// Outside a class, every check is required.
  public static final AdvisoryChecks NONE =
      new AdvisoryChecks(CheckHistory.COURSE, ClassReleases.of(_ -> CheckHistory.COURSE.current()));

  private final ClassReleases releases;

  /// The changes that the class does not have.
  private final List<Mark> later;

  public AdvisoryChecks(CheckHistory history, ClassReleases releases) {
    this.releases = releases;
    later =
        history.marks().stream()
            .filter(mark -> !releases.has(mark.release(), mark.exercise()))
            .toList();
  }

  /// Those of the repository that a learner's module is in.
  public static AdvisoryChecks beside(Path module) {
    Path top = ProjectTrack.isModule(module) ? module.resolveSibling("") : module;
    return new AdvisoryChecks(CheckHistory.COURSE, ClassChoice.beside(top).releases());
  }

  public ClassReleases releases() {
    return releases;
  }

  /// Whether a check is newer or stricter than the class.
  public boolean isAdvisory(String exercise, String test) {
    return isMarked(Change.ADDED, exercise, test) || isTightened(exercise, test);
  }

  /// Whether the class had a more lenient version of a check.
  public boolean isTightened(String exercise, String test) {
    return isMarked(Change.TIGHTENED, exercise, test) && !isMarked(Change.ADDED, exercise, test);
  }

  /// Whether an exercise has an advisory check.
  public boolean hasAny(String exercise) {
    return later.stream()
        .anyMatch(mark -> mark.exercise().equals(exercise) && mark.change() != Change.REMOVED);
  }

  /// How many checks the class had in an exercise that it no longer has.
  public long removed(String exercise) {
    return later.stream()
        .filter(mark -> mark.change() == Change.REMOVED && mark.exercise().equals(exercise))
        .filter(mark -> !isMarked(Change.ADDED, exercise, mark.test()))
        .count();
  }

  private boolean isMarked(Change change, String exercise, String test) {
    String name = test.substring(test.lastIndexOf('.') + 1);
    return later.stream()
        .anyMatch(mark ->
            mark.change() == change
                && mark.exercise().equals(exercise)
                && mark.test().equals(name));
  }
}
