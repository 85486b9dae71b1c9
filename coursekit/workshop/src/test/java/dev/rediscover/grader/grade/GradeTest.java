package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

// Processes start, and one of them hangs on purpose.
@Timeout(1800)
class GradeTest {
  private static final String COUNTER = "src/main/java/dev/rediscover/toy/Counter.java";

  @TempDir Path root;
  @TempDir Path submissions;
  @TempDir Path report;

  private ToyCourse toy;
  private ToyGrader grader;
  private String solution;

  @BeforeEach
  @Timeout(1800)
  void layOut() {
    toy = new ToyCourse(root);
    grader = new ToyGrader(toy.course(), submissions, report);
    solution = toy.read(ToyCourse.COUNTER);
  }

  private void submit(String path, String text) {
    Texts.write(submissions.resolve(path), text);
  }

  private void zip(String name, String path, String text) throws IOException {
    try (OutputStream file = Files.newOutputStream(submissions.resolve(name));
        var zip = new ZipOutputStream(file)) {
      zip.putNextEntry(new ZipEntry(path));
      zip.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Test
  void grade_honestSubmissions_getExactlyTheirPoints() throws IOException {
    submit("ann/" + COUNTER, solution);
    submit("ben/copy/week01-toy/" + COUNTER, Texts.read(root.resolve("week01-toy/" + COUNTER)));
    submit("cleo/week01-toy/" + COUNTER, solution.replace(">= MOST", "== MOST"));
    submit("dan/" + COUNTER, solution.replace("return count;", "return count"));
    String wait = "for (;;) java.util.concurrent.locks.LockSupport.park();";
    submit("eve/" + COUNTER, solution.replace("return count >= MOST;", wait));
    String throwing = "throw new IllegalArgumentException(\"negative: \" + Objects.toString(by));";
    // The tests' own watchdog ends an untimed wait, but only the grader's limit ends this one.
    String polling = wait.replace("park()", "parkNanos(1_000_000_000)");
    submit("eve2/" + COUNTER, solution.replace(throwing, polling));
    submit(
        "fay/" + COUNTER,
        solution.replace("return count >= MOST;", "throw new IllegalStateException();"));
    submit("gus/notes.txt", "nothing");
    zip("hal.zip", COUNTER, solution);
    zip("ida.zip", "my-solution/week01-toy/" + COUNTER, solution.replace("> MOST", "< MOST"));
    grader.useDefaultLimits();
    List<Grades> grades = grader.grade();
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
    assertThat(Texts.read(report.resolve("grades.csv")))
        .contains("it does not compile: Counter.java:47: ';' expected")
        .contains("no week01-toy/src/main/java in the submission");
    // A second run knows it all.
    assertThat(grader.grade()).isEqualTo(grades);
    assertThat(grader.said()).doesNotContain("running its tests");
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
    submit("ann/" + COUNTER, solution);
    Grades ann = grader.grade().getFirst();
    assertThat(ann.exercises()).extracting(ExerciseGrade::passed).containsExactly(0L, 3L, 1L);
    assertThat(ann.exercises())
        .extracting(ExerciseGrade::state)
        .containsExactly(State.OUR_FAULT, State.DONE, State.DONE);
    assertThat(ann.points()).isEqualTo(ann.pointsMax()).isEqualTo(2);
  }

  @Test
  void grade_whereTheReportsLieAmongTheSubmissions_doesNotTakeThemForOne() {
    Texts.write(submissions.resolve("grades/index.html"), "an earlier run's");
    grader = new ToyGrader(toy.course(), submissions, submissions.resolve("grades"));
    assertThatThrownBy(() -> grader.grade()).hasMessageContaining("no submission in");
  }

  @Test
  void record_thatEndsInTheMiddleOfALetter_isNone() throws IOException {
    Files.write(report.resolve("ann.json"), new byte[] {'{', '"', (byte) 0xC3});
    assertThat(new Records(report).judged("ann", "print")).isEmpty();
  }

  @Test
  void grade_withoutSubmissionsOrTests_saysSo() {
    assertThatThrownBy(() -> grader.grade()).hasMessageStartingWith("no submission in ");
    submit("ann/" + COUNTER, solution);
    assertThatThrownBy(() -> grader.grade("week02"))
        .hasMessage("week02-later has no tests to grade by");
    var lost = new ToyGrader(toy.course(), submissions.resolve("x"), report);
    assertThatThrownBy(() -> lost.grade()).hasMessageStartingWith("no folder ");
  }
}
