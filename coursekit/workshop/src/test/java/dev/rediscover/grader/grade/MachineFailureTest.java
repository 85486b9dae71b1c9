package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Grades while the machine fails. The toy's test of 1.0 reads the current fault from a resource,
/// which the sandbox shows but the records' fingerprints omit.
@EnabledOnOs(OS.LINUX)
@Timeout(1800)
class MachineFailureTest {
  @TempDir static Path root;
  private static ToyCourse toy;
  private static Path fault;

  @BeforeAll
  @Timeout(1800)
  static void layOut() throws IOException {
    toy = new ToyCourse(root.resolve("course"));
    fault = toy.course().taught().getFirst().home().resolve("src/test/resources/fault");
    String test =
        """
        package dev.rediscover.toy;
        import dev.rediscover.lessons.Exercise;
        import java.net.*;
        class CounterTest {
          @org.junit.jupiter.api.Test
          @Exercise("1.0")
          void reset() throws Exception {
            String fault = new String(getClass().getResourceAsStream("/fault").readAllBytes());
            if (fault.equals("killed")) Runtime.getRuntime().halt(137);
            if (fault.equals("busy")) throw new dev.rediscover.lessons.NotJudged(fault);
            if (fault.equals("slow")) throw new java.util.concurrent.TimeoutException(fault);
            if (fault.equals("in use")) {
              var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
              new ServerSocket(taken.getLocalPort(), 1, taken.getInetAddress());
            }
            new Counter().reset();
          }
        }
        """;
    toy.write(ToyCourse.TESTS, test);
    TemporaryFiles.delete(toy.course().taught().getFirst().testClasses());
    toy.build();
  }

  private static GradingFolder.Result grade(String reset, String report) throws IOException {
    var folder = new GradingFolder(root, root.resolve(report));
    folder.write("grading.yaml", GradingFolder.SHORT_LIMITS);
    folder.submit("ann/Counter.java", toy.read(ToyCourse.COUNTER).replace("count = 0;", reset));
    return folder.grade("week01");
  }

  @Test
  void faultOfTheMachine_isRetriedAndNeverRecorded() throws IOException {
    Texts.write(fault, "");
    String ownBug = "throw new IllegalStateException(\"Address already in use\");";
    assertThat(grade(ownBug, "report").grades().getFirst().exercises())
        .extracting(ExerciseGrade::state)
        .containsExactly(State.CRASHED);

    for (String each : List.of("killed", "in use", "busy")) {
      Texts.write(fault, each);
      GradingFolder.Result result = grade("count = 0;", "report");
      assertThat(result.grades().getFirst().failure().orElse("")).contains(each);
      assertThat(result.progress()).containsOnlyOnce("ann: grading again");
      assertThat(root.resolve("report/gradebook-canvas.csv")).content().doesNotContain("ann");
    }

    Texts.write(fault, "");
    assertThat(grade("count = 0;", "report").grades().getFirst().points()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"in use", "slow"})
  void faultDuringTheReferenceRun_excludesNoTest(String each) throws IOException {
    Texts.write(fault, each);
    assertThat(grade("", "first").grades().getFirst().failure().orElse("")).contains(each);
    assertThat(root.resolve("first/records/week01/.tests.json")).doesNotExist();
  }

  @Test
  void fileThatCannotBeOpened_isNotADamagedZip() {
    var gone = new Submission("ann", root.resolve("ann.zip"));
    assertThatThrownBy(() -> gone.sources(toy.course().taught().getFirst()))
        .isInstanceOf(GraderFailure.class);
  }
}
