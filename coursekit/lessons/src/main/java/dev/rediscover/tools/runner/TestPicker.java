package dev.rediscover.tools.runner;

import dev.rediscover.lessons.build.TestClasses;
import dev.rediscover.lessons.build.TestPattern;
import dev.rediscover.lessons.course.ExerciseId;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.io.Fingerprint;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Picks the tests of a run as Surefire does. JUnit's filters then apply the selection.
@NullMarked
public final class TestPicker {
  private TestPicker() {}

  /// The tests for the properties `test`, `week` and `exercise`.
  static List<String> pick(Path testClasses, Map<String, String> properties) {
    String pattern = properties.getOrDefault("test", "");
    List<String> tests = pick(testClasses, pattern);
    List<String> exercises =
        TestSelection.values(properties.getOrDefault("exercise", "")).stream()
            .map(ExerciseId::exercise)
            .toList();
    boolean isOnlyExercises = pattern.isBlank() && properties.getOrDefault("week", "").isEmpty();
    if (!isOnlyExercises || exercises.isEmpty() || ProjectTrack.isStage(exercises.getFirst())) {
      return tests;
    }
    // JUnit would load every class, only to filter out most of them.
    var candidates = new HashSet<String>();
    SourcePaths.classesIn(testClasses)
        .forEach((path, bytes) -> {
          if (mayTest(bytes, exercises, testClasses)) {
            candidates.add(path.replaceFirst("[$.].*", "").replace('/', '.'));
          }
        });
    return tests.stream().filter(candidates::contains).toList();
  }

  /// Whether a class names one of the exercises, or may inherit tests from another class.
  private static boolean mayTest(byte[] bytes, List<String> exercises, Path testClasses) {

    ClassModel model = ClassFile.of().parse(bytes);
    return exercises.stream().anyMatch(new String(bytes, StandardCharsets.ISO_8859_1)::contains)
        || Stream.concat(model.superclass().stream(), model.interfaces().stream())
            .anyMatch(
                parent -> Files.exists(testClasses.resolve(parent.asInternalName() + ".class")));
  }

  /// The test methods that match a pattern, or all test classes if the pattern is empty.
  public static List<String> pick(Path testClasses, String pattern) {
    if (pattern.isBlank()) {
      return Fingerprint.files(testClasses).stream()
          .map(file -> SourcePaths.pathIn(testClasses, file))
          .filter(path -> path.matches("[^$]*(Test|Properties)\\.class"))
          .map(path -> path.substring(0, path.lastIndexOf('.')).replace('/', '.'))
          .toList();
    }
    var included = new ArrayList<String>();
    var excluded = new ArrayList<String>();
    for (String part : TestSelection.values(pattern)) {
      String name =
          part.replaceFirst("^!?(\\*\\*/)?", "")
              .replaceFirst("\\.(java|class)(?=#|$)", "")
              .replace('/', '.')
              .replaceFirst("^#", "*#");
      (part.startsWith("!") ? excluded : included).add(name);
    }
    return new TestClasses(testClasses)
        .names().stream()
            .filter(test -> included.isEmpty() || matches(included, test))
            .filter(test -> !matches(excluded, test))
            .toList();
  }

  private static boolean matches(List<String> patterns, String test) {
    // Surefire also accepts the end of a package name, as in store.DictTest.
    return patterns.stream()
        .anyMatch(one -> TestPattern.picks(one.contains(".") ? one + ",*." + one : one, test));
  }
}
