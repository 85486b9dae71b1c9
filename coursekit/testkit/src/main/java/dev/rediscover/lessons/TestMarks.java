package dev.rediscover.lessons;

import java.lang.annotation.Annotation;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// Reads the course's annotations of a test from its method, its class or an enclosing class.
@NullMarked
public final class TestMarks {
  private TestMarks() {}

  /// The test's [Exercise], if it has one.
  public static Optional<Exercise> exercise(MethodSource test) {
    return AnnotationSupport.findAnnotation(test.getJavaMethod(), Exercise.class)
        .or(() -> onClass(test.getJavaClass(), Exercise.class));
  }

  /// The number of the test's [Step], or 0.
  public static int step(MethodSource test) {
    return withinExercise(test, Step.class).map(Step::value).orElse(0);
  }

  /// The number in the test's [SeeHint], or 0.
  public static int hint(MethodSource test) {
    return withinExercise(test, SeeHint.class).map(SeeHint::value).orElse(0);
  }

  /// A class's number refers to the page of the class's exercise, so a test of another exercise
  /// does not inherit it.
  private static <A extends Annotation> Optional<A> withinExercise(
      MethodSource test, Class<A> mark) {
    Optional<A> found = AnnotationSupport.findAnnotation(test.getJavaMethod(), mark);
    String id = exercise(test).map(Exercise::value).orElse("");
    for (Class<?> type = test.getJavaClass();
        found.isEmpty() && type != null;
        type = type.getEnclosingClass()) {
      if (onClass(type, Exercise.class).map(Exercise::value).orElse(id).equals(id)) {
        found = AnnotationSupport.findAnnotation(type, mark);
      }
    }
    return found;
  }

  private static <A extends Annotation> Optional<A> onClass(Class<?> innermost, Class<A> mark) {
    Optional<A> found = Optional.empty();
    for (Class<?> type = innermost;
        found.isEmpty() && type != null;
        type = type.getEnclosingClass()) {
      found = AnnotationSupport.findAnnotation(type, mark);
    }
    return found;
  }
}
