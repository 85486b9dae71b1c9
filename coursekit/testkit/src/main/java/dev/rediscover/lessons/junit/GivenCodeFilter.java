package dev.rediscover.lessons.junit;

import dev.rediscover.lessons.TestMarks;
import dev.rediscover.lessons.course.CourseTests;
import dev.rediscover.lessons.course.TestSelection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Leaves the course's tests of given code out of a learner's run. Tests that the learner wrote,
/// edited or named still run. `mvn verify` runs them all. JUnit loads it as a service.
@NullMarked
public final class GivenCodeFilter implements PostDiscoveryFilter {
  private final Path module;
  private final boolean isEnabled;
  private final TestSelection selection;
  private final Map<String, Boolean> originalByFile = new HashMap<>();

  /// Filters the tests of the module in the working directory.
  public GivenCodeFilter() {
    this(Path.of("").toAbsolutePath(), System.getProperties());
  }

  GivenCodeFilter(Path module, Properties options) {
    this.module = module;
    selection = TestSelection.parse("", options.getProperty("exercise", ""));
    isEnabled =
        options.getProperty("rediscover.module", "").startsWith("mine-")
            && !options.getProperty("rediscover.request", "").contains("verify")
            && options.getProperty("test", "").isEmpty();
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    boolean isLeftOut =
        test.getSource().orElse(null) instanceof MethodSource source
            && keepsOnlyExercisesOf(source.getClassName())
            && TestMarks.exercise(source).isEmpty()
            && !SelectionFilter.namesGivenStepOf(selection, test.getTags());
    return FilterResult.includedIf(!isLeftOut);
  }

  boolean keepsOnlyExercisesOf(String testClass) {
    return isEnabled
        && originalByFile.computeIfAbsent(
            "src/test/java/" + testClass.replaceFirst("\\$.*", "").replace('.', '/') + ".java",
            file -> CourseTests.isOriginal(module, file));
  }
}
