package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Progress;
import dev.rediscover.lessons.SelectionFilter;
import dev.rediscover.lessons.TestMarks;
import dev.rediscover.lessons.TestSelection;
import dev.rediscover.lessons.retired.RetiredExercises;
import java.nio.file.Path;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Chooses between the current and the retired tests of a replaced exercise, as their page says.
/// Tests that are named, or started by an IDE, always run. JUnit loads it as a service.
@NullMarked
public final class RetiredFilter implements PostDiscoveryFilter {
  private final boolean keepsAll;
  private final BiPredicate<String, String> runs;

  /// Filters the tests of the module in the working directory.
  public RetiredFilter() {
    Path here = Path.of("").toAbsolutePath();
    String artifact = System.getProperty("rediscover.module", "");
    boolean isLearners = artifact.startsWith("mine-");
    TestSelection selection = SelectionFilter.selectionHere();
    var retired =
        new RetiredExercises(isLearners ? here : here.resolve("../../" + here.getFileName()));
    keepsAll =
        artifact.isEmpty()
            || !System.getProperty("test", "").isEmpty()
            || (!isLearners && selection.isAll());
    // No retired test runs against the reference if some exercises are selected.
    runs =
        isLearners && !keepsAll
            ? retired.chooseTests(selection::includes, () -> Progress.read(here).retired().keySet())
            : (test, _) -> !retired.hasTest(test);
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (keepsAll || !(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.included("no version to choose");
    }
    String id = TestMarks.exercise(source).map(Exercise::value).orElse("");
    return FilterResult.includedIf(runs.test(source.getClassName(), id));
  }
}
