package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.ReservedPorts;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What ran on a solved clone of 1.3.0 still runs after the update, although exercises 4.8, 4.9 and
/// 6.7 have replaced code that was given.
@Timeout(1800)
class ReleasedProgramsTest {
  private static final String NOTICE = ": the reference runs the methods that you have not written";

  @Test
  void labsAndServerRunOnTheLearnersWeeks(@TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.release("1.3.0"));
    TestShell learner = clone.learner();

    clone.update();

    assertThat(learner.succeed("./course lab replication run 5"))
        .contains("Reference: 4.8 4.9 (not started)");
    assertThat(learner.succeed("./course lab cluster 5")).contains("Reference: 6.7 (not started)");
    assertThat(startCluster(learner, folder.resolve("data")))
        .contains("4.8" + NOTICE, "4.9" + NOTICE, "6.7" + NOTICE, "A new cluster is ready.");
    // The learner's own classes still have their placeholders.
    assertThat(learner.run("./course test 6.7").status()).isNotZero();
  }

  /// The output up to the moment when every node serves and every replica is online.
  private static String startCluster(TestShell learner, Path data) throws Exception {
    int port =
        ReservedPorts.next(
            IntStream.range(0, 6).flatMap(i -> IntStream.of(i, i + 10_000)).skip(1).toArray());
    Process cluster =
        learner.start(
            "REDISCOVER_BUILD=-Dlayers=mine REDISCOVER_AOT=off exec ./serve --cluster 3"
                + (" --port " + port + " --admin-port " + ReservedPorts.next())
                + (" --dir '" + data + "'"));
    var output = new StringBuilder();
    try (BufferedReader lines = cluster.inputReader()) {
      for (String line = ""; line != null && !output.toString().contains(" is ready."); ) {
        line = lines.readLine();
        output.append(line).append('\n');
      }
    } finally {
      cluster.destroy();
      cluster.waitFor();
    }
    return output.toString();
  }
}
