package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades the second week of a module that has two.
class WeekGradingTest {
  private static GradingFolder folder;

  private static List<Grades> grades;
  private static String console;

  @BeforeAll
  @Timeout(1800)
  static void gradeWeekTwo(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    var toy = new ToyCourse(folder.course());
    Files.delete(toy.root().resolve("week02-later/pom.xml"));
    toy.change(ToyCourse.COUNTER, " 1.1", " 2.1")
        .change(ToyCourse.COUNTER, " 1.2", " 2.2")
        .change(ToyCourse.TESTS, "\"1.1", "\"2.1")
        .change(ToyCourse.TESTS, "\"1.2", "\"2.2")
        .change(ToyCourse.TESTS, "isEqualTo(a + b)", "isEqualTo(-1)")
        .build();
    toy.write("week01-toy/week2/2.2-full.md", "Time: about 5 minutes (optional)\n");
    for (String student : List.of("ann", "ben")) {
      folder.submit(
          "Week 2_" + student + "_attempt_2020-02-09-10-00-00_Counter.java",
          toy.read(ToyCourse.COUNTER));
    }
    folder.submit("cleo/exercises/project/src/main/java/Main.java", "class Main {}");
    folder.write("grading.yaml", "due: 2020-02-01T23:59:00Z\nlimits: {test-seconds: 120}");
    String extensions = "name,week,extension\nann,1,2999-01-01\nann,2,1 day\nben,2,2999-01-01\n";
    folder.write("extensions.csv", extensions);
    GradingFolder.Result result = folder.grade("2");
    grades = result.grades();
    console = result.progress();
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
    assertThat(folder.readReport("index.html"))
        .containsSubsequence("fail on the reference", test, "the sum");
  }

  @Test
  void projectSubmission_isNamed() {
    String text = "This is a project-track submission";
    assertThat(console).contains("cleo: " + text, "--track either");
    for (String page : List.of("index.html", "learners/cleo/index.html")) {
      assertThat(folder.readReport(page)).contains(text).doesNotContain("src/main/java in");
    }
  }
}
