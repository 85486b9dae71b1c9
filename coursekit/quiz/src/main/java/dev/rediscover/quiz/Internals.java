package dev.rediscover.quiz;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reaches the classes and members of the reference that are not public. They are part of the
/// learner's starters, so the quiz cannot widen them.
@NullMarked
final class Internals {
  private Internals() {}

  /// Calls the only constructor of a class, whose name is given without `dev.rediscover.`.
  static Object create(String name, Object... arguments) {
    try {
      Constructor<?> only = Class.forName("dev.rediscover." + name).getDeclaredConstructors()[0];
      only.setAccessible(true);
      return only.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot create " + name, e);
    }
  }

  /// Calls the only method with that name and number of parameters. It returns the result, or the
  /// target if there is none.
  static Object call(Object target, String name, Object... arguments) {
    Stream<Method> methods =
        Stream.of(target.getClass().getDeclaredMethods())
            .filter(each -> each.getParameterCount() == arguments.length);
    Method method = methods.filter(each -> each.getName().equals(name)).findAny().orElseThrow();
    try {
      method.setAccessible(true);
      return Objects.requireNonNullElse(method.invoke(target, arguments), target);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot call " + name, e);
    }
  }

  static Object read(Object target, String name) {
    try {
      Field field = target.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(target);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot read " + name, e);
    }
  }
}
