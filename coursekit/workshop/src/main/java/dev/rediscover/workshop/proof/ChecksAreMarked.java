package dev.rediscover.workshop.proof;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.CheckHistory.Change;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.workshop.course.Problem;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.proof.Proof.Finding;
import dev.rediscover.workshop.proof.TestInventory.Check;
import dev.rediscover.workshop.proof.TestInventory.Name;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Proves that the [CheckHistory] has every check that was added, tightened or removed since the
/// last release, because an unmarked one could lower the grades of a running class.
@NullMarked
final class ChecksAreMarked {
  /// The changed checks and helpers that an author has found to need no mark, with fingerprints.
  static final String REVIEWED = "coursekit/not-stricter.txt";

  private final CheckHistory history;
  private final TestInventory released;
  private final TestInventory now;
  private final List<Problem> problems = new ArrayList<>();

  private ChecksAreMarked(CheckHistory history, TestInventory released, TestInventory now) {
    this.history = history;
    this.released = released;
    this.now = now;
  }

  /// Compares the working tree with the last release in the repository's history.
  static Finding judge(Path root) {
    var history = CheckHistory.parse(Texts.read(root.resolve(CheckHistory.FILE)).lines().toList());
    CheckHistory.Release last = history.releases().get(history.releases().size() - 2);
    if (last.commit().isEmpty() || isPastRelease(root, history.current())) {
      String repair = "lacks the next release. Run distribution/release/begin-cycle COMMIT VERSION";
      return Finding.of("could not be judged", List.of(Problem.at(CheckHistory.FILE, repair)));
    }
    var proof =
        new ChecksAreMarked(
            history,
            new TestInventory(TestSources.in(root, last.commit())),
            new TestInventory(TestSources.in(root)));
    proof.compare(
        Texts.read(root.resolve(REVIEWED)).lines().filter(line -> !line.matches("#.*|")).toList());
    proof.findStaleMarks();
    proof.findExercisesWithoutRequiredChecks();
    String checks = Texts.count(proof.now.checks().size(), "check");
    return Finding.of(checks + " compared with release " + last.version(), proof.problems);
  }

  private static boolean isPastRelease(Path root, String version) {
    List<String> lines = Texts.read(root.resolve("CHANGELOG.md")).lines().toList();
    return lines.contains("## " + version) && lines.contains("## Unreleased");
  }

  private void compare(List<String> reviewed) {
    var gone = new TreeMap<>(released.checks());
    gone.keySet().removeAll(now.checks().keySet());
    var missing = new ArrayList<String>();
    var changed = new ArrayList<String>();
    Set<String> exercises = releasedExercises();
    now.checks()
        .forEach((name, check) -> {
          Check old = released.checks().get(name);
          if (old != null) {
            if (!old.code().equals(check.code()) && !isMarked(Change.TIGHTENED, name)) {
              changed.add(name + " " + check.code());
            }
          } else if (!takeRenamed(name, check, gone)
              && exercises.contains(name.exercise())
              && !isMarked(Change.ADDED, name)) {
            missing.add("added " + name);
          }
        });
    gone.keySet().stream()
        .filter(name -> !isMarked(Change.REMOVED, name))
        .forEach(name -> missing.add("removed " + name));
    List<String> helpers = changedHelpers();
    List<String> stale =
        reviewed.stream()
            .filter(line -> !changed.contains(line) && !helpers.contains(line))
            .toList();
    changed.removeAll(reviewed);
    report(CheckHistory.FILE, "lacks new or removed checks. Append", missing);
    report(
        CheckHistory.FILE,
        "lacks changed checks. For each that can fail a solution which it used to pass, append",
        changed.stream()
            .map(line -> "tightened " + line.substring(0, line.lastIndexOf(' ')))
            .toList());
    report(
        REVIEWED, "lacks the other changed checks. For each that is not stricter, append", changed);
    report(
        REVIEWED,
        "lacks changed helpers. Mark each check that they make stricter as tightened, then append",
        helpers.stream().filter(line -> !reviewed.contains(line)).toList());
    report(REVIEWED, "has lines that no longer apply. Delete", stale);
  }

  /// An exercise whose tests have been retired since the release is new in its current version.
  private Set<String> releasedExercises() {
    return released.checks().entrySet().stream()
        .filter(old -> !old.getValue().isRetired())
        .filter(old -> !now.checks().getOrDefault(old.getKey(), old.getValue()).isRetired())
        .map(old -> old.getKey().exercise())
        .collect(Collectors.toSet());
  }

  /// Whether the exercise had the same code under a name that is gone, which is then accounted for.
  private static boolean takeRenamed(Name name, Check check, Map<Name, Check> gone) {
    return gone.keySet().stream()
        .filter(old -> old.exercise().equals(name.exercise()) && check.equals(gone.get(old)))
        .findFirst()
        .map(gone::remove)
        .isPresent();
  }

  /// A new member acts only through a check or a member that has changed, so it is not listed.
  private List<String> changedHelpers() {
    return now.helpers().entrySet().stream()
        .filter(file ->
            !file.getValue().containsAll(released.helpers().getOrDefault(file.getKey(), Set.of())))
        .map(file -> file.getKey() + " " + TestInventory.fingerprint(file.getValue()))
        .toList();
  }

  private boolean isMarked(Change change, Name name) {
    return history
        .marks()
        .contains(new CheckHistory.Mark(history.current(), change, name.exercise(), name.test()));
  }

  private void findStaleMarks() {
    Set<Name> removed =
        history.marks().stream()
            .filter(mark -> mark.change() == Change.REMOVED)
            .map(ChecksAreMarked::nameOf)
            .collect(Collectors.toSet());
    report(
        CheckHistory.FILE,
        "marks checks that do not exist, or removes some that do. Correct",
        history.marks().stream()
            .map(ChecksAreMarked::nameOf)
            .filter(name -> now.checks().containsKey(name) == removed.contains(name))
            .map(Name::toString)
            .distinct()
            .toList());
  }

  private static Name nameOf(CheckHistory.Mark mark) {
    return new Name(mark.exercise(), mark.test());
  }

  private void findExercisesWithoutRequiredChecks() {
    var oldest = new AdvisoryChecks(history, ClassReleases.of(_ -> history.first()));
    var all = new TreeSet<String>();
    var judged = new TreeSet<String>();
    now.checks()
        .forEach((name, check) -> {
          String version = name.exercise() + (check.isRetired() ? " (retired)" : "");
          all.add(version);
          if (!oldest.isAdvisory(name.exercise(), name.test())) {
            judged.add(version);
          }
        });
    all.removeAll(judged);
    report(
        CheckHistory.FILE,
        "marks every check of an exercise. Keep one as it was released for",
        all);
  }

  private void report(String file, String text, Collection<String> lines) {
    if (!lines.isEmpty()) {
      problems.add(Problem.at(file, text + ":\n" + String.join("\n", lines) + "\n"));
    }
  }
}
