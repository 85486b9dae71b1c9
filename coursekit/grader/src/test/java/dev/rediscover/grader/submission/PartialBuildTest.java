package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.GraderFailure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(600)
class PartialBuildTest {
  private static final Compiler COMPILER = new Compiler(List.of());
  private static final Map<String, String> STARTER =
      Map.of(
          "A.java", "public class A { String f() { return \"starter\"; } }",
          "B.java", "public class B { String g(A a) { return \"starter\"; } }",
          "Given.java", "class Given { String h(A a, B b) { return a.f() + b.g(a); } }");
  private static final String B = "public class B { String g(A a) { return \"own\" + a.f(); } }";

  @AfterAll
  static void stopCompiler() {
    COMPILER.close();
  }

  /// Returns the excluded files, after checking that exactly those have the starter's code.
  private static List<String> excluded(Map<String, String> changes) {
    var submitted = new TreeMap<>(STARTER);
    submitted.putAll(changes);
    var build = new PartialBuild(STARTER, submitted, COMPILER);
    Compiler.Compiled compiled = build.compile();
    assertThat(compiled.error()).isEmpty();
    List<BrokenFile> broken = build.broken(_ -> List.of());
    assertThat(broken).allSatisfy(file -> assertThat(file.error()).isNotEmpty());
    List<String> paths = broken.stream().map(BrokenFile::path).toList();
    for (String type : List.of("A", "B")) {
      boolean isOwn = changes.containsKey(type + ".java") && !paths.contains(type + ".java");
      assertThat(new String(compiled.classes().get(type), StandardCharsets.ISO_8859_1))
          .contains(isOwn ? "own" : "starter");
    }
    return paths;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "public class A { String f() { return \"own\" } }",
        "public class A { String f() { return \"own\"; }",
        "public class A { String f() { return \"own\"; } } }",
        "public class A { String f() { return \"own\" + List.of(); } }",
        "public class A { String f() { } }",
        "<<<<<<< HEAD\npublic class A {}\n=======\n>>>>>>> main",
        "",
        "package elsewhere; public class A { String f() { return \"own\"; } }",
        "public class Renamed { String f() { return \"own\"; } }",
        "public class A { String f(int more) { return \"own\"; } }",
        "public class A { String f() throws Exception { return \"own\"; } }"
      })
  void brokenFile_isExcluded_andItsCallerIsKept(String source) {
    assertThat(excluded(Map.of("A.java", source, "B.java", B))).containsExactly("A.java");
  }

  @Test
  void brokenHelper_excludesOnlyTheFilesThatUseIt() {
    String user = "public class A { String f() { return \"own\" + new Helper(); } }";
    assertThat(excluded(Map.of("A.java", user, "B.java", B, "Helper.java", "class Helper {")))
        .containsExactly("A.java", "Helper.java");
  }

  @Test
  void backupCopyOfAClass_isExcluded_andTheOriginalIsKept() {
    assertThat(excluded(Map.of("B.java", B, "Aside.java", B.replace("public ", ""), "Old.java", B)))
        .containsExactly("Aside.java", "Old.java");
  }

  @Test
  void fileThatCrashesTheCompiler_isExcluded() {
    String deep = "class A { int deep = " + "(".repeat(99_999) + "1; }";
    assertThat(excluded(Map.of("A.java", deep, "B.java", B))).containsExactly("A.java");
  }

  @Test
  void starterThatDoesNotCompile_isAFailureOfTheGrader() {
    Map<String, String> starter = Map.of("A.java", "class A extends MissingLibrary {}");
    assertThatThrownBy(new PartialBuild(starter, starter, COMPILER)::compile)
        .isInstanceOf(GraderFailure.class);
  }
}
