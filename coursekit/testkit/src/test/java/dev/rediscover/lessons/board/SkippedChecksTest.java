package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.TestSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// How the board lists skipped checks.
class SkippedChecksTest {
  @Test
  void manyChecksWithOneReason_shareALine(@TempDir Path root) throws IOException {
    Path module = Files.createDirectories(root.resolve(ProjectTrack.MODULE));
    Files.writeString(module.resolve("README.md"), "");
    var stage =
        new ExerciseResult("p7.1", Stream.generate(SkippedChecksTest::skipped).limit(12).toList());
    var run = new RunResult(module, true, false, List.of(stage), 0, 0, 0, TestSelection.ALL);

    assertThat(new Board(run, Lesson.read(module), Surroundings.of(run)).text().lines())
        .filteredOn(line -> line.contains("no Raft"))
        .containsExactly("- skipped 12 checks: no Raft");
  }

  private static CheckResult skipped() {
    var source = MethodSource.from(ProjectBoardTest.Checks.class.getName(), "check");
    var check = new CheckResult(source, "check");
    check.skipped("no Raft");
    return check;
  }
}
