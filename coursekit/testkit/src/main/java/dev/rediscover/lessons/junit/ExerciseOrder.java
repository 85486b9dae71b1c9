package dev.rediscover.lessons.junit;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.limits.TestKind;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/// Runs the classes exercise after exercise, and of an exercise first the class that says what it is
/// worth: it has the simplest tests, so the first failure is one of them. The others follow by name.
/// Classes with simulations run last, and those of an earlier step before those of a later one.
/// The classes that start real servers follow all others, in the same order.
public final class ExerciseOrder implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context
        .getClassDescriptors()
        .sort(
            Comparator.comparing(ExerciseOrder::startsServers)
                .thenComparing(ExerciseOrder::exercise, ExerciseId.IN_ORDER)
                .thenComparing(type -> TestKind.hasSimulation(type.getTestClass()))
                .thenComparingInt(ExerciseOrder::firstStep)
                .thenComparing(Comparator.comparingInt(ExerciseOrder::points).reversed())
                .thenComparing(type -> type.getTestClass().getName()));
  }

  private static boolean startsServers(ClassDescriptor type) {
    return TestKind.startsServers(type.getTestClass());
  }

  /// A class that names no exercise runs with the earliest exercise of its methods.
  private static String exercise(ClassDescriptor type) {
    return type.findAnnotation(Exercise.class)
        .map(Exercise::value)
        .or(() ->
            Stream.of(type.getTestClass().getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(Exercise.class)))
                .map(Exercise::value)
                .min(ExerciseId.IN_ORDER))
        .orElse("");
  }

  private static int firstStep(ClassDescriptor type) {
    return Stream.concat(
            type.findAnnotation(Step.class).stream(),
            Stream.of(type.getTestClass().getDeclaredMethods())
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(Step.class))))
        .mapToInt(Step::value)
        .min()
        .orElse(0);
  }

  private static int points(ClassDescriptor type) {
    return type.findAnnotation(Exercise.class).map(Exercise::points).orElse(0);
  }
}
