package dev.rediscover.workshop.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A release records a class of the tools only if the course or the manual offers it.
@Timeout(120)
class OfferedToolsTest {
  @Test
  void lessonsAndPages_nameClasses_butOtherSourcesDoNot(@TempDir Path root) throws IOException {
    String tools = "import dev.rediscover.lessons.";
    Texts.write(root.resolve("week01-toy/src/test/java/ATest.java"), tools + "Check;");
    Texts.write(root.resolve("exercises/src/test/java/BTest.java"), tools + "chart.Chart.Line;");
    Texts.write(root.resolve("docs/labs.md"), "Run `dev.rediscover.simulator.Replay`.");
    Texts.write(root.resolve("coursekit/workshop/Grade.java"), tools + "worker.Job;");
    Texts.write(root.resolve("solutions/project/ProofTest.java"), tools + "cli.Course;");

    assertThat(OfferedTools.named(SourceTree.of(root)))
        .containsExactlyInAnyOrder("lessons/Check", "lessons/chart/Chart", "simulator/Replay");
  }

  @Test
  void namedClass_isRecordedWithItsNestedClassesAndTheTypesOfItsSignatures() {
    Set<String> current =
        Set.of(
            "lessons/A class",
            "lessons/A$In f()Llessons/b/B;",
            "lessons/b/B is simulator/C",
            "simulator/C class",
            "store/Dict class");

    assertThat(OfferedTools.recorded(current, Set.of("lessons/A"), Set.of())).isEqualTo(current);
    assertThat(OfferedTools.recorded(current, Set.of(), Set.of()))
        .containsExactly("store/Dict class");
  }

  @Test
  void internalClass_keepsItsReleasedLines_andGainsNone() {
    Set<String> released = Set.of("lessons/Old class", "lessons/Old f()V");
    Set<String> current =
        Set.of("lessons/Old class", "lessons/Old f()V", "lessons/Old g()V", "lessons/New class");

    assertThat(OfferedTools.recorded(current, Set.of(), released)).isEqualTo(released);
  }

  @Test
  void nextRelease_recordsWhatTheExercisesUse_butNotThePackagesOfTheCommands() throws IOException {
    assertThat(ReleaseLists.api(SourceTree.of(Repository.root()), Set.of()))
        .contains("lessons/Check class", "simulator/Simulation class", "raft/RaftLog class")
        .noneMatch(line -> line.matches("lessons/(blame|cli|compile|mock|update|watch)/.*"));
  }
}
