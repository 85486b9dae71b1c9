package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.submission.Scan.Scanned;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.tools.source.MemoryCompiler;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ScanTest {
  /// Whatever the scan refuses, nobody must have to do without it.
  @Test
  void scan_ourOwnSolutions_changesNothing() {
    var said = new ArrayList<String>();
    int classes = 0;
    for (CourseModule module : Course.at(Repository.root()).taught()) {
      var scan = new Scan(new Reference(module.classes()), name -> isCourse(module, name), false);
      for (byte[] type : SourcePaths.classesIn(module.classes()).values()) {
        Scanned scanned = scan.scan(type);
        said.addAll(scanned.notes());
        if (!scanned.fatal().isEmpty()) {
          said.add(scanned.fatal());
        }
        classes++;
      }
    }
    assertThat(said).isEmpty();
    assertThat(classes).isGreaterThan(300);
  }

  private static boolean isCourse(CourseModule module, String type) {
    return Files.exists(module.classes().resolve(type + ".class"))
        || module.below().stream().anyMatch(week -> isCourse(week, type));
  }

  @Test
  void scan_anEqualsOfALearner_worksInAMapAndIsNoAnswerToATest() throws Exception {
    String source =
        """
        package own;
        public record Key(int number) implements java.util.function.Supplier<Object> {
          @Override
          public boolean equals(Object other) {
            for (int i = 0; i < number; i++) {
              if (other instanceof Key key && key.number % 10 == i) {
                return true;
              }
            }
            return !(other instanceof Key);
          }
          @Override
          public int hashCode() {
            return 7;
          }
          public Object get() {
            return java.util.Map.of(new Key(3), "found").get(new Key(12));
          }
        }
        """;
    MemoryCompiler.Compiled compiled =
        new MemoryCompiler().compile(Map.of("own/Key.java", source), List.of());
    CourseModule module = Course.at(Repository.root()).taught().getFirst();
    var scan = new Scan(new Reference(module.classes()), name -> name.equals("own/Key"), false);
    Scanned scanned = scan.scan(compiled.classes().get("own.Key"));
    assertThat(scanned.notes()).isEmpty();
    var loader =
        new ClassLoader() {
          Class<?> define(byte[] bytes) {
            return defineClass("own.Key", bytes, 0, bytes.length);
          }
        };
    Object key = loader.define(scanned.bytes()).getConstructor(int.class).newInstance(3);
    assertThat(((Supplier<?>) key).get()).isEqualTo("found");
    assertThat(key.equals("whatever a test expects")).isFalse();
  }
}
