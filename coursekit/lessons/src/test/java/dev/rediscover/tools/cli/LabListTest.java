package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabListTest {
  @TempDir Path root;

  private void addLab(String module, String name) {
    FileBytes.write(
        root.resolve(module + "/src/test/java/" + name + ".java"),
        "class Lab {\n  void main() {}\n}");
  }

  @Test
  void lab_listsTheCurrentWeek_orTheNamedOne() throws IOException {
    CoursePages.copyTo(root);
    addLab("week01-cache", "FirstServer");
    addLab("week03-replication", "FirstLog");
    addLab("week03-replication", "DetectorLab");
    addLab("week03-replication", "mine/Scratch");
    CoursePages.record(root.resolve("week03-replication"), 100, "4.0", "4.0");

    assertThat(CoursePages.run(root, 0, "lab"))
        .containsPattern("detector +4.4 +False positives")
        .contains("Labs of week 4", "mine.Scratch")
        .doesNotContain("first-server", "first-log");
    assertThat(CoursePages.run(root, 0, "lab week1"))
        .containsPattern("first-server +1.0 ")
        .doesNotContain("detector");
    assertThat(CoursePages.run(root, 1, "lab week9")).contains("There is no week 9");
  }

  @Test
  void labsWithTheSameClassName_areBothAvailable() throws IOException {
    addLab("week01-toy", "toy/ring/QuorumLab");
    addLab("week02-toy", "toy/raft/QuorumLab");
    assertThat(Labs.find(root)).containsOnlyKeys("quorum", "raft-quorum");
    assertThat(Labs.find(root).get("quorum").className()).isEqualTo("toy.ring.QuorumLab");
  }

  @Test
  void serversLabsAreFound_butNotTheProgramsThatItsTestsStart() throws IOException {
    addLab("final", "toy/KillRounds");
    addLab("final", "toy/XaddBench");
    addLab("final", "toy/FaultyMain");
    addLab("embedded", "toy/StartupLab");
    addLab("solutions/project", "toy/RaftSeedsLab");
    assertThat(Labs.find(root))
        .containsOnlyKeys("kill-rounds", "xadd-bench", "startup", "raft-seeds");
  }

  @Test
  void everyLab_hasOneLine_withAnExerciseOfItsModule() {
    var catalog = new Catalog(CoursePages.REAL);
    var labs = Labs.find(catalog.root());
    // A learner may have added a main method to their own classes.
    assertThat(labs.keySet())
        .filteredOn(name -> catalog.modules().contains(labs.get(name).module()))
        .filteredOn(name -> !labs.get(name).module().equals(catalog.designs()))
        .filteredOn(name -> labs.get(name).className().matches(".*(Lab|Show|Bench|Node|Server)"))
        .isSubsetOf(LabList.described().stream().map(LabList.Entry::name).toList());
    for (LabList.Entry entry : LabList.described()) {
      assertThat(labs).containsKey(entry.name());
      assertThat(entry.row()).hasSizeLessThanOrEqualTo(80);
      if (!entry.exercise().equals("-")) {
        assertThat(Target.of(catalog, entry.exercise()).module())
            .isEqualTo(labs.get(entry.name()).module());
      }
    }
  }
}
