package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TextDecoder;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.workshop.starter.WriteStarters;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.io.FileUtils;

/// A course of one week with three exercises, in a folder of its own: what the proof is tried on.
///
/// Everything in it is true until a test changes a file.
public final class ToyCourse {
  /// The file with all exercises.
  public static final String COUNTER =
      "solutions/week01-toy/src/main/java/dev/rediscover/toy/Counter.java";

  /// The tests of all.
  public static final String TESTS = "week01-toy/src/test/java/dev/rediscover/toy/CounterTest.java";

  /// The folder of the lesson's pages.
  public static final String WEEK = "week01-toy/week1/";

  /// The wrong solutions.
  public static final String MUTANTS = "coursekit/workshop/src/main/resources/mutants/week01.txt";

  /// The glossary.
  public static final String GLOSSARY = "GLOSSARY.md";

  private final Path root;

  /// Lays the course out in `root`.
  public ToyCourse(Path root) {
    this.root = root;
    write("pom.xml", "<project><version>2.0.0</version></project>");
    write("week01-toy/pom.xml", "<project/>");
    write("week02-later/pom.xml", "<project/>");
    write("week02-later/week2/README.md", "Not built yet.\n");
    write("week01-toy/README.md", "See [week 1](week1/README.md).\n");

    write(COUNTER, resource("Counter.java.txt"));
    write(TESTS, resource("CounterTest.java.txt"));
    for (String page : List.of("README", "1.0-reset", "1.1-add", "1.2-full", "plan", "wrap-up")) {
      write(WEEK + page + ".md", resource("week1/" + page + ".md.txt"));
    }
    write("START-HERE.md", "## Time estimates\n");
    write(GLOSSARY, "| **AOF** | a |\n| **arena** | b |\n| **quorum** | c |\n");

    write(MUTANTS, mutants());
    compile();
    WriteStarters.write(course(), false, unused -> {});
  }

  private static String mutants() {
    var text = new StringBuilder(resource("mutants.txt"));
    for (int i = 2; i <= 12; i++) {
      text.append("\nmistake: counts by ").append(i).append('\n');
      text.append("file: Counter.java\nfind: count + by\nput: count + ")
          .append(i)
          .append(" * by\n");
      text.append("killed by: CounterTest#add_one_countsOne\n");
    }
    return text.toString();
  }

  private static String resource(String name) {
    return TextDecoder.decode(FileBytes.resource(ToyCourse.class, "/toy/" + name).orElseThrow());
  }

  /// The root of the course.
  public Path root() {
    return root;
  }

  /// The course as it lies there now.
  public Course course() {
    return Course.at(root);
  }

  /// Writes a file.
  public void write(String path, String text) {
    Texts.write(root.resolve(path), text);
  }

  /// Copies the files of a folder.
  void copy(String from, String to) throws IOException {
    FileUtils.copyDirectory(root.resolve(from).toFile(), root.resolve(to).toFile(), false);
  }

  /// The text of a file.
  public String read(String path) {
    return Texts.read(root.resolve(path));
  }

  /// Replaces a text that is in a file.
  public ToyCourse change(String path, String from, String to) {
    String text = read(path);
    if (!text.contains(from)) {
      throw new IllegalArgumentException(path + " has no " + from);
    }
    write(path, text.replace(from, to));
    return this;
  }

  /// Compiles the solution and the tests, as the build would have done, and writes the starters.
  public ToyCourse build() {
    compile();
    WriteStarters.write(course(), true, unused -> {});
    return this;
  }

  private void compile() {
    Path classes = root.resolve("solutions/week01-toy/target/classes");
    Path tests = root.resolve("solutions/week01-toy/target/test-classes");
    compile(root.resolve("solutions/week01-toy/src/main/java"), classes, List.of());
    compile(root.resolve("week01-toy/src/test/java"), tests, List.of(classes.toFile()));
  }

  static void compile(Path sources, Path target, List<File> before) {
    Map<String, String> texts = Texts.read(CourseModule.files(sources));
    var classpath = new ArrayList<>(before);
    classpath.addAll(MemoryCompiler.ownClasspath());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(texts, classpath);
    if (!compiled.error().isEmpty()) {
      throw new IllegalStateException(compiled.error());
    }
    Unchecked.run(() -> MemoryCompiler.write(compiled.classes(), target));
  }

  /// Runs a proof, or all with an empty name, and gives what it prints.
  public String prove(String proof, String... skip) {
    var out = new ByteArrayOutputStream();
    var print = new PrintStream(out, true, StandardCharsets.UTF_8);
    boolean held = Prove.prove(course(), proof, Set.of(skip), 2, 6, print);
    String text = out.toString(StandardCharsets.UTF_8);
    if (held != text.contains(" passed, 0 failed\n")) {
      throw new AssertionError("the result and the last line differ:\n" + text);
    }
    return text;
  }
}
