package dev.rediscover.lessons.junit;

import dev.rediscover.lessons.TestMarks;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.limits.TestKind;
import java.lang.classfile.ClassFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.MethodDescriptor;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;
import org.junit.platform.engine.support.descriptor.MethodSource;

/// Runs the tests of a class from top to bottom, as one reads them, so that the first failure is
/// the simplest. Reflection promises no order; the class file has the source's. Simulations run last,
/// and among tests of one kind those of an earlier step run first.
public final class SourceOrder implements MethodOrderer {
  private static final Map<Class<?>, List<String>> METHODS = new ConcurrentHashMap<>();

  @Override
  public void orderMethods(MethodOrdererContext context) {
    context
        .getMethodDescriptors()
        .sort(
            Comparator.comparing((MethodDescriptor test) -> TestKind.of(test.getMethod()))
                .thenComparingInt(test ->
                    TestMarks.step(MethodSource.from(context.getTestClass(), test.getMethod())))
                .thenComparingInt(test -> place(test.getMethod())));
  }

  /// Where a method stands in its source file, counted from zero.
  static int place(java.lang.reflect.Method method) {
    return METHODS
        .computeIfAbsent(method.getDeclaringClass(), SourceOrder::methods)
        .indexOf(method.getName());
  }

  private static List<String> methods(Class<?> type) {
    String file = type.getName().substring(type.getPackageName().length() + 1) + ".class";
    return FileBytes.resource(type, file).stream()
        .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
        .map(method -> method.methodName().stringValue())
        .toList();
  }
}
