package dev.rediscover.workshop.variant;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Options;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.workshop.starter.WriteStarters;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/// The instructor's command that makes a copy of the course their class's own: `mvn -q compile -Pcohort -pl
/// coursekit/workshop -Dcohort=autumn-27`.
///
/// It writes the cohort's word into the root pom, from which tests draw their numbers, and other predictions
/// into the lessons, solutions and tests.
public final class ClassCopy {
  private static final String NOBODY = "<cohort></cohort>";

  private ClassCopy() {}

  /// Changes the course under the system property `course.root`.
  public static void main(String[] args) {
    Path root = Path.of(Options.text("course.root", "."));
    try {
      Course course = Course.at(root);
      List<Problem> problems = write(course, Options.needed("cohort"), System.out::println);
      if (!problems.isEmpty()) {
        Refusal.end(root, String.join("\n", problems.stream().map(Problem::toString).toList()));
      }
    } catch (IllegalArgumentException e) {
      Refusal.end(root, e.getMessage());
    }
  }

  /// Changes a course.
  ///
  /// @param told is told what was done
  /// @return what the starter generator had against it
  /// @throws IllegalArgumentException if the word is none, or the copy has one already
  public static List<Problem> write(Course course, String cohort, Consumer<String> told) {
    if (!cohort.matches("[\\w.-]+")) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "-Dcohort=%s: take letters, digits, dots and hyphens, such as autumn-27",
              cohort));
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
    List<Problem> problems = WriteStarters.write(course, false, _ -> {});
    if (problems.isEmpty()) {
      told.accept("This copy now belongs to cohort " + cohort + ". Commit it, and grade with it.");
    }
    return problems;
  }
}
