package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The part of [ReleasedCloneTest] that a default run of CI has: one release and one week.
@Timeout(1800)
class LastReleaseUpdateTest {
  private static final String MODULE = "week01-cache";

  @Test
  void firstWeekKeepsItsPoints(@TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, ReleasedWork.LAST);
    List<String> solved = ReleasedWork.exercises(ReleasedWork.LAST, MODULE);

    clone.update();

    clone.learner().succeed("./course test " + String.join(" ", solved));
    var results = Progress.read(clone.learner().folder().resolve(MODULE)).results();
    assertThat(solved).isNotEmpty().allMatch(id -> results.get(id).done());
  }
}
