package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real grader on a clone whose last commit does not compile.
@Timeout(600)
class BrokenCommitTest {
  @Test
  void compileErrorBesidePassedExercises_namesBothCommits(@TempDir Path root) throws IOException {
    var folder = new GradingFolder(root);
    var _ = new ToyCourse(folder.course());
    folder.write("grading.yaml", "due: " + StudentClone.DUE + "\nlate: {percent-per-day: 10}");
    var clone = new StudentClone(folder.submissions().resolve("ann"));
    folder.submit("ann", "Counter", "count >= MOST", "count >= missing");
    // This commit gives 1.0 and 1.1 their time, although they cannot pass in it.
    clone.commit(-1);
    folder.submit("ann", "Counter", "count >= MOST", "false");
    String passing = clone.commit(1);
    folder.submit("ann", "Counter", "count >= MOST", "count >= unknown");
    String broken = clone.commit(2);

    assertThat(String.join("\n", folder.gradeCohort("week01")))
        .contains("Counter.java does not compile in " + broken + " and was left out")
        .contains("The points of 1.0, 1.1 were earned in " + passing)
        .contains("1.1 DONE", "message: it does not compile in " + broken + ": Counter.java");
  }
}
