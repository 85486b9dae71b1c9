package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades the second week of a module that has two.
class WeekGradingTest {
  @TempDir static Path folder;

  private static List<Grades> grades;
  private static String console;

  private static Path write(String name, String text) {
    Texts.write(folder.resolve(name), text);
    return folder.resolve(name);
  }

  @BeforeAll
  @Timeout(1800)
  static void gradeWeekTwo() throws IOException {
    var toy = new ToyCourse(folder.resolve("course"));
    Files.delete(toy.root().resolve("week02-later/pom.xml"));
    toy.change(ToyCourse.COUNTER, " 1.1", " 2.1")
        .change(ToyCourse.COUNTER, " 1.2", " 2.2")
        .change(ToyCourse.TESTS, "\"1.1", "\"2.1")
        .change(ToyCourse.TESTS, "\"1.2", "\"2.2")
        .change(ToyCourse.TESTS, "isEqualTo(a + b)", "isEqualTo(-1)")
        .build();
    toy.write("week01-toy/week2/2.2-full.md", "Time: about 5 minutes (optional)\n");
    for (String student : List.of("ann", "ben")) {
      write(
          "in/Week 2_" + student + "_attempt_2020-02-09-10-00-00_Counter.java",
          toy.read(ToyCourse.COUNTER));
    }
    write("in/cleo/exercises/project/src/main/java/Main.java", "class Main {}");
    Settings settings =
        Settings.read(
            write("grading.yaml", "due: 2020-02-01T23:59:00Z\nlimits: {test-seconds: 120}"));
    var assignment =
        Assignment.of(
            toy.course(),
            settings,
            ClassRules.of(toy.course()),
            name -> Map.of("week", "2").getOrDefault(name, ""));
    var run = assignment.run(toy.course(), settings, "", folder.resolve("out"));
    String extensions = "name,week,extension\nann,1,2999-01-01\nann,2,1 day\nben,2,2999-01-01\n";
    run.setClassLists(Optional.empty(), Optional.of(write("extensions.csv", extensions)));
    var output = new ByteArrayOutputStream();
    var out = new PrintStream(output, true, UTF_8);
    grades = run.grade(folder.resolve("in"), 2, out, false);
    run.write(grades);
    console = output.toString(UTF_8);
  }

  @Test
  void onlyTheWeeksCorePathCounts() {
    assertThat(grades.getFirst().exercises())
        .extracting(ExerciseGrade::exercise)
        .containsExactly("2.1");
    assertThat(grades).extracting(Grades::points).containsExactly(1.0, 1.0, 0.0);
  }

  @Test
  void extension_appliesOnlyToItsWeek() {
    assertThat(grades.get(0).weeks().getFirst().notes())
        .containsExactly("The deadline was extended to 2020-02-02 23:59.");
    assertThat(grades.get(0).weeks().getFirst().daysLate()).isPositive();
    assertThat(grades.get(1).weeks().getFirst().daysLate()).isZero();
  }

  @Test
  void testThatFailsOnTheReference_isListed() {
    String test = "2.1, CounterTest#add_twice_isTheSum: ";
    assertThat(console).contains("fails on the reference: " + test);
    assertThat(folder.resolve("out/index.html"))
        .content(UTF_8)
        .containsSubsequence("fail on the reference", test, "the sum");
  }

  @Test
  void projectSubmission_isNamed() {
    String text = "This is a project-track submission";
    assertThat(console).contains("cleo: " + text, "--track either");
    for (String page : List.of("out/index.html", "out/learners/cleo/index.html")) {
      assertThat(folder.resolve(page))
          .content(UTF_8)
          .contains(text)
          .doesNotContain("src/main/java in");
    }
  }
}
