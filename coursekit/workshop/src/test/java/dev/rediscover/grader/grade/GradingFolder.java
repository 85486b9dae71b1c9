package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// An instructor's folder with a toy course, a grading file, submissions and a report folder.
record GradingFolder(Path root) {
  Path course() {
    return root.resolve("course");
  }

  Path policy() {
    return root.resolve("grading.yaml");
  }

  Path submissions() {
    return root.resolve("submissions");
  }

  Path report() {
    return root.resolve("report");
  }

  /// Submits a class of the reference solution, with one text in it replaced.
  void submit(String student, String type, String from, String to) {
    String path = ToyCourse.COUNTER.replace("Counter", type);
    Texts.write(
        submissions().resolve(path.replace("solutions/", student + "/")),
        Texts.read(course().resolve(path)).replace(from, to));
  }

  /// Grades week 1 for a cohort, which makes the grader keep a secret in the report folder.
  ///
  /// @param week `week01` for the module, or `1` for the week
  /// @return every grade and test result; each line starts with the name of its submission
  List<String> grade(String week) throws IOException {
    Course course = Course.at(course());
    var out = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    Settings settings = Settings.read(policy());
    var assignment =
        Assignment.of(
            course,
            settings,
            ClassRules.of(course).orThoseOf(report()),
            option -> option.equals("week") ? week : "");
    var run = assignment.run(course, settings, "autumn-27", report());
    var lines = new ArrayList<String>();
    for (Grades grades : run.grade(submissions(), 1, out, false)) {
      for (String line : describe(grades.weeks().getFirst())) {
        lines.add(grades.submission() + " " + line.replaceAll("\\R", "\\\\n"));
      }
    }
    return lines;
  }

  private static List<String> describe(WeekGrade week) {
    var lines = new ArrayList<>(List.of("problem: " + week.problem(), "notes: " + week.notes()));
    for (ExerciseGrade grade : week.exercises()) {
      String points = grade.points() + "/" + grade.pointsMax();
      lines.add(String.join(" ", grade.exercise(), grade.state().name(), points));
      for (TestResult test : grade.results()) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%s %s, runs: %s, unfinished: %s, message: %s",
                test.test(),
                test.verdict(),
                test.runs(),
                test.exercise(),
                test.message()));
      }
    }
    return lines;
  }
}
