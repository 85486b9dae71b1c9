package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.ZipBytes;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// Processes start, and one of them hangs on purpose.
@Timeout(1800)
class GradeTest {
  private static final String COUNTER = "src/main/java/dev/rediscover/toy/Counter.java";

  private GradingFolder folder;
  private ToyCourse toy;
  private String solution;

  @BeforeEach
  @Timeout(1800)
  void layOut(@TempDir Path root) {
    folder = new GradingFolder(root);
    toy = new ToyCourse(folder.course());
    solution = toy.read(ToyCourse.COUNTER);
  }

  private void zip(String name, String path, String text) {
    Map<String, byte[]> entries = Map.of(path, text.getBytes(StandardCharsets.UTF_8));
    FileBytes.write(folder.submissions().resolve(name), ZipBytes.of(entries, Deflater.BEST_SPEED));
  }

  @Test
  void grade_honestSubmissions_getExactlyTheirPoints() throws IOException {
    folder.submit("ann/" + COUNTER, solution);
    folder.submit("ben/copy/week01-toy/" + COUNTER, toy.read("week01-toy/" + COUNTER));
    folder.submit("cleo/week01-toy/" + COUNTER, solution.replace(">= MOST", "== MOST"));
    folder.submit("dan/" + COUNTER, solution.replace("return count;", "return count"));
    String wait = "for (;;) java.util.concurrent.locks.LockSupport.park();";
    folder.submit("eve/" + COUNTER, solution.replace("return count >= MOST;", wait));
    String throwing = "throw new IllegalArgumentException(\"negative: \" + Objects.toString(by));";
    // The tests' own watchdog ends an untimed wait, but only the grader's limit ends this one.
    String polling = wait.replace("park()", "parkNanos(1_000_000_000)");
    folder.submit("eve2/" + COUNTER, solution.replace(throwing, polling));
    folder.submit(
        "fay/" + COUNTER,
        solution.replace("return count >= MOST;", "throw new IllegalStateException();"));
    folder.submit("gus/notes.txt", "nothing");
    zip("hal.zip", COUNTER, solution);
    zip("ida.zip", "my-solution/week01-toy/" + COUNTER, solution.replace("> MOST", "< MOST"));

    List<Grades> grades = folder.grade("week01").grades();
    assertThat(grades.stream().flatMap(GradeTest::lines))
        .containsExactly(
            "ann 1.0 done 1/1",
            "ann 1.1 done 3/3",
            "ann 1.2 done 2/2",
            "ben 1.0 not started 0/1",
            "ben 1.1 not started 0/3",
            "ben 1.2 not started 0/2",
            "cleo 1.0 done 1/1",
            "cleo 1.1 done 3/3",
            "cleo 1.2 wrong 1/2",
            "dan 1.0 does not compile 0/1",
            "dan 1.1 does not compile 0/3",
            "dan 1.2 does not compile 0/2",
            "eve 1.0 done 1/1",
            "eve 1.1 done 3/3",
            "eve 1.2 timed out 0/2",
            "eve2 1.0 done 1/1",
            "eve2 1.1 timed out 2/3",
            "eve2 1.2 done 2/2",
            "fay 1.0 done 1/1",
            "fay 1.1 done 3/3",
            "fay 1.2 crashed 0/2",
            "gus 1.0 not started 0/1",
            "gus 1.1 not started 0/3",
            "gus 1.2 not started 0/2",
            "hal 1.0 done 1/1",
            "hal 1.1 done 3/3",
            "hal 1.2 done 2/2",
            "ida 1.0 done 1/1",
            "ida 1.1 done 3/3",
            "ida 1.2 done 2/2");
    assertThat(grades)
        .extracting(Grades::points)
        .containsExactly(3.0, 0.0, 2.0, 0.0, 2.0, 2.0, 2.0, 0.0, 3.0, 3.0);
    assertThat(grades.get(5).exercises().get(1).test())
        .isEqualTo("CounterTest#add_negative_isRefused");
    assertThat(folder.readReport("grades.csv"))
        .contains("it does not compile: Counter.java:47: ';' expected")
        .contains("no week01-toy/src/main/java in the submission");
    // A second run knows it all.
    GradingFolder.Result again = folder.grade("week01");
    assertThat(again.grades()).isEqualTo(grades);
    assertThat(again.progress()).doesNotContain("running its tests");
  }

  private static Stream<String> lines(Grades grades) {
    return grades.exercises().stream()
        .map(grade ->
            String.format(
                Locale.ROOT,
                "%s %s %s %d/%d",
                grades.submission(),
                grade.exercise(),
                grade.state().word(),
                grade.passed(),
                grade.results().size()));
  }

  @Test
  void grade_testsThatFailOnOurSolution_countForNobody() throws IOException {
    // One of two tests of 1.2, and the only one of 1.0.
    toy.change(ToyCourse.TESTS, "isEqualTo(count >= 100)", "isEqualTo(count > 100)")
        .change(ToyCourse.TESTS, "a reset\").isZero()", "a reset\").isEqualTo(5)")
        .build();
    folder.submit("ann/" + COUNTER, solution);
    folder.write("grading.yaml", GradingFolder.SHORT_LIMITS);
    Grades ann = folder.grade("week01").grades().getFirst();
    assertThat(ann.exercises()).extracting(ExerciseGrade::passed).containsExactly(0L, 3L, 1L);
    assertThat(ann.exercises())
        .extracting(ExerciseGrade::state)
        .containsExactly(State.OUR_FAULT, State.DONE, State.DONE);
    assertThat(ann.points()).isEqualTo(ann.pointsMax()).isEqualTo(2);
  }

  @Test
  void grade_whereTheReportsLieAmongTheSubmissions_doesNotTakeThemForOne() {
    var inside = new GradingFolder(folder.root(), folder.submissions().resolve("grades"));
    Texts.write(inside.report().resolve("index.html"), "an earlier run's");
    ClassRules.of(toy.course()).keepIn(inside.report());

    assertThatThrownBy(() -> inside.grade("week01")).hasMessageContaining("no submission in");
  }

  @Test
  void record_thatEndsInTheMiddleOfALetter_isNone() {
    FileBytes.write(folder.report().resolve("ann.json"), new byte[] {'{', '"', (byte) 0xC3});
    assertThat(new Records(folder.report()).judged("ann", "print")).isEmpty();
  }

  @Test
  void grade_withoutSubmissionsOrTests_saysSo() throws IOException {
    assertThatThrownBy(() -> folder.grade("week01")).hasMessageStartingWith("no folder ");
    Files.createDirectory(folder.submissions());
    assertThatThrownBy(() -> folder.grade("week01")).hasMessageStartingWith("no submission in ");
    folder.submit("ann/" + COUNTER, solution);
    assertThatThrownBy(() -> folder.grade("week02"))
        .hasMessage("week02-later has no tests to grade by");
  }
}
