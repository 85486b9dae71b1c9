package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.lessons.Progress;
import dev.rediscover.workshop.starter.ReleasedWork;
import dev.rediscover.workshop.starter.ReleasedWork.Solved;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The part of [ReleasedCloneTest] that a default run of CI has: one release and one week.
@Timeout(1800)
class LastReleaseUpdateTest {
  private static final String MODULE = "week01-cache";

  @Test
  void firstWeekKeepsItsPoints(@TempDir Path folder) throws Exception {
    Release last = ReleasedWork.releases().getLast();
    var clone = new SolvedClone(folder, last);
    List<Solved> solved =
        ReleasedWork.exercises(last).stream().filter(e -> e.module().equals(MODULE)).toList();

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
