package dev.rediscover.workshop.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The list of exempt files only shrinks, and the text checks report what they should.
class LintTest {
  /// Lower this number when a file leaves the list. Never raise it.
  private static final int EXEMPT_FILES = 1859;

  @Test
  void exemptList_namesExistingFiles_andHasNotGrown() throws IOException {
    List<String> exempt = LintScope.exempt();
    assertThat(exempt.stream().filter(name -> !Files.exists(Repository.root().resolve(name))))
        .as("exempt files that were deleted or moved: remove or update their lines")
        .isEmpty();
    assertThat(exempt.stream().filter(name -> name.endsWith(".java")).count())
        .as("Java files in lint-exempt.txt")
        .isEqualTo(EXEMPT_FILES);
    assertThat(exempt).filteredOn(name -> !name.endsWith(".java")).hasSize(58);
  }

  @Test
  void newFiles_areLinted_andOldOnesAreNot() throws IOException {
    assertThat(LintScope.lintedFiles())
        .extracting(file -> file.getFileName().toString())
        .contains("LintTest.java", "RaftSession.java", "QuietMaven.java")
        .doesNotContain("Dict.java");
  }

  @Test
  void fileThatMavenDoesNotCompile_isLintedWithTheOthersOfItsKind(@TempDir Path classes)
      throws IOException {
    Files.createFile(classes.resolve("A.class"));
    Files.createFile(classes.resolve("B.class"));
    List<Path> all =
        Stream.of("A", "B", "C", "D")
            .map(name -> Repository.root().resolve("any/src/test/java/" + name + ".java"))
            .toList();
    List<String> folders = List.of(classes.toString());

    assertThat(LintScope.compilable(all.subList(0, 1), all, folders)).containsExactly(all.get(0));
    assertThat(LintScope.compilable(all.subList(2, 3), all, folders)).isEqualTo(all.subList(2, 4));
  }

  @Test
  void formattingInTheDefaultLocale_isAFinding(@TempDir Path folder) throws IOException {
    assertThat(checkCompiled(folder, "String.format(java.util.Locale.ROOT, \"%d\", 1)")).isEmpty();
    assertThat(checkCompiled(folder, "\"%d\".formatted(1)"))
        .anyMatch(line -> line.contains("Uses default locale"))
        .anyMatch(line -> line.contains("A.java:1"));
  }

  private static List<String> checkCompiled(Path folder, String expression) throws IOException {
    Path source = folder.resolve("A.java");
    Files.writeString(source, "class A { String text = " + expression + "; }");
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString()))
        .isZero();
    return ForbiddenApis.check(folder);
  }

  @Test
  void unformattedOrInvalidSource_isAFinding() {
    assertThat(Lint.checkFormat("A.java", "class A {}\n")).isEmpty();
    assertThat(Lint.checkFormat("A.java", "class  A {}\n"))
        .contains("A.java: run `./course author format`");
    assertThat(Lint.checkFormat("A.java", "class A {\n  int = 1;\n}\n"))
        .hasValueSatisfying(finding -> assertThat(finding).startsWith("A.java:2:"));
  }

  @Test
  void mainSource_needsNullMarked_andEveryFileShortLines() {
    assertThat(Lint.checkText("a/src/main/A.java", List.of("class A {}", "x".repeat(101))))
        .containsExactly(
            "a/src/main/A.java: a new main source must be @NullMarked",
            "a/src/main/A.java:2: longer than 100 columns");
    assertThat(Lint.checkText("a/src/test/A.java", List.of("class A {}"))).isEmpty();
  }
}
