package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.judge.Limits;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The grader on a toy course, with limits that suit tests.
final class ToyGrader {
  /// Long enough for the first test of a process on a machine that has much else to do.
  private static final Limits LIMITS = new Limits(10, 120, 256, 200, 4, 16, 2);

  private final Course course;
  private final Path submissions;
  private final Path report;
  private Settings settings = settings();
  private String said = "";

  ToyGrader(Course course, Path submissions, Path report) {
    this.course = course;
    this.submissions = submissions;
    this.report = report;
  }

  static Settings settings() {
    return new Settings(
        Map.of(),
        Map.of(),
        0,
        Optional.empty(),
        Map.of(),
        0,
        0,
        "cs",
        "toy",
        LIMITS,
        ZoneOffset.UTC,
        Settings.DateOrder.UNKNOWN);
  }

  /// After a hang, a new JVM gets a third of the limit, which must still cover its warm-up.
  void useDefaultLimits() {
    settings = Settings.USUAL;
  }

  List<Grades> grade() throws IOException {
    return grade("week01");
  }

  List<Grades> grade(String week) throws IOException {
    var out = new ByteArrayOutputStream();
    List<CourseModule> modules = course.only(week).modules();
    var run =
        new Assignment(modules, 0, _ -> true, ClassRules.of(course))
            .run(course, settings, "", report);
    var print = new PrintStream(out, true, StandardCharsets.UTF_8);
    List<Grades> grades = run.grade(submissions, 2, print, false);
    run.write(grades);
    said = out.toString(StandardCharsets.UTF_8);
    return grades;
  }

  /// What the last run printed.
  String said() {
    return said;
  }
}
