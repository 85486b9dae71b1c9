package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Puts a week's two tracks into one gradebook: each student's better track counts.
///
/// @param guided the grades on the guided track, one per submission
/// @param project the grades on the project track, in the same order
@NullMarked
record EitherTrack(List<WeekGrade> guided, List<WeekGrade> project) {
  /// The weight that gives the stages the guided track's maximum, since an assignment has only one.
  double projectWeight() {
    double wanted = guided.getFirst().weight() * pointsMax(guided);
    return wanted > 0 && pointsMax(project) > 0 ? wanted / pointsMax(project) : 1;
  }

  private static double pointsMax(List<WeekGrade> grades) {
    return grades.stream().mapToDouble(WeekGrade::pointsMax).max().orElse(0);
  }

  /// The grade that counts for each submission.
  List<WeekGrade> choose(
      List<Submission> submissions, List<CourseModule> modules, OtherTrack tracks) {
    if (guided.stream().allMatch(WeekGrade::isUngraded)) {
      // The maximum to which the stages are scaled is unknown.
      return guided;
    }
    double weight = projectWeight();
    var chosen = new ArrayList<WeekGrade>();
    for (int i = 0; i < submissions.size(); i++) {
      WeekGrade exercises = guided.get(i);
      WeekGrade stages = project.get(i);
      // The points may come from an earlier commit than the submitted files.
      boolean hasExercises =
          exercises.points() > 0 || tracks.hasWork(submissions.get(i), modules.getFirst());
      boolean hasStages =
          stages.points() > 0 || tracks.hasWork(submissions.get(i), modules.getLast());
      if (hasStages && (!hasExercises || rank(stages) > rank(exercises))) {
        String note = "Graded on the project track.";
        chosen.add(with(stages, weight, hasExercises ? note + other("guided", exercises) : note));
      } else if (hasStages) {
        String note = "Graded on the guided track." + other("project", stages);
        chosen.add(with(exercises, exercises.weight(), note));
      } else {
        chosen.add(exercises);
      }
    }
    return chosen;
  }

  /// A track that the grader failed on ranks just below full marks. The student then gets a blank
  /// instead of a grade that may be too low.
  private static double rank(WeekGrade grade) {
    return grade.isUngraded() ? 1 - 1e-6 : share(grade);
  }

  private static double share(WeekGrade grade) {
    return grade.pointsMax() == 0 ? 0 : grade.points() / grade.pointsMax();
  }

  private static String other(String track, WeekGrade grade) {
    return grade.isUngraded()
        ? " The " + track + " track could not be graded."
        : String.format(
            Locale.ROOT,
            " The %s track would earn %s%%.",
            track,
            Grades.number(100 * share(grade)));
  }

  private static WeekGrade with(WeekGrade grade, double weight, String note) {
    var notes = new ArrayList<>(List.of(note));
    notes.addAll(grade.notes());
    return new WeekGrade(
        grade.week(), weight, grade.exercises(), grade.problem(), List.copyOf(notes), grade.late());
  }
}
