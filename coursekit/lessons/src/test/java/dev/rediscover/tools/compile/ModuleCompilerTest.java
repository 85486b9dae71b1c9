package dev.rediscover.tools.compile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.source.SourceEncoding;
import dev.rediscover.tools.workspace.ToyRepository;
import dev.rediscover.tools.workspace.Workspace;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleCompilerTest {
  private static final String TEST =
      """
      package toy;

      class CounterTest {
        @org.junit.jupiter.api.Test
        void add_twice_countsTwo() {
          var counter = new Counter();
          counter.add("a");
          counter.add("a");
          if (counter.size() != 1) {
            throw new AssertionError("size");
          }
        }
      }
      """;

  @TempDir private Path folder;

  private Workspace workspace(String module, Path... layers) {
    var path = new ArrayList<>(List.of(layers));
    path.addAll(ToyRepository.LIBRARIES);
    return new Workspace(folder, folder.resolve(module), path, Map.of());
  }

  private Path source(String path, String body) {
    Path file = folder.resolve(path.replace(":", "/java/toy/") + ".java");
    FileBytes.write(file, "package toy;\n" + body);
    return file;
  }

  /// Each call has a compiler of its own, like each `./course test`.
  private static List<String> compile(Workspace workspace) {
    return new ModuleCompiler(workspace).compile();
  }

  @Test
  void compile_afterABodyChanged_writesOnlyThatFile_andRepairsForeignChanges() throws IOException {
    Workspace week = workspace("week01-toy");
    source("week01-toy/src/main:A", "class A { Object f() { return new Object() {}; } }");
    Path b = source("week01-toy/src/main:B", "class B {}");
    source("week01-toy/src/test:ATest", "class ATest { A a; }");
    assertThat(compile(week)).isEmpty();
    Path a = week.classes().resolve("toy/A.class");
    byte[] old = Files.readAllBytes(a);
    List<Path> others =
        List.of(
            week.classes().resolve("toy/B.class"), week.testClasses().resolve("toy/ATest.class"));
    for (Path other : others) {
      Files.setLastModifiedTime(other, FileTime.fromMillis(0));
    }

    source("week01-toy/src/main:A", "class A { Object f() { return \"edited\"; } }");
    assertThat(compile(week)).isEmpty();
    assertThat(others).allMatch(other -> other.toFile().lastModified() == 0);
    assertThat(a).content(ISO_8859_1).contains("edited");
    assertThat(a.resolveSibling("A$1.class")).doesNotExist();

    Files.write(a, old);
    Files.delete(others.getLast());
    assertThat(compile(week)).isEmpty();
    assertThat(a).content(ISO_8859_1).contains("edited");
    assertThat(others.getLast()).exists();

    Files.delete(b);
    Files.writeString(week.module().resolve("target/course/test.state"), "damaged\n\t\t\n");
    assertThat(compile(week)).isEmpty();
    assertThat(others.getFirst()).doesNotExist();
  }

  /// Only a newer JDK has that method, and writes newer class files.
  @Test
  void compile_onAnyJdk_isForRelease25() throws IOException {
    Workspace week = workspace("week01-toy");
    source("week01-toy/src/main:A", "class A {}");
    assertThat(compile(week)).isEmpty();
    assertThat(ClassFile.of().parse(week.classes().resolve("toy/A.class")).majorVersion())
        .isEqualTo(ClassFile.JAVA_25_VERSION);

    String call = "java.util.Comparator.<String>naturalOrder().max(\"a\", \"b\")";
    source("week01-toy/src/main:A", "class A { String s = " + call + "; }");
    assertThat(compile(week)).first().asString().startsWith("week01-toy does not compile: A.java");
  }

  @Test
  void compile_afterALayerChanged_recompilesWhatDependsOnIt() {
    Workspace week = workspace("week02-toy", folder.resolve("week01-toy/target/classes"));
    String layer = "class A { static final String C = \"first\"; static void f() {} }";
    source("week01-toy/src/main:A", layer);
    source("week02-toy/src/main:B", "class B { static final String C = A.C; { A.f(); } }");
    source("week02-toy/src/test:BTest", "class BTest { String c = B.C; }");
    assertThat(compile(week)).isEmpty();

    source("week01-toy/src/main:A", layer.replace("first", "second"));
    assertThat(compile(week)).isEmpty();
    assertThat(week.testClasses().resolve("toy/BTest.class"))
        .content(ISO_8859_1)
        .contains("second");

    source(
        "week01-toy/src/main:A",
        layer.replace("first", "second").replace("f()", "f() throws Exception"));
    assertThat(compile(week)).first().asString().startsWith("week02-toy does not compile: B.java");
  }

  @Test
  void compile_ignoresMacMetadata_andExplainsEncodings() throws IOException {
    Workspace week = workspace("week01-toy");
    Path file = source("week01-toy/src/main:A", "class A {}");
    long stamp = Fingerprint.stamp(week.module().resolve("src"));
    Files.write(file.resolveSibling("._A.java"), new byte[] {0, 5, 22, 7, -1});
    assertThat(compile(week)).isEmpty();
    assertThat(Fingerprint.stamp(week.module().resolve("src"))).isEqualTo(stamp);

    String name = "week01-toy/src/main/java/toy/A.java";
    Files.writeString(file, "\uFEFFclass A {}");
    assertThat(compile(week))
        .containsExactly(name + " starts with a byte order mark: save it as UTF-8 without BOM.");
    assertThat(SourceEncoding.firstProblem(folder, ModuleSources.of(week.module())).stream())
        .as("the line that Maven's compile screen prints")
        .isEqualTo(compile(week));
    for (Charset charset :
        List.of(ISO_8859_1, StandardCharsets.UTF_16, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, "class A {} // Gr\u00fc\u00dfe", charset);
      assertThat(compile(week))
          .containsExactly(name + " is not UTF-8: save it with the encoding UTF-8.");
    }
  }

  @Test
  void compile_ofAReferenceModule_writesNothing() {
    source("solutions/week01-toy/src/main:A", "does not compile");
    Workspace reference = workspace("solutions/week01-toy");
    assertThat(compile(reference)).isEmpty();
    assertThat(reference.module().resolve("target")).doesNotExist();
  }

  @Test
  void compile_hidesTheTestKitsLibrariesFromMainSources_asMavenDoes() {
    for (String type :
        List.of(
            "org.apache.commons.io.FileUtils",
            "org.apache.commons.lang3.StringUtils",
            "org.apache.commons.text.WordUtils",
            "com.google.gson.Gson")) {
      source("week01-toy/src/main:A", "class A { " + type + " field; }");
      assertThat(compile(workspace("week01-toy"))).as(type).isNotEmpty();
    }
    Workspace withGson =
        workspace("week01-toy").with(Workspace.RUNTIME_JARS, ToyRepository.LIBRARIES.toString());
    assertThat(compile(withGson)).isEmpty();
  }

  @Test
  void compile_ofAnError_isItsScreen() {
    var toy = new ToyRepository(folder);
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace("1 + before", "1 + befor"));
    assertThat(compile(workspace("week01-toy")))
        .first()
        .isEqualTo(
            "week01-toy does not compile: Counter.java:15, cannot find symbol: method befor(java.lang.String)");
  }

  @Test
  void compile_afterAMethodThatTestsNeedIsGone_saysSo() {
    var toy = new ToyRepository(folder);
    FileBytes.write(toy.module.resolve("src/test/java/toy/CounterTest.java"), TEST);
    var compiler = new ModuleCompiler(workspace("week01-toy"));
    assertThat(compiler.compile()).isEmpty();
    FileBytes.write(toy.counter, ToyRepository.SOLVED.replace("int size()", "int many()"));
    assertThat(compiler.compile())
        .first()
        .asString()
        .contains("The tests of week01-toy need")
        .contains("size()");
  }

  @Test
  void compile_usesAnEditedGivenFile_andRefusesACopyOfIt() throws IOException {
    Workspace week = workspace("week01-toy");
    Path user = week.classes().resolve("toy/B.class");
    source("week01-toy/src/given:A", "class A { static final String C = \"shipped\"; }");
    source("week01-toy/src/given:B", "class B { String c = A.C; }");
    assertThat(compile(week)).isEmpty();

    source("week01-toy/src/given:A", "class A { static final String C = \"edited\"; }");
    Path copy = source("week01-toy/src/main:A", "class A { static final String C = \"\"; }");
    assertThat(compile(week))
        .startsWith(
            "week01-toy does not compile: A.java exists twice",
            "  given     week01-toy/src/given/java/toy/A.java",
            "  copy      week01-toy/src/main/java/toy/A.java");

    Files.delete(copy);
    assertThat(compile(week)).isEmpty();
    assertThat(user).content(StandardCharsets.ISO_8859_1).contains("edited");
  }

  @Test
  void compile_withAStrayCopyOfAGivenFile_namesItInEitherRoot() throws IOException {
    source("week01-toy/src/given:A", "class A {}");
    for (String root : List.of("main", "given")) {
      Path copy = source("week01-toy/src/" + root + ":A 2", "class A {}");
      assertThat(compile(workspace("week01-toy")).getFirst())
          .startsWith(SourcePaths.pathIn(folder, copy) + " is a copy of A.java");
      Files.delete(copy);
    }
  }

  @Test
  void compile_withACopyOfASourceFile_namesItInOneLine() throws IOException {
    Workspace week = workspace("week01-toy");
    Path main = source("week01-toy/src/main:A", "public final class A {}");
    Path test = source("week01-toy/src/test:B", "class B {}");
    for (Path original : List.of(main, test)) {
      for (String name : List.of("X 2", "X - Copy", "X (1)", "X[1] #5%", "X_old", "../toy 2/X")) {
        String file = name.replace("X", original.equals(main) ? "A" : "B") + ".java";
        Path copy = original.resolveSibling(file).normalize();
        FileBytes.write(copy, Files.readString(original));
        assertThat(compile(week))
            .singleElement()
            .asString()
            .startsWith(
                SourcePaths.pathIn(folder, copy) + " is a copy of " + original.getFileName())
            .contains("move it out of src");
        Files.delete(copy);
      }
    }
    source("week01-toy/src/main:my notes", "class Notes {}");
    assertThat(compile(week)).isEmpty();
    source("week01-toy/src/main:my notes", "class Notes { int i = true; }");
    assertThat(compile(week).getFirst()).contains("does not compile: my notes.java:2");
  }
}
