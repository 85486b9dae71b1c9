package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.lessons.Syllabus;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.dating.SubmissionDates;
import dev.rediscover.workshop.roster.Lateness;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.LatePenalty;
import dev.rediscover.workshop.score.Penalties;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Applies the late policy to one module. The core path is dated as a whole, and each optional
/// exercise by itself.
@NullMarked
final class LateGrading {
  private final CourseModule module;
  private final StarterTree tree;
  private final Lateness lateness;
  private final Syllabus syllabus;

  LateGrading(CourseModule module, StarterTree tree, Lateness lateness) {
    this.module = module;
    this.tree = tree;
    this.lateness = lateness;
    syllabus = new Syllabus(module.home(), PointLists.forGrading(module.root()));
  }

  /// Returns the grade with its penalties, or throws a `GraderFailure` if git cannot run.
  WeekGrade apply(WeekGrade grade, Submission submission, Sources sources) {
    if (sources.files().isEmpty() || grade.isUngraded()) {
      return grade;
    }
    var notes = new ArrayList<>(grade.notes());
    lateness.note(submission, module).ifPresent(notes::add);
    Penalties late = penalties(submission, dates(module, tree, sources), grade.exercises());
    return new WeekGrade(
        grade.week(), grade.weight(), grade.exercises(), grade.problem(), List.copyOf(notes), late);
  }

  private Penalties penalties(
      Submission submission, SubmissionDates dates, List<ExerciseGrade> exercises) {
    Set<String> coreIds =
        exercises.stream()
            .filter(one -> one.pointsMax() > 0)
            .map(ExerciseGrade::exercise)
            .filter(id -> module.firstWeek() == 0 || !syllabus.isOptional(id))
            .collect(Collectors.toSet());
    LatePenalty core = lateness.of(submission, module, dates.of(coreIds));
    var optional = new LinkedHashMap<String, LatePenalty>();
    var doubts = new LinkedHashSet<String>();
    for (ExerciseGrade exercise : exercises) {
      String id = exercise.exercise();
      if (exercise.points() > 0) {
        LatePenalty own =
            coreIds.contains(id) ? core : lateness.of(submission, module, dates.of(Set.of(id)));
        if (own.days() > core.days()) {
          optional.put(id, own);
        }
        doubts.add(own.doubt());
      }
    }
    doubts.remove("");
    return new Penalties(core, optional, List.copyOf(doubts));
  }

  /// Dates the same files that are compiled.
  static SubmissionDates dates(CourseModule module, StarterTree tree, Sources sources) {
    if (!module.isProject()) {
      var retired = new RetiredGrading(module, sources.files());
      return new SubmissionDates(
          sources.origin(), retired.submitted(), retired.addTo(tree).starterTexts());
    }
    var files = new TreeMap<>(sources.files());
    files.keySet().removeAll(SharedRaft.givenSources(module.root()).keySet());
    var starter = new TreeMap<String, String>();
    ModuleSources.of(module.home())
        .files()
        .forEach((path, file) -> starter.put(path, Texts.read(file)));
    return new SubmissionDates(sources.origin(), files, starter);
  }
}
