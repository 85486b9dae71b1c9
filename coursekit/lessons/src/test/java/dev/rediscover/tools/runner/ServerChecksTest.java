package dev.rediscover.tools.runner;

import static dev.rediscover.lessons.io.FileBytes.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.Progress;
import dev.rediscover.tools.workspace.ToyRepository;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a toy week whose checks on real servers would come first by exercise, step and name.
@Timeout(300)
class ServerChecksTest {
  private static final String TESTS =
      """
      package toy;
      import dev.rediscover.lessons.*;
      import org.junit.jupiter.api.Test;
      @LargeTest @Exercise("1.1")
      class GroupTest {
        @Test @Step(1) void first() { System.out.println("servers of step 1"); }
        @Test @Step(2) void second() { System.out.println("servers of step 2"); }
        @Test @Step(3) void third() { System.out.println("servers of step 3"); }
      }
      @LargeTest @Exercise("1.2")
      class ClusterTest {
        @Test void other() { System.out.println("servers of 1.2"); }
      }
      @Exercise("1.1")
      class SettingsTest {
        @Test @Step(2) void timeout() {
          Check.rule("the timeout is 500 ms").expect(500).got(Integer.getInteger("millis"));
        }
        @Test @Step(3) void retries() {}
      }
      @Exercise("1.2")
      class TableTest {
        @Test void lookUp() { System.out.println("quick check of 1.2"); }
      }
      """;

  @TempDir Path root;

  private String run(Map<String, String> options) {
    Path module = root.resolve("week01-toy");
    write(module.resolve("week1/1.1-store.md"), "# 1.1 A store\n");
    write(module.resolve("src/test/java/toy/GroupTest.java"), TESTS);
    return ToyRepository.test(root, "1.1,1.2", options);
  }

  @Test
  void quickChecksOfTheWholeRun_comeFirst() {
    assertThat(run(Map.of("millis", "500")))
        .containsSubsequence("quick check of 1.2", "step 1", "step 2", "step 3", "servers of 1.2");
  }

  @Test
  void quickFailure_isReportedAtOnce_andStopsTheServersFromItsStepOn() {
    String output = run(Map.of("millis", "500000", "rediscover.screen", "80x99"));
    assertThat(output)
        .containsSubsequence("the timeout is 500 ms", "servers of 1.2")
        .contains("2 checks were not run: fix the failure in 1.1.2 first.");
    assertThat(root.resolve("week01-toy/target/output.txt"))
        .content()
        .contains("servers of step 1")
        .doesNotContain("servers of step 2", "servers of step 3");
    assertThat(Progress.read(root.resolve("week01-toy")).results())
        .as("step 3 has neither passed nor failed")
        .containsKeys("1.1.1", "1.1.2")
        .doesNotContainKey("1.1.3");
  }

  @Test
  void runWithoutTheBoard_asInGrading_omitsNothing() {
    assertThat(run(Map.of("millis", "500000", "rediscover.board", "off")))
        .contains("servers of step 2", "servers of step 3");
  }
}
