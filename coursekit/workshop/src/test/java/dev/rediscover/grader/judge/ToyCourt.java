package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// A court for the toy course. Nobody looks through the classes that it judges.
final class ToyCourt implements AutoCloseable {
  private final Workbench bench;
  private final Court court;

  /// @param root an empty folder for the course
  ToyCourt(Path root) {
    var toy = new ToyCourse(root);
    CourseModule week = toy.course().find("week01").orElseThrow();
    bench = new Workbench(toy.course(), 1, 120);
    var limits = new Limits(60, 300, 256, 200, 4, 16, 1);
    court = new Court(week, bench.tests(week), Map.of(), bench.testClasses(week), limits, Map.of());
    court.remember(List.of(), Map.of());
  }

  /// Builds a server with a shell script, and returns the error.
  String build(String script) {
    String config = "build = sh build.sh\nrun = sh build.sh";
    try (BuiltServer built = court.build(Map.of("course.conf", config, "build.sh", script))) {
      return built.error();
    }
  }

  /// Judges a counter that never counts, with some code in the method that the tests call first.
  Map<String, TestResult> judge(String code) {
    String counter =
        String.format(
            Locale.ROOT,
            """
            package dev.rediscover.toy;
            public final class Counter {
              public static final int MOST = 100;
              public void reset() { try { %s } catch (Throwable e) { told = e.toString(); } }
              private String told = "";
              public void add(int by) { reset(); throw new AssertionError(told); }
              public boolean isFull() { return false; }
              public int count() { return 7; }
            }
            """,
            code);
    var sources = Map.of("dev/rediscover/toy/Counter.java", counter);
    return court.judge(ToyCourse.compile(sources, List.of()), Map.of(), List.of());
  }

  @Override
  public void close() throws IOException {
    court.close();
    bench.close();
  }
}
