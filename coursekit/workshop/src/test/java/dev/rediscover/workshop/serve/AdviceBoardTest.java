package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.compile.ModuleCompiler;
import dev.rediscover.lessons.runner.BoardRun;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.workspace.Workspace;
import dev.rediscover.workshop.course.Texts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A student's `put` clears the TTL before it writes, which the checks of 1.3.0 allowed.
@Timeout(600)
class AdviceBoardTest {
  private static final String CHECK = "put_duringASnapshot_letsItSaveTheOldTtl";

  @TempDir private Path root;

  @Test
  void newerCheckCostsNoPoints_butKeepsTheCodeOutOfTheServer() throws IOException {
    var copy = new LearnerCopy(root, 1, _ -> true);
    Path week = copy.lastWeek();
    copy.copy(LearnerCopy.COURSE.resolve("week01-cache/src/test"));
    copy.edit(
        "store/Keyspace",
        "int handle = write\\(find\\(key\\), key, value\\);",
        "requireLength(value.length()); int old = find(key);"
            + " if (old != NONE) { expiry.clear(old); }"
            + " int handle = write(old, key, value);");
    Texts.write(root.resolve("pom.xml"), "<test.jvm>-XX:TieredStopAtLevel=1</test.jvm>");
    String list = "1.4 4 core\n1.8 2 optional\n# Checks of week 1: 1.3.0\n";
    Texts.write(root.resolve(ClassPoints.FILE), list);

    assertThat(board(week, true))
        .contains("4 of 4 points, optional 0 of 2", "done, advice", "costs no points", CHECK);
    assertThat(Progress.read(week).points()).isEqualTo(4);
    assertThat(String.join("\n", copy.build().banner()))
        .containsPattern("failed its tests, so the reference runs:\\s+1\\.4");

    Texts.write(root.resolve(ClassPoints.FILE), list + "checks 1.5.0\n");

    assertThat(Progress.read(week).isDone("1.4")).isFalse();
    assertThat(board(week, false)).contains("0 of 4 points", CHECK).doesNotContain("advice");
  }

  private String board(Path week, boolean isGreen) {
    // The reference's jars would precede the learner's classes.
    List<Path> libraries =
        MemoryCompiler.ownClasspath().stream()
            .filter(entry -> !entry.getName().startsWith("solution-"))
            .map(File::toPath)
            .toList();
    var workspace =
        new Workspace(root, week, libraries, Map.of("rediscover.module", "mine-week01-cache"));
    assertThat(new ModuleCompiler(workspace).compile()).isEmpty();
    var lines = new ArrayList<String>();
    // Only a tall terminal has room for the board's points below a report.
    var selection = Map.of("exercise", "1.4", ScreenSize.PROPERTY, "80x60");
    try (var run = new BoardRun(workspace, false)) {
      assertThat(run.run(selection, lines::add)).as("%s", lines).isEqualTo(isGreen);
    }
    return String.join("\n", lines);
  }
}
