package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A graded test waits through `Poll` or `WaitLimit`, or blocks without a limit of its own. A spin
/// or a wall-clock limit would make its result depend on the machine's load.
class GradedWaitsTest {
  private static final Pattern RAW_WAIT =
      Pattern.compile(
          "Thread\\.(yield|onSpinWait|sleep)\\(|parkNanos\\(|System\\.nanoTime\\(|assertTimeout"
              + "|(or|completeOn)Timeout\\(|setSoTimeout\\((?!millis\\))|new ModelCheckingOptions"
              + "|\\.patience\\((?!\\))"
              + "|WaitLimit\\.(seconds|endNanos)|\\.(join|waitFor)\\((\\d|Duration|[A-Z_]+\\))"
              + "|\\.(await|get|poll|tryAcquire|tryLock|waitFor)\\([^;]*\\b[A-Z]*SECONDS\\)");

  /// Programs that a learner starts by hand.
  private static final Pattern UNGRADED =
      Pattern.compile("\\w+(Lab|Show|Bench)|LabTrace|DynamoServer");

  @Test
  void testsOfTheWeeksAndDrills_haveNoRawWaits() {
    assertThat(filesWithRawWaits("week", "exercises/src/"))
        .containsExactlyInAnyOrder(
            // Samples a thread's state and CPU time, without a deadline.
            "BlockingGuard",
            // Turns off Lincheck's limit.
            "ModelChecking",
            // Spins a bounded number of times.
            "StartingLine");
  }

  @Test
  void stages_useTheWallClockOnlyWhereItCannotFailACorrectServer() {
    assertThat(filesWithRawWaits("exercises/project/"))
        .containsExactlyInAnyOrder(
            // Require a minimum duration, or use up CPU time.
            "BlockingPopStageTest",
            "WaitStageTest",
            "EventLoopStageTest",
            // Record times, or pause between attempts.
            "LeaderObserver",
            "NodeProgress",
            "RaftWorkload",
            "StageRun",
            "StageServer",
            // Collect the last output of a process.
            "PipedProcess",
            "ProcessTree");
  }

  private static List<String> filesWithRawWaits(String... prefixes) {
    Path root = Repository.root();
    return Texts.find(
            root,
            folder -> {
              String path = root.relativize(folder).toString().replace('\\', '/') + "/";
              return folder.equals(root)
                  || (Stream.of(prefixes).anyMatch(it -> path.startsWith(it) || it.startsWith(path))
                      && !path.matches(".*/(target|src/(?!test/)\\w+)/"));
            },
            ".java")
        .stream()
        .filter(file -> root.relativize(file).getNameCount() > 2)
        .filter(file -> RAW_WAIT.matcher(Texts.read(file)).find())
        .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
        .filter(UNGRADED.asMatchPredicate().negate())
        .toList();
  }
}
