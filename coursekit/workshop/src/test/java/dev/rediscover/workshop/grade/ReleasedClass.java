package dev.rediscover.workshop.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Grades;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A class that began with an earlier release, and is graded with this repository.
final class ReleasedClass {
  static final Course COURSE = Course.at(Repository.root());

  private ReleasedClass() {}

  /// A copy of the files that decide a class's rules, with this content of its [ClassPoints#FILE].
  static Course withChoice(String text, Path folder) throws IOException {
    Path root = Files.createTempDirectory(folder, "course");
    var parts = new ArrayList<Path>();
    for (String name :
        List.of("points", "released-points.txt", "retired", "retired-exercises.txt")) {
      parts.add(COURSE.root().resolve("coursekit").resolve(name));
    }
    for (CourseModule module : COURSE.taught()) {
      parts.addAll(List.of(module.home().resolve("pom.xml"), module.tests()));
      parts.addAll(module.pages().values());
    }
    parts.stream()
        .flatMap(part -> Texts.walk(part).stream())
        .forEach(file ->
            FileBytes.write(root.resolve(COURSE.root().relativize(file)), FileBytes.read(file)));
    Texts.write(root.resolve(ClassPoints.FILE), text);
    return Course.at(root);
  }

  /// Grades the release's solutions with the real grader. Calls with the same folder share the
  /// grader's run of the reference solution where it applies to both.
  static void assertFullMarks(Release release, CourseModule module, Path folder) throws Exception {
    Path submissions = Files.createTempDirectory(folder, "submissions");
    ReleasedWork.write(release, module.name(), submissions.resolve(release.version()));
    ClassRules rules = ClassRules.of(withChoice("release " + release.version(), folder));
    var assignment = new Assignment(List.of(module), 0, rules.points()::includes, rules);
    Settings settings =
        Settings.read(Files.writeString(folder.resolve("grading.yaml"), "limits: {runs: 1}"));
    var quiet = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);

    Grades grades =
        assignment
            .run(COURSE, settings, "", folder.resolve("report"))
            .grade(submissions, 1, quiet, false)
            .getFirst();

    assertThat(grades.failure()).as(release.version()).isEmpty();
    assertThat(grades.exercises())
        .as(
            "%s of release %s: %s",
            module.key(), release.version(), grades.weeks().getFirst().problem())
        .filteredOn(exercise -> exercise.state() != State.DONE)
        .map(exercise -> exercise.exercise() + " " + exercise.test() + ": " + exercise.message())
        .isEmpty();
    assertThat(grades.points()).isPositive().isEqualTo(grades.pointsMax());
  }
}
