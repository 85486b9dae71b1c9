package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.proof.ToyCourse;
import dev.rediscover.workshop.score.Grades;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real grader on submissions that compile, but declare a method differently from the starter.
@Timeout(600)
class LinkFailureTest {
  @Test
  void changedTypeIsGraded_butAMissingMethodIsNot(@TempDir Path root) throws IOException {
    var folder = new GradingFolder(root);
    var grader =
        new ToyGrader(
            new ToyCourse(folder.course()).course(), folder.submissions(), folder.report());
    grader.useDefaultLimits();
    folder.submit("ann", "Counter", "boolean isFull", "Boolean isFull");
    folder.submit("ben", "Counter", "isFull", "hasNoRoom");
    folder.submit("cleo", "Counter", "isFull", "hasNoRoom");
    var clone = new StudentClone(folder.submissions().resolve("cleo"));
    clone.git(0, "init");
    clone.commit(-2);
    folder.submit("cleo", "Counter", "count >= MOST", "false");
    clone.commit(-1);

    List<Grades> grades = grader.grade();

    assertThat(grades.get(0).points()).isPositive().isEqualTo(grades.get(0).pointsMax());
    assertThat(grades.get(1).failure().orElseThrow()).contains("1.2 do not link", "isFull");
    assertThat(grader.said()).contains("cleo: testing earlier version");
    assertThat(grades.get(2).failure()).as("an earlier commit does not block a grade").isEmpty();
    assertThat(grades.get(2).weeks().getFirst().late().warnings())
        .singleElement()
        .asString()
        .contains("earlier version", "isFull");
  }
}
