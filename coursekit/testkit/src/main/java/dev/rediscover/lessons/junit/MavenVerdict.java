package dev.rediscover.lessons.junit;

import dev.rediscover.lessons.board.Layers;
import dev.rediscover.lessons.board.RunResult;
import dev.rediscover.lessons.board.RunVerdict;
import dev.rediscover.lessons.build.TestClasses;
import dev.rediscover.lessons.build.TestNames;
import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.io.FileBytes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Tells the build of a learner's module whether its tests have passed. `coursekit/verdict` reads
/// the file that `coursekit/starter-parent` names.
@NullMarked
final class MavenVerdict {
  private MavenVerdict() {}

  /// A run also fails if a part of its selection has matched nothing, which Surefire ignores.
  static void write(RunResult run, TestPlan plan) {
    String file = System.getProperty("rediscover.verdict", "");
    if (file.isEmpty()) {
      return;
    }
    boolean isOnlyModule = System.getProperty("rediscover.request", "").matches(".* \\[[^,]+]");
    List<String> errors = isOnlyModule ? unmatched(run, plan) : List.of();
    errors.forEach(System.out::println);
    FileBytes.write(Path.of(file), String.valueOf(RunVerdict.succeeds(run) && errors.isEmpty()));
  }

  private static List<String> unmatched(RunResult run, TestPlan plan) {
    String pattern = System.getProperty("test", "");
    if (!pattern.isEmpty()) {
      var names =
          new TestNames(new TestClasses(run.folder().resolve("target/test-classes")).names());
      return names.wrong(run.module(), pattern, Layers.ofThisRun().flags());
    }
    List<TestIdentifier> tests =
        plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream()).toList();
    Stream<String> weeks =
        run.selection().weeks().stream()
            .filter(week -> !selectsAny(new TestSelection(List.of(week), List.of()), tests))
            .map(week -> "week" + week);
    Stream<String> exercises =
        run.selection().exercises().stream()
            .filter(id -> !selectsAny(new TestSelection(List.of(), List.of(id)), tests));
    return Stream.concat(weeks, exercises)
        .map(word ->
            run.module() + " has no tests for " + word + ". Run: " + CourseCommand.of("test", word))
        .toList();
  }

  private static boolean selectsAny(TestSelection selection, List<TestIdentifier> tests) {
    return tests.stream()
        .anyMatch(test ->
            test.getSource().orElse(null) instanceof MethodSource source
                && SelectionFilter.selects(selection, source, test.getTags()));
  }
}
