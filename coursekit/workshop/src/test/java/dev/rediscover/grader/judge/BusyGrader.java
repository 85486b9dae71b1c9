package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.submission.Compiler;
import dev.rediscover.grader.submission.Intake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The main class of a grader that never ends by itself: one submission runs forever, and the compiler needs
/// hours for another one.
final class BusyGrader {
  private static final String SIGN = "at-work";

  private BusyGrader() {}

  public static void main(String[] args) throws IOException {
    Path root = Path.of(args[0]);
    try (var court = new ToyCourt(root)) {
      CourseModule week = Course.at(root).find("week01").orElseThrow();
      Thread.ofPlatform().daemon().start(() -> compile(week));
      String code = "new java.io.FileOutputStream(\"" + SIGN + "\").close(); for (;;) {}";
      // It comes to this only if the submission ends.
      System.out.println(court.judge(code));
    }
  }

  /// Whether the submission has begun.
  ///
  /// @param temporary the grader's folder for temporary files
  static boolean isAtWork(Path temporary) {
    try (Stream<Path> all = Files.walk(temporary)) {
      return all.anyMatch(path -> path.endsWith(SIGN));
    } catch (IOException | UncheckedIOException changed) {
      return false;
    }
  }

  private static void compile(CourseModule week) {
    var intake = new Intake(week, StarterTree.of(week), type -> false, type -> false, false);
    try (var compiler = new Compiler(List.of())) {
      intake.take(Map.of("dev/rediscover/toy/Wide.java", wide()), compiler);
    }
  }

  /// A `switch` over all ways to fill a record but one: the compiler looks for the missing one.
  private static String wide() {
    int components = 11;
    var cases = new StringBuilder();
    for (int way = 1; way < 1 << components; way++) {
      var patterns = new StringBuilder();
      for (int i = 0; i < components; i++) {
        patterns.append(i == 0 ? "" : ", ").append((way >> i & 1) == 0 ? "A a" : "B b").append(i);
      }
      cases.append("case Row(").append(patterns).append(") -> ").append(way).append(";\n");
    }
    return String.format(
        Locale.ROOT,
        """
        package dev.rediscover.toy;
        class Wide {
          sealed interface Cell {}
          record A() implements Cell {}
          record B() implements Cell {}
          record Row(%s) {}
          int way(Row row) { return switch (row) { %s }; }
        }
        """,
        String.join(", ", IntStream.range(0, components).mapToObj(i -> "Cell c" + i).toList()),
        cases);
  }
}
