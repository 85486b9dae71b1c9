package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.Locale;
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

    write(MUTANTS, resource("mutants.txt"));
    for (int i = 2; i <= 12; i++) {
      addMutant("counts by " + i, "count + by", "count + " + i + " * by", "add_one_countsOne");
    }
    compile();
    WriteStarters.write(course(), false, unused -> {});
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

  /// Adds a text to the end of a file.
  void append(String path, String text) {
    write(path, read(path) + text);
  }

  /// Adds a mutant of the counter, which a method of `CounterTest` should kill.
  void addMutant(String mistake, String find, String put, String killer) {
    String entry =
        "\nmistake: %s\nfile: Counter.java\nfind: %s\nput: %s\nkilled by: CounterTest#%s\n";
    append(MUTANTS, String.format(Locale.ROOT, entry, mistake, find, put, killer));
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

  /// Compiles the files of a folder into another, with `before` in front of the tests' class path.
  public static void compile(Path sources, Path target, List<File> before) {
    Map<String, byte[]> classes = compile(Texts.read(CourseModule.files(sources)), before);
    Unchecked.run(() -> MemoryCompiler.write(classes, target));
  }

  /// The same in memory.
  public static Map<String, byte[]> compile(Map<String, String> sources, List<File> before) {
    var classpath = new ArrayList<>(before);
    classpath.addAll(MemoryCompiler.ownClasspath());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(sources, classpath);
    assertThat(compiled.error()).isEmpty();
    return compiled.classes();
  }

  /// Runs a proof, or all with an empty name, and gives what it prints.
  public String prove(String proof, String... skip) {
    return prove(course(), proof, Set.of(skip), 6);
  }

  static String prove(Course course, String proof, Set<String> skip, int limitSeconds) {
    var out = new ByteArrayOutputStream();
    var print = new PrintStream(out, true, StandardCharsets.UTF_8);
    boolean held = Prove.prove(course, proof, skip, 2, limitSeconds, print);
    String text = out.toString(StandardCharsets.UTF_8);
    if (held != text.contains(" passed, 0 failed\n")) {
      throw new AssertionError("the result and the last line differ:\n" + text);
    }
    return text;
  }
}
