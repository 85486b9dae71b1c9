package dev.rediscover.tools.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.compile.SourceSet;
import dev.rediscover.tools.workspace.ToyHandout;
import dev.rediscover.tools.workspace.ToyRepository;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A week that stands on the toy's, and is right itself.
@Timeout(300) // seconds: each search starts half a dozen JVMs, on a machine that may be busy
class BlameTest {
  private static final String REPORT =
      """
      package toy;

      final class Report {
        static String of(Counter counter) {
          return String.join(" ", counter.words());
        }
      }
      """;

  private static final String TEST =
      """
      package toy;

      import org.junit.jupiter.api.Test;

      class ReportTest {
        @Test
        void report_ofNothing_isEmpty() {
          check("", Report.of(new Counter()));
        }

        @Test
        void report_ofTwoWords_isInOrder() {
          var counter = new Counter();
          counter.add("melon");
          counter.add("grape");
          check("grape melon", Report.of(counter));
        }

        private static void check(String expected, String got) {
          if (!got.equals(expected)) {
            throw new AssertionError(got);
          }
        }
      }
      """;

  private static final String UNSORTED =
      ToyRepository.SOLVED
          .replace("new TreeMap<>(counts)", "counts")
          .replace("counts.keySet()", "counts.keySet()).reversed(");

  /// No test of the toy hangs, and a busy machine may take long for one.
  private static final Map<String, String> PROPERTIES =
      Map.of(
          "test.jvm", "-XX:TieredStopAtLevel=1", "junit.jupiter.execution.timeout.default", "120s");

  @TempDir private Path folder;
  private Workspace workspace;
  private final List<String> said = new ArrayList<>();

  /// Compiles both weeks as the build does, then searches.
  private String blame(String counter, String report) throws IOException {
    return blame(counter, report, "week02-toy");
  }

  private String blame(String counter, String report, String module) throws IOException {
    var toy = new ToyRepository(folder);
    FileBytes.write(toy.counter, counter);
    ToyHandout.of(toy);
    Path second = folder.resolve(module);
    FileBytes.write(second.resolve("README.md"), "# Week 2\n");
    FileBytes.write(second.resolve("src/main/java/toy/Report.java"), report);
    FileBytes.write(second.resolve("src/test/java/toy/ReportTest.java"), TEST);

    var below = new ArrayList<>(List.of(toy.module.resolve("target/classes")));
    below.addAll(ToyRepository.LIBRARIES);
    workspace = new Workspace(folder, second, below, PROPERTIES);
    assertThat(new ModuleCompiler(workspace).compile()).isEmpty();
    // Maven would have built a module that is not the learner's.
    assertThat(new SourceSet(folder, second, false).compile(below, "")).isEmpty();
    assertThat(new SourceSet(folder, second, true).compile(workspace.classPath(), "")).isEmpty();
    Blame.trace(workspace, "", said::add, () -> false);
    return String.join(" ", said);
  }

  @Test
  void blame_ofAFaultInAnEarlierWeek_namesTheMethodAndItsExercise() throws IOException {
    assertThat(blame(UNSORTED, REPORT))
        .contains("ReportTest#report_ofTwoWords_isInOrder")
        .contains(
            "The check passes with the reference's Counter.words (exercise 1.2, Counter.java:");
    assertThat(Blame.weeksToTestFirst(workspace)).isEmpty();
  }

  @Test
  void blame_ofTheServer_beginsWithTheTestsOfTheWeeks() throws IOException {
    assertThat(blame(UNSORTED, REPORT, "server")).contains("Counter.words (exercise 1.2, ");
    assertThat(Blame.weeksToTestFirst(workspace)).containsExactly(folder.resolve("week01-toy"));
    assertThat(Blame.weeksToTestFirst(workspace.with("test", "ReportTest"))).isEmpty();
  }

  @Test
  void blame_ofAPlaceholder_accusesNoCode() throws IOException {
    assertThat(blame(ToyRepository.HALF_SOLVED, REPORT))
        .endsWith("code that you have not written yet: 1.2.");
  }

  @Test
  void blame_ofAFaultInAWeekWithoutAReference_saysSoAndSearchesOn() throws IOException {
    assertThat(blame(ToyRepository.SOLVED, REPORT.replace("\" \"", "\",\"")))
        .contains("lacks the reference for week02-toy, so no method can be named.")
        .endsWith("Looking for another failing check ... There is none.");
  }
}
