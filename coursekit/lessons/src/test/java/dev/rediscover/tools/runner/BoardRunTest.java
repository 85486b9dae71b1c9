package dev.rediscover.tools.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.workspace.ToyRepository;
import dev.rediscover.tools.workspace.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs a toy week in a worker process, as `./course test` does.
@Timeout(300)
class BoardRunTest {
  private static final String TESTS =
      """
      package toy;

      import dev.rediscover.lessons.Exercise;
      import org.junit.jupiter.api.*;

      @Exercise("1.1")
      class AddTest {
        @Nested
        class Inner {
          @Test
          void prints() {
            System.out.println("flag " + System.getProperty("flag"));
            System.err.println(System.getProperty("server"));
          }
        }
      }

      @Exercise("1.2")
      abstract class Words {
        @Test
        void fails() {
          assert false : "assertions are enabled";
        }
      }

      class WordsTest extends Words {}

      @Exercise("1.3")
      class HaltTest {
        @Test
        void halts() {
          Runtime.getRuntime().halt(7);
        }
      }
      """;

  private static final String SERVER = "go run \"./\u65e5\u672c x\" \u2713";

  private final List<String> lines = new ArrayList<>();
  private final List<Path> libraries = new ArrayList<>(ToyRepository.LIBRARIES);
  private ToyRepository toy;

  @BeforeEach
  void makeCourse(@TempDir Path folder) {
    toy = new ToyRepository(folder.resolve("a course"));
    FileBytes.write(toy.module.resolve("src/test/java/toy/AddTest.java"), TESTS);
    assertThat(new ModuleCompiler(workspace()).compile()).isEmpty();
  }

  private Workspace workspace() {
    return new Workspace(
        toy.root,
        toy.module,
        libraries,
        Map.of(
            "test.jvm",
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dflag=pom",
            "server",
            SERVER,
            "rediscover.module",
            "mine-week01-toy"));
  }

  private boolean run(String exercise, boolean archive) {
    lines.clear();
    try (var run = new BoardRun(workspace(), false)) {
      boolean isGreen = run.run(Map.of("exercise", exercise), lines::add);
      if (archive) {
        run.archiveClasses();
      }
      return isGreen;
    }
  }

  @Test
  void run_passesOnTheOutput_andSurvivesADamagedArchive() throws IOException {
    assertThat(run("1.1", true)).isTrue();
    assertThat(lines)
        .startsWith("-- output of AddTest$Inner#prints", "flag pom", SERVER)
        .contains("next: 1.2 List the words");
    List<String> first = List.copyOf(lines);

    List<Path> archives = Fingerprint.files(toy.module.resolve("target/course/cds"));
    assertThat(archives).hasSize(1);
    Files.writeString(archives.getFirst(), "damaged");
    assertThat(run("1.1", true)).isTrue();
    assertThat(lines).isEqualTo(first);
  }

  @Test
  void archiveAndClose_leavesAnArchiveAndNoScratchFolder() {
    var run = new BoardRun(workspace(), true);
    assertThat(run.run(Map.of("exercise", "1.1"), lines::add)).isTrue();
    run.archiveAndClose();

    File course = toy.module.resolve("target/course").toFile();
    Poll.until(
        "the run is closed", () -> course.list((_, name) -> name.startsWith("run-")).length == 0);
    assertThat(Fingerprint.files(course.toPath().resolve("cds"))).hasSize(1);
  }

  @Test
  void run_withAClassPathTooLongForACommandLine_reportsTheFailureAndAnEncoding()
      throws IOException {
    // Maven compiles such a file, so only the board can report it.
    Files.writeString(toy.counter, "// Gr\u00fc\u00dfe", StandardCharsets.ISO_8859_1);
    for (int i = 0; i < 2_000; i++) {
      libraries.add(toy.root.resolve("x".repeat(80) + i + ".jar"));
    }
    assertThat(run("1.2", false)).isFalse();
    assertThat(lines)
        .anyMatch(line -> line.contains("assertions are enabled"))
        .anyMatch(line -> line.contains("Counter.java is not UTF-8"));
  }

  @Test
  void run_ofALoopThatPrints_timesOutAndEndsWithTheBoard() {
    FileBytes.write(
        toy.module.resolve("src/test/java/toy/LoopTest.java"),
        """
        package toy;

        @dev.rediscover.lessons.Exercise("1.4")
        @dev.rediscover.lessons.SmallTests
        class LoopTest {
          @org.junit.jupiter.api.Test
          void loops() {
            while (true) {
              System.out.println("out");
              System.err.println("err");
            }
          }
        }
        """);
    assertThat(new ModuleCompiler(workspace()).compile()).isEmpty();
    assertThat(run("1.4", false)).isFalse();
    assertThat(lines.size()).isLessThan(100);
    assertThat(lines).startsWith("-- output of LoopTest#loops", "out", "err");
    assertThat(lines.getLast()).endsWith("test 1.4");
    assertThat(String.join("\n", lines)).containsSubsequence("lines omitted", "timed out");
  }

  @Test
  void run_whoseJvmDies_saysSo() {
    assertThat(run("1.3", false)).isFalse();
    assertThat(lines).containsExactly("week01-toy: the test JVM ended early (exit code 7)");
  }

  @Test
  void pick_followsSurefire_andSkipsClassesOfOtherExercises() {
    Path classes = workspace().testClasses();
    assertThat(TestPicker.pick(classes, ""))
        .containsExactly("toy.AddTest", "toy.HaltTest", "toy.WordsTest");
    assertThat(TestPicker.pick(classes, Map.of("exercise", "1.2")))
        .containsExactly("toy.WordsTest");
    assertThat(TestPicker.pick(classes, "**/AddTest.java"))
        .containsExactly("toy.AddTest$Inner#prints");
    assertThat(TestPicker.pick(classes, "!AddTest,!#halts")).containsExactly("toy.WordsTest#fails");
  }
}
