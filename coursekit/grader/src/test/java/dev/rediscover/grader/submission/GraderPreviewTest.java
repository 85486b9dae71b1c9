package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.inspection.GraderPreview;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The board reports what the grader refuses, in a folder that has no reference solution.
@Timeout(120)
class GraderPreviewTest {
  private static final String DICT = "dev.rediscover.store.Dict";

  private final Course course = Course.at(Repository.root());

  @TempDir private Path root;

  @Test
  void boardAndGraderRefuseTheSameMethods() throws IOException {
    String code =
        """
        class Dict {
          static final boolean DEBUG = System.getenv("DEBUG") != null;
          void logs() { System.getLogger("").log(System.Logger.Level.INFO, ""); }
          void exits() { System.exit(1); }
          void redirects() { System.setOut(System.err); }
          Object caller() { return new Error().getStackTrace()[1]; }
          Object record() { return new java.util.logging.LogRecord(null, ""); }
          Object file() throws IOException { return new java.util.logging.FileHandler("log"); }
          Supplier<Object> handlers() { return java.util.logging.Logger.getGlobal()::getHandlers; }
          Consumer<PrintStream> frames() { return new Error()::printStackTrace; }
          void filters() { java.util.logging.Logger.getGlobal().setFilter(record -> true); }
          void bundles() { java.util.logging.Logger.getGlobal().setResourceBundle(null); }
          public boolean equals(Object other) { return true; }
        }
        """;
    List<String> board = preview("week01-cache", DICT, code);

    var reference = new Reference(course.find("week01").orElseThrow().classes());
    Path file = root.resolve("week01-cache/target/classes/dev/rediscover/store/Dict.class");
    var scanned = new Scan(reference, _ -> false, false).scan(Files.readAllBytes(file));
    assertThat(board)
        .hasSize(10)
        .map(sentence -> sentence + " The grader didn't run it.")
        .isEqualTo(scanned.notes());
  }

  @Test
  void codeThatOnlyMainUsesIsNotReported() throws IOException {
    String code =
        """
        class Dict {
          public static void main(String[] args) { Runnable end = () -> quit(); new Scratch(); }
          private static void quit() { System.exit(0); }
        }
        class Scratch { Scratch() { System.exit(0); } }
        """;
    assertThat(preview("week01-cache", DICT, code)).isEmpty();
  }

  @Test
  void classesThatFailTheSubmissionAreReportedEvenIfUnused() throws IOException {
    assertThat(preview("week02-ttl-lru", DICT, "class Dict {} class Own extends ClassLoader {}"))
        .containsExactly(
            DICT + " has the name of one of the course's classes.",
            "Own is a java.lang.ClassLoader, which no solution needs.");
  }

  @Test
  void aLoggerSubclassCannotBeCreated() throws IOException {
    String code =
        """
        class Dict { Object log = new Own(); }
        class Own extends java.util.logging.Logger { Own() { super("", null); } }
        """;
    assertThat(preview("week01-cache", DICT, code))
        .singleElement()
        .asString()
        .startsWith("the constructor of Own uses java.util.logging.Logger");
  }

  @Test
  void aTraceFileMustBeInTheWorkingDirectory() throws IOException {
    String code =
        """
        class BasicRaft {
          Object inside() throws IOException { return new FileWriter("trace.log"); }
          Object outside(int id) throws IOException { return new FileWriter("/tmp/raft" + id); }
        }
        """;
    assertThat(preview("week07-raft", "dev.rediscover.raftnode.BasicRaft", code))
        .containsExactly("BasicRaft.outside uses /tmp/raft*, outside the working directory.");
  }

  @Test
  void ofAProjectOnlyTheCodeThatRaftUsesIsReported() throws IOException {
    String code =
        """
        class Raft {
          Object log = org.slf4j.LoggerFactory.getLogger(Raft.class);
          Callable<Object> tick() { return () -> Util.trace(); }
        }
        class Util {
          static Object trace() throws IOException { return new FileWriter("trace.log"); }
          static Object listen() throws IOException { return new ServerSocket(); }
        }
        """;
    assertThat(preview("exercises/project", "dev.rediscover.project.raft.Raft", code))
        .containsExactly("Util.trace uses java.io.FileWriter, which no solution needs.");
  }

  @Test
  void aFieldInitializerThatIsAddedToAGivenClassIsReported() throws IOException {
    String type = "dev.rediscover.consensus.Quiet";
    Texts.write(root.resolve("week07-raft/src/given/java/dev/rediscover/consensus/Quiet.java"), "");
    assertThat(preview("week07-raft", type, "class Quiet { int calls; }")).isEmpty();
    assertThat(preview("week07-raft", type, "class Quiet { Object log = System.out; }"))
        .containsExactly(type + " is given code, so a field that you add is not initialized.");
  }

  @Test
  void theReferenceSolutionsAreNotReported() {
    for (CourseModule module : course.taught()) {
      assertThat(GraderPreview.of(module.solutionHome(), getClass().getClassLoader())).isEmpty();
    }
  }

  private List<String> preview(String name, String type, String code) throws IOException {
    Path module = root.resolve(name);
    String path = type.replace('.', '/') + ".java";
    String source =
        "package " + type.replaceFirst("\\.\\w+$", "") + "; import module java.base;" + code;
    Texts.write(module.resolve("src/main/java").resolve(path), source);
    var compiled =
        new MemoryCompiler().compile(Map.of(path, source), MemoryCompiler.ownClasspath());
    assertThat(compiled.error()).isEmpty();
    Path classes = module.resolve("target/classes");
    MemoryCompiler.write(compiled.classes(), classes);
    try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      return GraderPreview.of(module, loader);
    }
  }
}
