package dev.rediscover.lessons.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.tools.workspace.ToyLauncher;
import dev.rediscover.tools.workspace.ToyPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.Example;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tools on a module with one page per exercise.
class ExercisePagesTest {
  @TempDir Path root;
  private Path module;

  static class Raft {
    @Test
    @Exercise("7.0")
    void quorum() {
      throw new UnsupportedOperationException("exercise 7.0: any wording");
    }

    @Example
    @Exercise("8.2")
    void snapshot() {}

    @Test
    @Exercise("8.3")
    void optional() {
      throw new UnsupportedOperationException("exercise 8.3: any wording");
    }

    @Test
    @Exercise("8.4")
    void client() {
      throw new UnsupportedOperationException("exercise 8.4: any wording");
    }

    @Test
    @Exercise("8.21")
    void prediction() {
      throw new UnsupportedOperationException("exercise 8.21: any wording");
    }
  }

  @BeforeEach
  void writePages() throws IOException {
    module = root.resolve("week07-raft");
    Files.createDirectories(module.resolve("target"));
    for (String id : List.of("7.0", "8.2", "8.3", "8.4", "8.21")) {
      ToyPages.write(module, id, id.equals("8.3") ? "optional" : "core");
    }
    Files.writeString(module.resolve("week8/README.md"), "# Week 8: Ratis\n");
  }

  private String board(String weeks, String exercises) {
    return ToyLauncher.board(Raft.class, TestSelection.parse(weeks, exercises), module);
  }

  @Test
  void page_givesTitleEditsCommandAndHints() {
    Lesson.Section section = Lesson.read(module).of("8.2");

    assertThat(section)
        .isEqualTo(
            new Lesson.Section(
                "Title",
                "week8/8.2-page.md",
                "Node.step",
                "mvn test -pl week07-raft -Dexercise=8.2"));
    assertThat(Hints.of(module, section)).containsExactly("Hint 1\nThink.");
  }

  @Test
  void next_movesForwardAlongTheCorePath() {
    assertThat(board("", ""))
        .containsSubsequence(
            "Week 7\n",
            "Week 8: Ratis\n",
            "8.3  Title *",
            "Predictions (optional)\n",
            "next: 8.4 Title\n",
            "week07-raft/week8/8.4-page.md\n",
            CourseCommand.PROGRAM + " test 8.4\n",
            Layout.row("optional", "8.3"));
  }

  @Test
  void selection_scopesTheBoard_andKeepsOtherProgress() {
    assertThat(board("", "8.2")).contains("1 of 1 exercises").doesNotContain("7.0", "8.3");
    assertThat(board("7", "")).contains("0 of 1 exercises", "next: 7.0").doesNotContain("8.2");
    assertThat(Progress.read(module).isDone("8.2")).isTrue();
  }
}
