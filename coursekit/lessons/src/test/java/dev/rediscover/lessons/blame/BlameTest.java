package dev.rediscover.lessons.blame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.compile.ModuleCompiler;
import dev.rediscover.lessons.compile.SourceSet;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.MemoryCompiler;
import dev.rediscover.lessons.source.Starter;
import dev.rediscover.lessons.workspace.ToyRepository;
import dev.rediscover.lessons.workspace.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A week that stands on the toy's, and is right itself.
@Timeout(300) // seconds: each search starts half a dozen JVMs, on a machine that may be busy
class BlameTest {
  private static final String REPORT =
      """
      package toy;

      final class Report {
        static String of(Counter counter) {
          return String.join(" ", counter.words());
        }
      }
      """;

  private static final String TEST =
      """
      package toy;

      import org.junit.jupiter.api.Test;

      class ReportTest {
        @Test
        void report_ofNothing_isEmpty() {
          check("", Report.of(new Counter()));
        }

        @Test
        void report_ofTwoWords_isInOrder() {
          var counter = new Counter();
          counter.add("melon");
          counter.add("grape");
          check("grape melon", Report.of(counter));
        }

        private static void check(String expected, String got) {
          if (!got.equals(expected)) {
            throw new AssertionError(got);
          }
        }
      }
      """;

  private static final String OWN_TEST =
      """
      package toy;

      class CounterTest {
        @org.junit.jupiter.api.Test
        @dev.rediscover.lessons.Exercise("1.2")
        void words_ofTwo_areInOrder() {
          var counter = new Counter();
          counter.add("b");
          counter.add("a");
          if (!counter.words().equals(java.util.List.of("a", "b"))) {
            throw new AssertionError(counter.words());
          }
        }
      }
      """;

  private static final String UNSORTED =
      ToyRepository.SOLVED
          .replace("new TreeMap<>(counts)", "counts")
          .replace("counts.keySet()", "counts.keySet()).reversed(");

  /// No test of the toy hangs, and a busy machine may take long for one.
  private static final Map<String, String> PROPERTIES =
      Map.of(
          "test.jvm", "-XX:TieredStopAtLevel=1", "junit.jupiter.execution.timeout.default", "120s");

  @TempDir private Path folder;
  private final List<String> said = new ArrayList<>();

  /// Compiles both weeks as the build does, then searches.
  private String blame(String counter, String report) throws IOException {
    return blame(counter, report, "week02-toy");
  }

  private String blame(String counter, String report, String module) throws IOException {
    List<Path> libraries =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();
    var toy = new ToyRepository(folder);
    ToyRepository.write(toy.counter, counter);
    ToyRepository.write(toy.module.resolve("src/test/java/toy/CounterTest.java"), OWN_TEST);
    Path second = folder.resolve(module);
    ToyRepository.write(second.resolve("README.md"), "# Week 2\n");
    ToyRepository.write(second.resolve("src/main/java/toy/Report.java"), report);
    ToyRepository.write(second.resolve("src/test/java/toy/ReportTest.java"), TEST);

    var below = new ArrayList<>(List.of(toy.module.resolve("target/classes")));
    below.addAll(libraries);
    var workspace = new Workspace(folder, second, below, PROPERTIES);
    assertThat(new ModuleCompiler(workspace).compile()).isEmpty();
    // Maven would have built a module that is not the learner's.
    assertThat(new SourceSet(folder, second, false).compile(below, "")).isEmpty();
    assertThat(new SourceSet(folder, second, true).compile(workspace.classPath(), "")).isEmpty();
    new Blame(workspace, said::add).run("");
    return String.join("\n", said);
  }

  @Test
  void blame_ofAFaultInAnEarlierWeek_namesTheExerciseAndItsTest() throws IOException {
    // As a search leaves it that was interrupted.
    Files.createDirectories(folder.resolve("week02-toy/target/blame/our-week01-toy"));
    assertThat(blame(UNSORTED, REPORT))
        .contains("ReportTest#report_ofTwoWords_isInOrder fails with your week01-toy, and passes")
        .contains("Look at exercise 1.2 List the words:")
        .contains("course test week01-toy CounterTest#words_ofTwo_areInOrder");
  }

  @Test
  void blame_ofAFaultThatTheEarlierWeeksTestsDoNotFind_namesNoneOfThem() throws IOException {
    String shortOnes =
        ToyRepository.SOLVED.replace(
            "new TreeMap<>(counts).keySet()",
            "new TreeMap<>(counts).keySet().stream().filter(word -> word.length() < 5).toList()");
    assertThat(blame(shortOnes, REPORT))
        .contains("Look at exercise 1.2 List the words:", "only the later test detects this bug")
        .doesNotContain("course test week01-toy");
  }

  @Test
  void blame_inAHandout_namesTheFileAndTheFailingTest() throws IOException {
    ToyRepository.write(folder.resolve(HandoutLayout.PROPERTIES), "week=2");
    Path reference = folder.resolve("solutions/week01-toy");
    ToyRepository.write(
        reference.resolve("outlines/java/toy/Counter.java.txt"),
        ToyRepository.SOLUTION.replaceAll("(?s)(begin[^\n]*\n).*?( *// \\w+ 1.\\d end)", "$1$2"));
    Path jar = reference.resolve(HandoutLayout.COMPILED);
    Files.createDirectories(jar.getParent());
    try (var zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      var sources = Map.of("toy/Counter.java", ToyRepository.SOLUTION);
      MemoryCompiler.write(
          new MemoryCompiler().compile(sources, List.of()).classes(), zip.getPath("/"));
    }
    assertThat(blame(UNSORTED, REPORT))
        .contains("Look at Counter.java:", "1.1 Count a word", "1.2 List the words")
        .contains("course test week01-toy CounterTest#words_ofTwo_areInOrder");
  }

  @Test
  void blame_ofTheServer_beginsWithTheTestsOfTheWeeks() throws IOException {
    assertThat(blame(UNSORTED, REPORT, "server"))
        .contains("CounterTest#words_ofTwo_areInOrder fails with your week01-toy, and passes")
        .contains("Look at exercise 1.2 List the words:")
        .doesNotContain("ReportTest");
  }

  @Test
  void blame_ofAPlaceholder_accusesNoCode() throws IOException {
    String half =
        Starter.without(Marked.read("Counter.java", ToyRepository.SOLUTION), "1.2"::equals);
    assertThat(blame(half, REPORT)).endsWith("code that you have not written yet: 1.2.");
  }

  @Test
  void blame_ofTheWeeksOwnFault_saysSo() throws IOException {
    assertThat(blame(ToyRepository.SOLVED, REPORT.replace("\" \"", "\",\"")))
        .contains(
            "fail      1 of ", "These also fail on the reference weeks. Continuing the search ...")
        .endsWith(
            "The tests also fail on the reference weeks, so the bug is in week02-toy itself.");
  }
}
