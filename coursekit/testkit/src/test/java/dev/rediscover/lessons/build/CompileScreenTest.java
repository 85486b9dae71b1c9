package dev.rediscover.lessons.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompileScreenTest {
  private static final String MAIN = "week01-cache/src/main/java/dev/rediscover/";
  private static final String GIVEN = "week01-cache/src/given/java/dev/rediscover/";
  private static final String TESTS = "week01-cache/src/test/java/dev/rediscover/";
  private static final String UNDO = "  undo      " + CourseCommand.PROGRAM + " restore ";

  @TempDir private Path root;

  @BeforeEach
  void aModule() throws IOException {
    write(MAIN + "bytes/Slice.java", "package dev.rediscover.bytes;\npublic class Slice {}\n");
    write(
        MAIN + "store/Dict.java", "package dev.rediscover.store;\nclass Dict {\n  Slice key;\n}\n");
    write(
        TESTS + "store/DictTest.java",
        "package dev.rediscover.store; class DictTest {\n    dict.bucketCount();\n}\n");
  }

  private void write(String file, String text) {
    FileBytes.write(root.resolve(file), text);
  }

  private CompileScreen screen(
      String file, int line, int column, String message, String... details) {
    var error = new CompileError(root.resolve(file), line, column, message, List.of(details));
    return new CompileScreen(root, root.resolve("week01-cache"), List.of(error));
  }

  /// The screen of a symbol that the compiler cannot find.
  private CompileScreen missing(String file, int line, int column, String... details) {
    return screen(file, line, column, "cannot find symbol", details);
  }

  @Test
  void ofSources_anImportIsMissing_saysWhich() {
    var screen =
        missing(MAIN + "store/Dict.java", 3, 3, "symbol:   class Slice", "location: class Dict");

    assertThat(screen.ofSources(""))
        .containsExactly(
            "week01-cache does not compile: Dict.java:3, cannot find symbol: class Slice",
            "  file      " + MAIN + "store/Dict.java",
            "  line 3    Slice key;\n            ^",
            "  location  class Dict",
            "  hint      put  import dev.rediscover.bytes.Slice;  at the top of the file");
  }

  @ParameterizedTest
  @CsvSource({
    "class Ticker, import dev.rediscover.time.Ticker;",
    "class ArrayList, import java.util.ArrayList;",
    "variable Slcie, did you mean Slice?"
  })
  void ofSources_givenJdkOrMisspelledClass_isSuggested(String symbol, String hint) {
    write(GIVEN + "time/Ticker.java", "package dev.rediscover.time;\npublic class Ticker {}\n");
    var screen = missing(MAIN + "store/Dict.java", 3, 3, "symbol: " + symbol);
    assertThat(screen.ofSources("").getLast()).contains(hint);
  }

  @Test
  void deletedGivenFile_isNamedAsTheCause() throws Exception {
    String file = GIVEN + "time/Ticker.java";
    write(file, "class Ticker {}\n");
    commitAll();
    Files.delete(root.resolve(file));
    assertThat(missing(TESTS + "store/DictTest.java", 2, 5, "symbol: class Ticker").ofTests())
        .contains(UNDO + file);
    assertThat(screen(MAIN + "store/Dict.java", 3, 3, "incompatible types").ofSources(""))
        .contains("  see       git diff " + file);
  }

  @Test
  void ofSources_manyErrors_saysTheFirstAndHowManyMore() {
    Path file = root.resolve(MAIN + "store/Dict.java");
    var error = new CompileError(file, 3, 12, "';' expected", List.of());
    var screen =
        new CompileScreen(root, root.resolve("week01-cache"), List.of(error, error, error));

    assertThat(screen.ofSources(""))
        .containsExactly(
            "week01-cache does not compile: Dict.java:3, ';' expected",
            "  file      " + MAIN + "store/Dict.java",
            "  line 3    Slice key;\n                     ^",
            "(and 2 more errors: fix this one first)");
  }

  @Test
  void ofSources_aLongLine_isCutToAWindow() throws IOException {
    write(MAIN + "store/Dict.java", "x".repeat(500) + "Y" + "z".repeat(500) + "\n");

    String[] lines =
        screen(MAIN + "store/Dict.java", 1, 501, "';' expected").ofSources("").get(2).split("\n");

    assertThat(lines[0]).hasSizeLessThanOrEqualTo(100);
    assertThat(lines[0].charAt(lines[1].indexOf('^'))).isEqualTo('Y');
  }

  @Test
  void ofTests_aMethodWasRemoved_saysWhichAndHowToGetItBack() throws Exception {
    commitAll();
    write(MAIN + "store/Dict.java", "package dev.rediscover.store;\nclass Dict {}\n");

    var screen =
        missing(
            TESTS + "store/DictTest.java",
            2,
            9,
            "symbol:   method bucketCount()",
            "location: variable dict of type dev.rediscover.store.Dict");

    assertThat(screen.ofTests())
        .startsWith("The tests of week01-cache need Dict.bucketCount(), which no longer exists.")
        .contains(
            "  see       git diff " + MAIN + "store/Dict.java", UNDO + MAIN + "store/Dict.java");
  }

  @Test
  void ofTests_aClassWasRemoved_saysWhichAndHowToGetItBack() throws Exception {
    commitAll();
    Files.delete(root.resolve(MAIN + "store/Dict.java"));

    var screen = missing(TESTS + "store/DictTest.java", 2, 5, "symbol: class Dict");

    assertThat(screen.ofTests())
        .startsWith("The tests of week01-cache need the class Dict, which no longer exists.")
        .contains(UNDO + MAIN + "store/Dict.java");
  }

  @Test
  void ofTests_theTestWasEdited_saysSo() throws Exception {
    commitAll();
    write(TESTS + "store/DictTest.java", "class DictTest {\n    foo();\n}\n");

    var screen = missing(TESTS + "store/DictTest.java", 2, 5, "symbol: method foo()");

    assertThat(screen.ofTests())
        .startsWith("DictTest.java:2 does not compile: cannot find symbol: method foo()")
        .contains(UNDO + TESTS + "store/DictTest.java");
  }

  private void commitAll() throws Exception {
    Assumptions.assumeTrue(git("init", "-q"), "there is no git");
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@example", "commit", "-qm", "as it came");
  }

  private boolean git(String... arguments) throws Exception {
    var command = new java.util.ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(arguments));
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
