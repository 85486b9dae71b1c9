package dev.rediscover.lessons.limits;

import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.build.TestBytecode;
import dev.rediscover.lessons.io.FileBytes;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.Property;
import org.jspecify.annotations.NullMarked;

/// The kinds of test, from the one whose failure is easiest to read to the hardest.
@NullMarked
public enum TestKind {
  EXAMPLE,
  LARGE_EXAMPLE,
  PROPERTY,
  /// A test that runs the simulator or Lincheck, directly or through a helper class in its package.
  SIMULATION,
  /// A test on real servers, whose class is a [LargeTest].
  SERVER;

  private static final Map<Class<?>, Set<String>> SIMULATING = new ConcurrentHashMap<>();

  public static TestKind of(Method test) {
    if (startsServers(test.getDeclaringClass())) {
      return SERVER;
    }
    if (simulatingMethods(test.getDeclaringClass()).contains(test.getName())) {
      return SIMULATION;
    }
    if (test.isAnnotationPresent(Property.class)) {
      return PROPERTY;
    }
    return test.isAnnotationPresent(LargeTest.class) ? LARGE_EXAMPLE : EXAMPLE;
  }

  public static boolean startsServers(Class<?> type) {
    return type.isAnnotationPresent(LargeTest.class);
  }

  public static boolean hasSimulation(Class<?> type) {
    return !simulatingMethods(type).isEmpty();
  }

  private static Set<String> simulatingMethods(Class<?> type) {
    return SIMULATING.computeIfAbsent(type, TestKind::scan);
  }

  private static Set<String> scan(Class<?> type) {
    String self = type.getName().replace('.', '/');
    var parsed = new HashMap<String, Optional<ClassModel>>();
    Function<String, Optional<ClassModel>> classes =
        name -> parsed.computeIfAbsent(name, _ -> readBeside(type, name));
    return classes.apply(self).stream()
        .flatMap(model -> model.methods().stream())
        .filter(method -> method.findAttribute(Attributes.runtimeVisibleAnnotations()).isPresent())
        .map(method -> method.methodName().stringValue())
        .filter(name -> new TestBytecode(classes, self, name).calls(TestKind::explores))
        .collect(Collectors.toSet());
  }

  private static boolean explores(String text) {
    return text.contains("dev/rediscover/simulator/Simulation") || text.contains("/lincheck/");
  }

  /// Reads the test's class, or a class of its package that names the simulator or Lincheck.
  /// Following calls into the code under test would slow down every board.
  private static Optional<ClassModel> readBeside(Class<?> test, String name) {
    String binaryName = name.replace('/', '.');
    if (!binaryName.startsWith(test.getPackageName())) {
      return Optional.empty();
    }

    return FileBytes.resource(test, "/" + name + ".class")
        .filter(bytes ->
            binaryName.equals(test.getName())
                || explores(new String(bytes, StandardCharsets.ISO_8859_1)))
        .map(bytes -> ClassFile.of().parse(bytes));
  }
}
