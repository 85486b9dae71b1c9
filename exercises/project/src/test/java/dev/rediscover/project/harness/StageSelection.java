package dev.rediscover.project.harness;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.project.OptionalStages;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/// Applies `-Dstage` and `-Dfrom` when JUnit discovers the tests.
///
/// The stages of week 7 test Raft in a simulator and not the server, so they are independent of the
/// other weeks. An optional stage runs only if it is named.
public final class StageSelection implements PostDiscoveryFilter {
  private static final Set<String> DISCOVERED = ConcurrentHashMap.newKeySet();

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (!(test.getSource().orElse(null) instanceof MethodSource source)) {
      return FilterResult.included("not a check");
    }
    Optional<String> stage = stageOf(source.getJavaClass());
    stage.ifPresent(DISCOVERED::add);
    String last = System.getProperty("stage", "");
    String first = System.getProperty("from", "");
    boolean isExternal = ServerCommand.isExternal();
    if (stage.isEmpty()) {
      // The learner's own unit tests run unless stages or another server were asked for.
      return FilterResult.includedIf(last.isEmpty() && first.isEmpty() && !isExternal);
    }
    if (OptionalStages.contains(stage.get()) && !isRequested(stage.get(), test, first, last)) {
      return FilterResult.excluded("an optional stage that was not named");
    }
    // An invalid selection includes everything, so that the first check can report it.
    return FilterResult.includedIf(
        !isWellFormed(first, last) || isSelected(stage.get(), first, last));
  }

  /// Whether an optional stage may take part. `-Dstage` and `-Dfrom` then apply as usual.
  private static boolean isRequested(
      String stage, TestDescriptor check, String first, String last) {
    TestSelection selection = TestSelection.current();
    return OptionalStages.contains(first)
        || OptionalStages.contains(last)
        || (!selection.isAll() && selection.includes(stage))
        || !System.getProperty("test", "").isEmpty()
        || Boolean.getBoolean("rediscover.optional")
        || "solution-project".equals(System.getProperty("rediscover.module"))
        || hasOnlyOptionalStages(check);
  }

  /// An IDE sets no property when it runs one class, but then JUnit discovers no other stage.
  private static boolean hasOnlyOptionalStages(TestDescriptor check) {
    TestDescriptor engine = check.getParent().flatMap(TestDescriptor::getParent).orElseThrow();
    return engine.getChildren().stream()
        .flatMap(type -> type.getSource().stream())
        .flatMap(source ->
            source instanceof ClassSource type
                ? stageOf(type.getJavaClass()).stream()
                : Stream.of())
        .allMatch(OptionalStages::contains);
  }

  static Optional<String> stageOf(Class<?> type) {
    return Optional.ofNullable(type.getAnnotation(Exercise.class))
        .map(Exercise::value)
        .filter(id -> id.matches("p\\d\\.\\d"));
  }

  /// The same selection, optionally without week 7.
  public static boolean isSelected(String stage, String first, String last, boolean omitsRaft) {
    return isSelected(stage, first, last) && !(omitsRaft && ProjectTrack.isSimulated(stage));
  }

  /// Whether `-Dfrom=first -Dstage=last` covers the stage. An empty bound is open.
  public static boolean isSelected(String stage, String first, String last) {
    if (OptionalStages.contains(last)) {
      boolean isBase = ProjectTrack.week(stage) <= OptionalStages.BASE_WEEK;
      return (isBase || stage.equals(last)) && stage.compareTo(first) >= 0;
    }
    boolean isRaftClass = stage.startsWith("p7.");
    return (last.isEmpty() || (stage.compareTo(last) <= 0 && isRaftClass == last.startsWith("p7.")))
        && stage.compareTo(first) >= 0;
  }

  private static boolean isWellFormed(String first, String last) {
    return Stream.of(first, last).allMatch(id -> id.matches("|p[1-9]\\.[1-9]"))
        && (last.isEmpty() || first.compareTo(last) <= 0);
  }

  /// Throws if `-Dstage` or `-Dfrom` does not name a stage.
  static void validate() {
    String last = System.getProperty("stage", "");
    String first = System.getProperty("from", "");
    boolean isPartial = !System.getProperty("test", "").isEmpty();
    boolean exists = Stream.of(first, last).allMatch(id -> id.isEmpty() || DISCOVERED.contains(id));
    if (!isWellFormed(first, last) || (!exists && !isPartial)) {
      throw new AssertionError(
          "Name a stage, and make sure that --from (-Dfrom) does not come after it. The stages are "
              + String.join(", ", new TreeSet<>(DISCOVERED)));
    }
  }
}
