package dev.rediscover.tools.cli;

import static dev.rediscover.lessons.io.FileBytes.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.board.LearnerPosition;
import dev.rediscover.lessons.board.Progress;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.progress.CurrentCode;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.ReferenceSources;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.tools.workspace.ToyLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Progress and position after a revert, a clean and a look ahead, with the course's own sources.
class LearnerHabitsTest {
  private static final String WEEK_1 = "week01-cache";
  private static final String WEEK_4 = "week03-replication";
  private static final String MAIN =
      "exercises/project/src/main/java/dev/rediscover/project/Main.java";
  private static final Set<String> FAILING = new HashSet<>();

  @TempDir private Path root;
  private Catalog catalog;

  static class Checks {
    @Test
    @Exercise("1.0")
    void store() {
      assertThat(FAILING).doesNotContain("1.0");
    }

    @Test
    @Exercise("1.1")
    void table() {
      assertThat(FAILING).doesNotContain("1.1");
    }

    @Test
    @Exercise("1.2")
    void rehash() {
      assertThat(FAILING).doesNotContain("1.2");
    }

    @Test
    @Exercise("4.0")
    void replica() {
      assertThat(FAILING).doesNotContain("4.0");
    }

    @Test
    @Exercise("p1.1")
    void firstStage() {
      assertThat(FAILING).doesNotContain("p1.1");
    }

    @Test
    @Exercise("p1.2")
    void secondStage() {
      assertThat(FAILING).doesNotContain("p1.2");
    }

    @Test
    @Exercise("p4.1")
    void laterStage() {
      assertThat(FAILING).doesNotContain("p4.1");
    }
  }

  @BeforeEach
  void copyCourse() throws IOException {
    FAILING.clear();
    catalog = CoursePages.copyTo(root);
  }

  /// Leaves exactly these exercises of a module solved.
  private void solve(String module, String... ids) throws IOException {
    String reference = "solutions/" + module + "/src/main";
    if (!Files.exists(root.resolve(reference))) {
      CoursePages.copyFolder(reference, root.resolve(reference));
    }
    for (Map.Entry<Path, Path> file : ReferenceSources.of(root, root.resolve(module)).entrySet()) {
      Marked marked = Marked.read("Reference.java", Files.readString(file.getValue()));
      write(file.getKey(), Starter.without(marked, id -> !List.of(ids).contains(id)));
    }
  }

  private String test(String name, String ids) {
    return ToyLauncher.board(Checks.class, TestSelection.parse("", ids), root.resolve(name));
  }

  private String run(String line) {
    return CoursePages.run(root, 0, line);
  }

  @Test
  void codeThatTheGraderRefuses_isNamedOnTheBoardOfBothTracks() throws IOException {
    assertThat(test(WEEK_1, "1.0")).doesNotContain("grader");

    compileWithExit(WEEK_1, "dev.rediscover.store", "Dict");
    assertThat(test(WEEK_1, "1.0"))
        .contains("! The grader refuses", "Dict.stop uses java.lang.System.exit");
    compileWithExit(ProjectTrack.MODULE, "dev.rediscover.project.raft", "Raft");
    assertThat(test(ProjectTrack.MODULE, "p1.1")).contains("Raft.stop uses java.lang.System.exit");
  }

  private void compileWithExit(String module, String home, String type) throws IOException {
    String path = home.replace('.', '/') + "/" + type + ".java";
    String text = "package " + home + "; class " + type + " { void stop() { System.exit(1); } }";
    write(root.resolve(module + "/src/main/java/" + path), text);
    var compiled = new MemoryCompiler().compile(Map.of(path, text), List.of());
    MemoryCompiler.write(compiled.classes(), root.resolve(module + "/target/classes"));
  }

  @Test
  void revertedExercises_areStaleUntilTheirCodeIsRestored() throws IOException {
    solve(WEEK_1, "1.0", "1.1", "1.2");
    test(WEEK_1, "1.0,1.1,1.2");

    solve(WEEK_1, "1.0");
    assertThat(run("board")).contains(", 2 stale", "[x] 1.0 ", "[ ] 1.1 ", "(stale)", "next: 1.1 ");
    assertThat(run("hint")).startsWith("1.1 ").contains("stale: 1.1, 1.2 ");
    assertThat(run("compare 1.1")).contains("is stale");
    assertThat(test(WEEK_1, "1.0")).contains("stale: 1.1, 1.2 ");
    assertThat(Progress.read(root.resolve(WEEK_1)).points()).isEqualTo(1);

    solve(WEEK_1, "1.0", "1.1", "1.2");
    assertThat(run("board")).contains("[x] 1.2 ").doesNotContain("stale");
  }

  @Test
  void resultsOfAnOlderRelease_areStaleOnlyIfAPlaceholderIsBack() throws IOException {
    solve(WEEK_1, "1.0");
    CoursePages.record(root.resolve(WEEK_1), 1, "1.1", "1.0", "1.1");
    assertThat(run("board")).contains("[x] 1.0 ", "stale: 1.1 passed");
  }

  @Test
  void codeWithoutAResult_isNamedButNotDone() throws IOException {
    solve(WEEK_1);
    FAILING.add("1.1");
    test(WEEK_1, "1.1");
    solve(WEEK_1, "1.0", "1.1");
    assertThat(test(WEEK_1, "1.0")).contains("Your code for 1.1 has no recorded result");
    assertThat(Progress.read(root.resolve(WEEK_1)).isDone("1.1")).isFalse();
    assertThat(run("hint")).startsWith("1.1 ");
    assertThat(test(WEEK_1, "1.1")).doesNotContain("no recorded result");
  }

  @Test
  void lookingAhead_movesTheLearnerOnlyOnceThereIsCode() throws IOException {
    FAILING.addAll(List.of("1.2", "4.0"));
    solve(WEEK_1, "1.0");
    test(WEEK_1, "1.0");
    test(WEEK_1, "1.2");
    solve(WEEK_4);
    test(WEEK_4, "4.0");
    assertThat(run("hint")).startsWith("1.1 ");
    assertThat(run("blame week4")).contains("You have not started " + WEEK_4);
    assertThat(root.resolve(WEEK_4).resolve(".progress")).doesNotExist();

    Files.setLastModifiedTime(
        root.resolve(WEEK_1 + "/.progress/position.txt"), FileTime.fromMillis(1000));
    solve(WEEK_4, "4.0");
    test(WEEK_4, "4.0");
    assertThat(run("hint")).startsWith("4.0 ");
  }

  @Test
  void project_revertMarksOnlyTheLaterStage() throws IOException {
    write(root.resolve(MAIN), "class Main { int ping; }");
    test(ProjectTrack.MODULE, "p1.1");
    write(root.resolve(MAIN), "class Main { int ping; int echo; }");
    assertThat(run("board")).doesNotContain("stale");
    test(ProjectTrack.MODULE, "p1.1,p1.2");

    write(root.resolve(MAIN), "class Main { int ping; }");
    assertThat(run("board")).contains("[x] p1.1 ", "stale: p1.2 passed", "next: p1.2 ");
    assertThat(test(ProjectTrack.MODULE, "p1.1")).containsPattern("p1.2 .* stale");
    assertThat(test(ProjectTrack.MODULE, "p1.2")).doesNotContain("stale");
  }

  @Test
  void project_laterStageBecomesThePositionAfterAnEdit() throws IOException {
    FAILING.add("p4.1");
    write(root.resolve(MAIN), "class Main { int ping; }");
    test(ProjectTrack.MODULE, "p1.1");
    test(ProjectTrack.MODULE, "p4.1");
    assertThat(LearnerPosition.read(catalog.project())).contains("p1.1");
    write(root.resolve(MAIN), "class Main { int ping; int replica; }");
    test(ProjectTrack.MODULE, "p4.1");
    assertThat(LearnerPosition.read(catalog.project())).contains("p4.1");
  }

  @Test
  void everyExerciseAndStep_hasCodeOfItsOwn() throws IOException {
    for (Path module :
        Stream.concat(catalog.weekModules().stream(), Stream.of(catalog.drills())).toList()) {
      var ids = new ArrayList<>(catalog.ids(module));
      ids.addAll(catalog.lesson(module).steps().keySet());
      solve(catalog.name(module));
      for (Map.Entry<Path, Path> file : ReferenceSources.of(root, module).entrySet()) {
        write(
            file.getKey(),
            Starter.of(Marked.read("Reference.java", Files.readString(file.getValue()))));
      }
      assertThat(ids).allMatch(CurrentCode.of(module, Map.of())::isUntouched);
      solve(catalog.name(module), ids.toArray(String[]::new));
      assertThat(ids).allMatch(CurrentCode.of(module, Map.of())::isWritten);
    }
  }
}
