package dev.rediscover.workshop.variant;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.workshop.starter.WriteStarters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Makes a copy of the course a class's own, for `./course handout --cohort`.
///
/// It writes the cohort's word into the root pom, from which tests draw their numbers, and other predictions
/// into the lessons, solutions and tests.
public final class ClassCopy {
  private static final String NOBODY = "<cohort></cohort>";

  private ClassCopy() {}

  /// Changes a course.
  ///
  /// @return what the starter generator had against it
  /// @throws IllegalArgumentException if the word is none, or the copy has one already
  public static List<Problem> write(Course course, String cohort) {
    if (!cohort.matches("[\\w.-]+")) {
      throw Refusal.of(
          "--cohort %s: take letters, digits, dots and hyphens, such as autumn-27", cohort);
    }
    Path pom = course.root().resolve("pom.xml");
    String settings = Texts.read(pom);
    if (!settings.contains(NOBODY)) {
      throw new IllegalArgumentException(
          "this copy already belongs to a cohort: begin with a fresh one");
    }
    Map<Path, String> questions =
        Questions.of(course, (id, count) -> Cohort.pick(cohort, id, count + 1) - 1);
    questions.forEach(Texts::write);
    Texts.write(pom, settings.replace(NOBODY, "<cohort>" + cohort + "</cohort>"));
    return WriteStarters.write(course, false, _ -> {});
  }
}
