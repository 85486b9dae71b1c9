package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.handout.SolvedClone.Solved;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The part of [ReleasedCloneTest] that CI runs on every change: one release and one week.
@Timeout(1800)
class LastReleaseUpdateTest {
  private static final String MODULE = "week01-cache";

  @Test
  void firstWeekKeepsItsPoints(@TempDir Path folder) throws Exception {
    var clone = new SolvedClone(folder, "1.5.0", "843e5d817");
    List<Solved> solved = clone.solved().stream().filter(e -> e.module().equals(MODULE)).toList();

    clone.update();

    String ids = solved.stream().map(Solved::id).collect(Collectors.joining(" "));
    clone.learner().succeed("./course test " + ids);
    var results = Progress.read(clone.learner().folder().resolve(MODULE)).results();
    assertThat(solved)
        .isNotEmpty()
        .allSatisfy(exercise ->
            assertThat(results.get(exercise.id()))
                .extracting(Progress.Result::done, Progress.Result::points)
                .containsExactly(true, exercise.points()));
  }
}
