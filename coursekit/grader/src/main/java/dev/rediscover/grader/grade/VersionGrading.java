package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.grade.Versions.Version;
import dev.rediscover.grader.judge.FaultSymptoms;
import dev.rediscover.grader.judge.OldToolchain;
import dev.rediscover.grader.report.Hold;
import dev.rediscover.grader.report.Hold.Kind;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.BrokenFile;
import dev.rediscover.grader.submission.CloneHistory.Commit;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.grader.submission.SubmissionTime;
import dev.rediscover.lessons.course.ExerciseId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Grades one module of a submission: each exercise earns the points of its best version, less that
/// version's penalty. A further version can therefore never lower a grade.
@NullMarked
final class VersionGrading {
  /// Grades some exercises of one version, without a penalty.
  interface Tester {
    /// @param position such as `3 of 40` for an earlier version, and empty for the latest
    WeekGrade grade(Sources version, Set<String> exercises, String position);
  }

  /// @param files the version that counted for each exercise
  /// @param uncounted the work that might raise the grade if it were tested
  record Outcome(
      WeekGrade grade, Map<ExerciseGrade, Map<String, String>> files, List<Hold> uncounted) {}

  private record Choice(
      Version version, ExerciseGrade grade, LatePenalty penalty, List<String> notes) {
    boolean losesTo(double points, LatePenalty other) {
      long gain = gain(points, other);
      return gain > 0 || (gain == 0 && points > 0 && LATENESS.compare(other, penalty) < 0);
    }

    /// Rounding keeps 70% of 10 points equal to 7.
    long gain(double points, LatePenalty other) {
      return Math.round(1e6 * (points * other.share() - grade.points() * penalty.share()));
    }

    boolean isFull() {
      return gain(grade.pointsMax(), LatePenalty.NONE) == 0;
    }
  }

  /// Everything that an exercise's points depend on.
  private record Attempt(String exercise, Map<String, String> code, double daysLate) {}

  /// Of two versions with the same penalty, the one with a certain time comes first.
  private static final Comparator<LatePenalty> LATENESS =
      Comparator.comparingDouble((LatePenalty one) -> -one.share())
          .thenComparing(one -> !one.doubt().isEmpty())
          .thenComparingDouble(LatePenalty::days);

  private final Versions history;
  private final Function<SubmissionTime, LatePenalty> policy;
  private final Map<String, Choice> best = new LinkedHashMap<>();
  private final Set<Attempt> failed = new HashSet<>();
  private final Set<Hold> uncounted = new LinkedHashSet<>();

  /// One note for each declaration that the tests need, about the first version found without it.
  private final Map<String, String> changedDeclarations = new LinkedHashMap<>();

  VersionGrading(Versions history, Function<SubmissionTime, LatePenalty> policy) {
    this.history = history;
    var known = new HashMap<SubmissionTime, LatePenalty>();
    this.policy = time -> known.computeIfAbsent(time, policy);
  }

  /// Tests all of the latest version, and then those exercises of each earlier one that could gain.
  ///
  /// @param seconds how long the earlier versions may take together
  Outcome grade(Sources submitted, Set<String> exercises, Tester tester, double seconds) {
    var versions = new ArrayList<>(history.newestFirst());
    // Full marks in a punctual version leave nothing to gain in the late ones.
    ToDoubleFunction<Version> days =
        one -> exercises.stream().map(one.time()).map(policy).mapToDouble(LatePenalty::days).sum();
    versions.subList(1, versions.size()).sort(Comparator.comparingDouble(days));
    WeekGrade latest = tester.grade(submitted, exercises, "");
    Optional<String> unlinked = reviewLinkErrors(versions.getFirst(), latest);
    if (unlinked.isPresent()) {
      throw new GraderFailure(unlinked.get());
    }
    keepBetter(versions.getFirst(), latest);
    long start = System.nanoTime();
    for (int i = 1; i < versions.size(); i++) {
      Version version = versions.get(i);
      var open = new TreeSet<String>();
      best.values().stream()
          .filter(one -> mayLoseTo(one, version))
          .forEach(one -> open.add(one.grade.exercise()));
      if (open.isEmpty()) {
        continue;
      }
      if (System.nanoTime() - start >= seconds * 1e9) {
        String left = "exceeded total-seconds, with " + (versions.size() - i) + " left";
        uncounted.add(new Hold(Kind.UNTESTED, "the versions of " + latest.week() + " " + left));
        break;
      }
      var sources = new Sources(version.files(), submitted.origin(), List.of());
      WeekGrade earlier = tester.grade(sources, open, i + " of " + (versions.size() - 1));
      reviewLinkErrors(version, earlier)
          .ifPresent(
              why -> uncounted.add(new Hold(Kind.UNTESTED, "in an earlier version, " + why)));
      keepBetter(version, earlier);
    }
    submitted.unreadable().forEach(why -> uncounted.add(new Hold(Kind.UNREADABLE, why)));
    history
        .unmerged()
        .forEach((branch, commits) -> {
          List<String> ids =
              best.values().stream()
                  .filter(one -> commits.stream().anyMatch(commit -> mayGain(one, commit)))
                  .map(one -> one.grade.exercise())
                  .toList();
          if (!ids.isEmpty()) {
            uncounted.add(
                new Hold(
                    Kind.UNMERGED,
                    "the branch " + branch + " may improve " + String.join(", ", ids)));
          }
        });
    return outcome(latest);
  }

  /// Records the link errors that the student caused. Returns any other one, which says nothing
  /// about whether the submission is correct.
  private Optional<String> reviewLinkErrors(Version version, WeekGrade run) {
    var errors = new LinkedHashMap<String, Set<String>>();
    for (ExerciseGrade grade : run.exercises()) {
      grade.results().stream()
          .flatMap(test -> FaultSymptoms.linkError(test.message()).stream())
          .forEach(error ->
              errors.computeIfAbsent(error, _ -> new LinkedHashSet<>()).add(grade.exercise()));
    }
    if (errors.isEmpty()) {
      return Optional.empty();
    }
    var changes = new ChangedDeclarations(version.files(), history.starter(version.files()));
    var needed = new LinkedHashMap<String, Set<String>>();
    for (Map.Entry<String, Set<String>> error : errors.entrySet()) {
      Optional<String> cause = changes.behind(error.getKey());
      if (cause.isEmpty()) {
        String ids = String.join(", ", error.getValue());
        return Optional.of(
            "the tests of " + ids + " do not link against an unchanged file: " + error.getKey());
      }
      needed
          .computeIfAbsent(cause.get(), _ -> new TreeSet<>(ExerciseId.IN_ORDER))
          .addAll(error.getValue());
    }
    needed.forEach((declaration, ids) ->
        changedDeclarations.putIfAbsent(
            declaration,
            declaration
                + " is missing or declared differently"
                + history.where(version.files())
                + ", which fails the tests of "
                + String.join(", ", ids)));
    return Optional.empty();
  }

  /// The first condition keeps the history of punctual full marks from being parsed.
  private boolean mayLoseTo(Choice choice, Version version) {
    String id = choice.grade.exercise();
    return choice.losesTo(choice.grade.pointsMax(), LatePenalty.NONE)
        && history.code(version.files()).isStarted(id)
        && choice.losesTo(choice.grade.pointsMax(), penalty(version, id))
        && !failed.contains(attempt(version, id));
  }

  /// Whether an exercise might earn more if a commit of an unmerged branch counted.
  private boolean mayGain(Choice choice, Commit commit) {
    String id = choice.grade.exercise();
    LatePenalty penalty = policy.apply(commit.time());
    if (choice.gain(choice.grade.pointsMax(), penalty) <= 0
        || !history.code(commit.files()).isStarted(id)) {
      return false;
    }
    Predicate<Version> hasSameCode = history.withCodeOf(id, commit.files());
    // A squash merge repeats the code of a branch at a later time.
    return hasSameCode.test(choice.version)
        ? choice.gain(choice.grade.points(), penalty) > 0
        : history.newestFirst().stream().noneMatch(hasSameCode);
  }

  private void keepBetter(Version version, WeekGrade run) {
    run.notes().stream()
        .filter(OldToolchain::isNote)
        .forEach(note -> uncounted.add(new Hold(Kind.OLD_TOOLCHAIN, note)));
    for (ExerciseGrade grade : run.exercises()) {
      String id = grade.exercise();
      var choice = new Choice(version, grade, penalty(version, id), run.notes());
      best.merge(
          id, choice, (old, _) -> old.losesTo(grade.points(), choice.penalty) ? choice : old);
      // Another exercise may have used up the time, or made the grader refuse the whole version.
      boolean hasRun =
          run.problem().isEmpty() && grade.results().stream().anyMatch(test -> test.runs() > 0);
      if (hasRun && grade.points() < grade.pointsMax()) {
        failed.add(attempt(version, id));
      }
    }
  }

  private Attempt attempt(Version version, String id) {
    return new Attempt(id, history.reachable(id, version), penalty(version, id).days());
  }

  /// A version is only as late as the first one with the same code for this exercise, which may
  /// have failed only because of another exercise.
  private LatePenalty penalty(Version version, String id) {
    Function<Version, LatePenalty> own = one -> policy.apply(one.time().apply(id));
    return own.apply(
        Stream.concat(Stream.of(version), history.newestFirst().stream())
            .filter(Version::isDated)
            .sorted(Comparator.comparing(own, LATENESS))
            .filter(history.withCodeOf(id, version.files()))
            .findFirst()
            .orElse(version));
  }

  private Outcome outcome(WeekGrade latest) {
    List<ExerciseGrade> grades = best.values().stream().map(Choice::grade).toList();
    boolean hasPoints = grades.stream().anyMatch(one -> one.points() > 0);
    var notes = new LinkedHashSet<>(latest.notes());
    if (hasPoints && !latest.problem().isEmpty()) {
      notes.add("The latest version could not be graded: " + latest.problem());
    }
    var penalties = new LinkedHashMap<String, LatePenalty>();
    var files = new LinkedHashMap<ExerciseGrade, Map<String, String>>();
    best.forEach((id, choice) -> {
      files.put(choice.grade, choice.version.files());
      notes.addAll(choice.notes);
      // A late attempt that failed does not make a student with punctual points late.
      if (hasPoints ? choice.grade.points() > 0 : !choice.version.files().isEmpty()) {
        penalties.put(id, shown(choice.penalty));
      }
    });
    if (notes.stream().anyMatch(BrokenFile::isNote)) {
      notes.addAll(testedElsewhere());
    }
    notes.addAll(changedDeclarations.values());
    String problem = hasPoints ? "" : latest.problem();
    var late = new Penalties(penalties, List.copyOf(changedDeclarations.values()));
    boolean isFull = latest.weight() == 0 || best.values().stream().allMatch(Choice::isFull);
    return new Outcome(
        new WeekGrade(latest.week(), latest.weight(), grades, problem, List.copyOf(notes), late),
        files,
        isFull ? List.of() : List.copyOf(uncounted));
  }

  /// Names the version in which an exercise earned its points, unless its penalty does. That names
  /// the first version with the same code, which may not compile.
  private List<String> testedElsewhere() {
    var ids = new LinkedHashMap<String, List<String>>();
    best.forEach((id, choice) -> {
      String where = history.where(choice.version.files());
      if (choice.grade.points() > 0
          && !choice.penalty.basis().endsWith(where.replaceFirst("^ in ", ""))) {
        ids.computeIfAbsent(where, _ -> new ArrayList<>()).add(id);
      }
    });
    return ids.entrySet().stream()
        .map(one ->
            "The points of " + String.join(", ", one.getValue()) + " were earned" + one.getKey())
        .toList();
  }

  /// The time of a punctual version is of interest only if there are others.
  private LatePenalty shown(LatePenalty penalty) {
    return penalty.days() > 0 || history.newestFirst().size() > 1
        ? penalty
        : new LatePenalty(penalty.time(), 0, 1, "", penalty.doubt(), penalty.leastShare());
  }
}
