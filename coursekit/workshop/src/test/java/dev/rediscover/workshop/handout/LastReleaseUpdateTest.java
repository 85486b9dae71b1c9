package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A clone of the last release runs its own `./course update`. The updater compiles all weeks, but
/// only [ReleasedCloneTest] runs the tests of the later ones.
@Timeout(1800)
class LastReleaseUpdateTest {
  private static final String MODULE = "week01-cache";
  private static final String TEST = "./course test 1.0 1.1 1.2 1.3 1.4";

  @Test
  void cloneKeepsItsCodeAndProgress(@TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    var work = new MixedWork(clone);
    // The course has changed both files since, and has deleted the superclass of the second.
    List<String> given =
        List.of(
            clone.copyGivenFile(MODULE, "store/KeyspaceBase", "int mine;"),
            clone.copyGivenFile("week02-ttl-lru", "resp/RespWriterBase", "int mine;"));
    clone.learner().succeed(TEST);
    int points = clone.progress(MODULE).points();

    String output = clone.update();

    // The learner has edited or reindented these two given methods. The other notes are about the
    // copies.
    assertThat(output.lines().filter(line -> line.contains(" ! ")))
        .filteredOn(line -> !line.matches(".*(Base.java replaces|Merged member by member).*"))
        .allMatch(
            line -> line.matches(" *! (RespWriter\\.crlf has|ReplicaLink\\.answered was) .*"));
    work.assertKept();
    for (String path : given) {
      assertThat(clone.file(path.replace("/given/", "/main/"))).doesNotExist();
      assertThat(clone.learner().git("diff", "--unified=0", "origin/course", "--", path))
          .contains("+  int mine;")
          .doesNotContainPattern("(?m)^- ");
    }
    assertThat(clone.progress(MODULE).points()).isPositive().isEqualTo(points);
    clone.learner().succeed("mvn -B test -pl " + MODULE + " -Dexercise=1.4");
    assertThat(clone.learner().succeed(TEST)).doesNotContain("last update");
    assertThat(clone.progress(MODULE).points()).isEqualTo(points);
    assertThat(clone.learner().git("status", "--porcelain")).isEqualTo("?? notes.md");
  }
}
