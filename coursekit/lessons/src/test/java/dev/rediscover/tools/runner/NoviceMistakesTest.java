package dev.rediscover.tools.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.compile.ModuleCompiler;
import dev.rediscover.tools.workspace.ToyRepository;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compiles and tests common mistakes in a toy week, and reads the screens.
@Timeout(300)
class NoviceMistakesTest {
  private static final String FILE = "src/main/java/dev/rediscover/novice/Box.java";
  private static final String THROW =
      "throw new UnsupportedOperationException(\"exercise 1.1: write it\");";

  private static final String SOURCE =
      """
      package dev.rediscover.novice;
      class Box {
        final int[] slots = new int[1];
        public void set(int value) {
          SET
        }
        public int get() {
          GET
        }
        int at(int index) {
          return slots[index];
        }
      }
      """;

  /// The class with the points runs first, but its test is the harder one.
  private static final String TESTS =
      """
      package dev.rediscover.novice;
      import dev.rediscover.lessons.*;
      import org.junit.jupiter.api.Test;
      @Exercise(value = "1.1", points = 2)
      class BigTest {
        @Test @LargeTest void large() { new BoxTest().small(); }
      }
      @Exercise("1.1")
      class BoxTest {
        @Test void small() {
          var box = new Box();
          box.set(7);
          Check.rule("get returns the value").expect(7).got(box.get());
        }
      }
      """;

  @TempDir Path root;

  private Workspace week(String set, String get) {
    Path module = root.resolve("week01-toy");
    FileBytes.write(
        root.resolve("solutions/week01-toy").resolve(FILE),
        SOURCE.replaceAll(
            "[SG]ET", "// exercise 1.1 begin: write it\nsolve();\n// exercise 1.1 end"));
    FileBytes.write(module.resolve(FILE), SOURCE.replace("SET", set).replace("GET", get));
    FileBytes.write(
        module.resolve("week1/1.1-box.md"),
        "# 1.1 A box\n\nEdit: [Box.set](../" + FILE + "), [Box.get](../" + FILE + ")\n");
    String later =
        IntStream.range(2, 40)
            .mapToObj(
                n -> "@Test @Exercise(\"1." + n + "\") void t" + n + "() { new Box().set(1); }")
            .collect(Collectors.joining("\n", "class LaterTest {", "}"));
    FileBytes.write(
        module.resolve("src/test/java/dev/rediscover/novice/BoxTest.java"), TESTS + later);
    return ToyRepository.workspace(root, Map.of());
  }

  private String screen(String exercise, String set, String get) {
    Workspace week = week(set, get);
    assertThat(new ModuleCompiler(week).compile()).isEmpty();
    var lines = new ArrayList<String>();
    try (var run = new BoardRun(week, false)) {
      assertThat(run.run(Map.of("exercise", exercise), lines::add)).isFalse();
    }
    return String.join("\n", lines);
  }

  @Test
  void codeAboveTheThrow_showsThatLine_andOnlyTheUnfinishedMethod() {
    assertThat(screen("1.1", "slots[0] = value;\n" + THROW, "return at(0); // " + THROW))
        .contains("threw     Box.set (Box.java:6)\n", "Delete it", "edit      Box.set\n")
        .doesNotContain("Box.get");
  }

  @Test
  void unwrittenMethod_isNamed_onceTheExerciseIsBegun() {
    assertThat(screen("1.1", THROW, THROW)).contains("Box.set, Box.get").doesNotContain("threw");
    assertThat(screen("1.1", "slots[0] = value;", THROW))
        .contains("Box.get (Box.java:8), which is not written yet", "edit      Box.get\n");
  }

  @Test
  void wholeModule_endsWithTheFailureAndTheNextStep_despiteDebugOutput() {
    String screen = screen("", "System.out.println(\"debug\\n\".repeat(9));", "return at(0);");
    List<String> rows = screen.replaceAll("(.{80})(?=.)", "$1\n").lines().toList();
    assertThat(screen).contains(" 1.39 ");
    assertThat(String.join("\n", rows.subList(rows.size() - 23, rows.size())))
        .containsSubsequence("get returns the value", "expected  7", "next: 1.1");
  }

  @Test
  void simplestFailure_isReported_althoughItRunsLater() {
    assertThat(screen("1.1", "", "return at(0);"))
        .contains("BoxTest#small")
        .doesNotContain("BigTest#large (");
  }

  @Test
  void crashInGivenCode_quotesTheLearnersCall() {
    assertThat(screen("1.1", "", "return at(-1);"))
        .containsSubsequence("Exception in Box.get", "line 8    return at(-1);", "a bad argument");
  }

  @Test
  void unexpectedErrorReply_quotesTheLearnersLine() throws IOException {
    String file = "src/given/java/dev/rediscover/store/StoreException.java";
    FileBytes.write(
        root.resolve("week01-toy").resolve(file),
        Files.readString(Path.of("../../week01-cache", file)));
    String get = "throw dev.rediscover.store.StoreException.overflow();";

    assertThat(screen("1.1", "", get)).contains("line 8    " + get, "the check behind this error");
  }

  @ParameterizedTest
  @CsvSource({"return 0;", "return at(-1);"})
  void firstAdvice_isShown_forAWrongResultAndForACrash(String get) {
    String lookAt = "dev.rediscover.lessons.Check.lookAt";
    assertThat(screen("1.1", lookAt + "(\"cause\"); " + lookAt + "(\"symptom\");", get))
        .containsOnlyOnce("look at   cause")
        .doesNotContain("symptom");
  }

  @ParameterizedTest
  @CsvSource({"0, return 0;, slot 7", "0, return at(-1);, slot 7", "1, return 0;, cannot be drawn"})
  void drawing_showsTheFinalState_belowTheResult(int slot, String get, String drawn) {
    String show = "dev.rediscover.lessons.FailureDrawing.show(() -> \"slot \" + at(" + slot + "));";
    assertThat(screen("1.1", show + "slots[0] = value;", get))
        .containsSubsequence("  got  ", "state     " + drawn, "  replay  ");
  }

  @Test
  void controlCharacters_areEscaped() {
    assertThat(screen("1.1", "System.out.println(\"\\033[2J\");", "throw new Error(\"a\\0\");"))
        .contains("\\x1b[2J", "a\\x00")
        .doesNotContainPattern("[\\p{Cntrl}&&[^\n]]");
  }

  @ParameterizedTest
  @CsvSource({
    "return MAX_VALUE;, Type.CONSTANT",
    "return slot[0];, the scope",
    "return size();, which object",
    "return new java.util.ArrayList<String>().size;, add ()",
    "return at(0).next;, has no members",
    "return at();, order and types",
    "return java.util.OptionalLong.of(java.util.OptionalLong.empty());, getAsLong()",
    "return null;, a primitive",
    "return at(0) == null ? 0 : 1;, a primitive",
    "int found; return found;, every path",
    "char c = \"x\"; return c;, single quotes",
    "return at(0) ? 1 : 0;, a single = assigns",
    "return at(0) > 0;, ? 1 : 0",
    "return set(0);, returns nothing",
    "return new Math.negateExact(1);, omit the new",
    "return 1L;, the value you mean",
    "return;, is not void",
    "return slots;, the type at the ^",
    "return \"x\"[0];, only arrays",
    "int a = 0; int a = 1; return a;, omit the type",
    "throw new Exception();, catch this exception",
    "return Box.at(0);, on an object",
    "int a = 0; Runnable r = () -> a++; return a;, write a loop",
    "slots = null; return 0;, is final",
    "return new Box(1).at(0);, a static method that creates one",
    "at(0) = 1; return 0;, on the left"
  })
  void compileError_saysWhatToDo(String code, String advice) {
    assertThat(String.valueOf(new ModuleCompiler(week("", code)).compile()).replaceAll("\\s+", " "))
        .contains("Box.java:8", advice);
  }

  @ParameterizedTest
  @CsvSource({
    "src/main/java/dev/rediscover/novice/Box.java, '', Box.java has no package line",
    "src/main/java/dev/rediscover/novice/Box.java, package novice;, Box.java has the wrong package",
    "src/given/java/dev/rediscover/novice/Lid.java, '', Lid.java has no package line",
    "src/test/java/dev/rediscover/novice/BoxTest.java, '', BoxTest.java has no package line"
  })
  void wrongPackageLine_namesItsFile(String file, String line, String headline) throws IOException {
    Workspace week = week("", "return 0;");
    Path given = week.module().resolve("src/given/java/dev/rediscover/novice");
    String correct = "package dev.rediscover.novice;";
    FileBytes.write(given.resolve("Lid.java"), correct + "\nclass Lid {}\n");
    FileBytes.write(given.resolve("Crate.java"), correct + "\nclass Crate { Lid lid; }\n");
    Path edited = week.module().resolve(file);
    FileBytes.write(edited, Files.readString(edited).replace(correct, line));
    assertThat(String.join("\n", new ModuleCompiler(week).compile()))
        .contains(headline, "week01-toy/" + file, correct)
        .doesNotContain("import");
  }

  @Test
  void scratchFileWithoutAPackageLine_hidesNoOtherError() {
    Workspace week = week("", "return size();");
    FileBytes.write(week.module().resolve(FILE).resolveSibling("Try.java"), "class Try {}");
    assertThat(new ModuleCompiler(week).compile().getFirst()).contains("Box.java:8");
  }
}
