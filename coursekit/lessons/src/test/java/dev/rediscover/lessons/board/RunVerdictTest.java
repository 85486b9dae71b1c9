package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.tools.workspace.ToyLauncher;
import dev.rediscover.tools.workspace.ToyPages;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The exit status of a week in which 1.1 is solved and 1.2 is optional.
class RunVerdictTest {
  private Path module;

  static class CoreSolved {
    @Test
    @Exercise("1.1")
    void core() {}

    @Test
    @Exercise("1.2")
    void optional() {
      throw new UnsupportedOperationException("exercise 1.2: list the words");
    }
  }

  static class Begun extends CoreSolved {
    @Test
    @Exercise("1.2")
    void written() {}
  }

  static class Wrong extends CoreSolved {
    @Test
    @Exercise("1.2")
    void written() {
      throw new AssertionError("unsorted");
    }
  }

  static class OwnTestWaits extends CoreSolved {
    @Test
    void mine() {
      throw new UnsupportedOperationException("exercise 1.2: list the words");
    }
  }

  static class OwnTestFails extends CoreSolved {
    @Test
    void mine() {
      throw new AssertionError("miscounted");
    }
  }

  static class TwoWeeks extends CoreSolved {
    @Test
    @Exercise("2.1")
    void later() {
      throw new UnsupportedOperationException("exercise 2.1: expire the words");
    }
  }

  @BeforeEach
  void writePages(@TempDir Path root) {
    module = root.resolve("week01-toy");
    ToyPages.write(module, "1.1", "core");
    ToyPages.write(module, "1.2", "optional");
  }

  private String board(Class<?> tests, TestSelection selection, boolean succeeds) {
    RunResult run = ToyLauncher.run(tests, selection, module);
    assertThat(SavedBoard.parse(Json.of(run)).isSuccess()).isEqualTo(succeeds);
    return new Board(run, Lesson.read(module), Surroundings.of(run)).text();
  }

  @Test
  void corePath_sufficesForAModuleOrWeek() {
    assertThat(board(CoreSolved.class, TestSelection.ALL, true)).contains("week 1 is done");
    assertThat(board(CoreSolved.class, TestSelection.parse("1", ""), true))
        .contains("optional  1.2");
  }

  @Test
  void unstartedExercise_failsIfItIsNamedOrCore() {
    assertThat(board(CoreSolved.class, TestSelection.parse("", "1.2"), false))
        .contains("next: 1.2");
    assertThat(board(CoreSolved.class, TestSelection.parse("1", "1.2"), false))
        .contains("next: 1.2");
    ToyPages.write(module, "1.2", "core");
    assertThat(board(CoreSolved.class, TestSelection.ALL, false)).contains("next: 1.2");
  }

  @Test
  void moduleOfTwoWeeks_needsBoth_andNamesTheCommandForOne() {
    assertThat(board(TwoWeeks.class, TestSelection.ALL, false))
        .containsSubsequence("covers the next week", "test week1", "week 1 is done", "next: 2.1");
    assertThat(board(TwoWeeks.class, TestSelection.parse("1", ""), true)).doesNotContain("fails");
  }

  @Test
  void begunOptionalExercise_failsAndIsNext() {
    assertThat(board(Begun.class, TestSelection.ALL, false)).contains("next: 1.2");
    assertThat(board(Wrong.class, TestSelection.ALL, false)).contains("next: 1.2");
  }

  @Test
  void ownTest_failsTheRun_andTheBoardSaysWhy() {
    assertThat(board(OwnTestWaits.class, TestSelection.ALL, false))
        .contains("#mine reached a placeholder of 1.2", "next: 1.2 Title, which your test needs");
    assertThat(board(OwnTestFails.class, TestSelection.ALL, false))
        .containsSubsequence("miscounted", "next: fix the failures above");
  }
}
