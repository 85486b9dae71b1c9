package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.Syllabus;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.dating.GradedCode;
import dev.rediscover.workshop.grade.BestVersion.Choice;
import dev.rediscover.workshop.grade.Versions.Version;
import dev.rediscover.workshop.roster.Lateness;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.LatePenalty;
import dev.rediscover.workshop.score.Penalties;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Grades one module of a submission by its best versions: one for the core path as a whole, and
/// one for each optional exercise, so that finishing it late costs only its own points.
@NullMarked
final class VersionGrading {
  /// @param files the version that counted for the core path
  /// @param byExercise the version that counted for each exercise
  record Outcome(
      WeekGrade grade, Map<String, String> files, Map<String, Map<String, String>> byExercise) {
    Map<String, String> filesOf(ExerciseGrade exercise) {
      return byExercise.getOrDefault(exercise.exercise(), files);
    }
  }

  /// Runs each version once.
  ///
  /// @param grader grades some exercises of these sources, without a penalty
  private record Tests(
      Sources submitted,
      Set<String> all,
      BiFunction<Sources, Set<String>, WeekGrade> grader,
      Map<Map<String, String>, WeekGrade> known)
      implements BestVersion.Tester {
    WeekGrade grade(Version version) {
      return known.computeIfAbsent(version.files(), _ -> grader.apply(sources(version), all));
    }

    @Override
    public Map<String, Double> points(Version version) {
      return pointsOf(grade(version));
    }

    @Override
    public Map<String, Double> points(Version version, Set<String> exercises) {
      return known.containsKey(version.files()) || exercises.equals(all)
          ? points(version)
          : pointsOf(grader.apply(sources(version), exercises));
    }

    private Sources sources(Version version) {
      if (version.files().equals(submitted.files())) {
        return submitted;
      }
      var notes = new ArrayList<>(submitted.notes());
      if (!submitted.problem().isEmpty()) {
        notes.add("The latest version could not be graded: " + submitted.problem());
      }
      return new Sources(version.files(), submitted.handedIn(), submitted.origin(), "", notes);
    }

    private static Map<String, Double> pointsOf(WeekGrade grade) {
      return grade.exercises().stream()
          .collect(Collectors.toMap(ExerciseGrade::exercise, ExerciseGrade::points));
    }
  }

  private final CourseModule module;
  private final StarterTree tree;
  private final Lateness lateness;
  private final Map<String, Double> pointsMax;
  private final Set<String> core;

  /// @param pointsMax the points of each graded exercise
  VersionGrading(
      CourseModule module, StarterTree tree, Lateness lateness, Map<String, Double> pointsMax) {
    this.module = module;
    this.tree = tree;
    this.lateness = lateness;
    this.pointsMax = pointsMax;
    var syllabus = new Syllabus(module.home(), PointLists.forGrading(module.root()));
    core =
        pointsMax.entrySet().stream()
            .filter(one -> one.getValue() > 0)
            .map(Map.Entry::getKey)
            .filter(id -> module.firstWeek() == 0 || !syllabus.isOptional(id))
            .collect(Collectors.toSet());
  }

  /// Throws a `GraderFailure` if git or the tests cannot run.
  ///
  /// @param grader grades some exercises of one version, without a penalty
  Outcome grade(
      Submission submission, Sources sources, BiFunction<Sources, Set<String>, WeekGrade> grader) {
    var history = new Versions(module, tree, sources);
    List<Version> versions = history.all();
    var tests = new Tests(sources, pointsMax.keySet(), grader, new HashMap<>());
    var search =
        new BestVersion(versions, pointsMax, time -> lateness.of(submission, module, time), tests);
    Choice main = search.of(core).orElseGet(() -> search.latest(core));
    WeekGrade grade = tests.grade(main.version());

    var exercises = new ArrayList<ExerciseGrade>();
    var penalties = new LinkedHashMap<String, LatePenalty>();
    var files = new HashMap<String, Map<String, String>>();
    var doubts = new LinkedHashSet<String>();
    for (ExerciseGrade inMain : grade.exercises()) {
      String id = inMain.exercise();
      Choice own = core.contains(id) ? main : search.of(Set.of(id)).orElse(main);
      ExerciseGrade exercise = tests.grade(own.version()).exercises().get(exercises.size());
      exercises.add(exercise);
      files.put(id, own.version().files());
      if (exercise.points() > 0) {
        doubts.add(own.penalty().doubt());
        if (!own.version().equals(main.version())
            || own.penalty().days() != main.penalty().days()) {
          penalties.put(id, shown(own.penalty(), versions));
        }
      }
    }
    doubts.remove("");
    List<String> unmerged =
        history.unmerged().entrySet().stream()
            .filter(branch -> hasMissingWork(branch.getValue(), exercises, versions))
            .map(Map.Entry::getKey)
            .toList();
    var notes = new ArrayList<>(grade.notes());
    LatePenalty penalty = Penalties.NONE.core();
    if (!main.version().files().isEmpty()) {
      lateness.note(submission, module).ifPresent(notes::add);
      penalty = shown(main.penalty(), versions);
    }
    var late = new Penalties(penalty, penalties, List.copyOf(doubts), unmerged);
    return new Outcome(
        new WeekGrade(grade.week(), grade.weight(), exercises, grade.problem(), notes, late),
        main.version().files(),
        files);
  }

  /// The time of a punctual version is of interest only if there are others.
  private static LatePenalty shown(LatePenalty penalty, List<Version> versions) {
    return penalty.days() > 0 || versions.size() > 1
        ? penalty
        : new LatePenalty(penalty.time(), 0, 1, "", penalty.doubt());
  }

  /// Whether a branch has code for an unfinished exercise that no graded version has.
  private static boolean hasMissingWork(
      GradedCode branch, List<ExerciseGrade> exercises, List<Version> versions) {
    return exercises.stream()
        .filter(one -> one.points() < one.pointsMax() && branch.isStarted(one.exercise()))
        .map(one -> Set.of(one.exercise()))
        .anyMatch(id ->
            versions.stream()
                .noneMatch(one -> one.code().comparable(id).equals(branch.comparable(id))));
  }
}
