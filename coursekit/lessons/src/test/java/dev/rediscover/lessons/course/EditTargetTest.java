package dev.rediscover.lessons.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.source.SourceMembers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EditTargetTest {
  private static final String SOURCE =
      """
      package toy;
      public final class Dict {
        int find(String key) {
          return find(key, 0);
        }
        /// Exercise 1.1: like find(key).
        public <K> List<K[]> find(
            K key, int from) {
          return null;
        }
        void remove() {
          throw new UnsupportedOperationException("exercise 1.1: remove it");
        }
      }
      """;

  private static Stream<String> locate(String name) {
    return EditTarget.locate(name, "toy/Dict.java", SOURCE.replace("\n", "\r\n"), "1.1").stream()
        .map(EditTarget::asFrame);
  }

  @Test
  void overloadedMethod_isTheOneOfTheExercise() {
    assertThat(locate("Dict.find")).containsExactly("Dict.find(Dict.java:7)");
  }

  @Test
  void wholeClass_standsForItsUnwrittenMethods() {
    assertThat(locate("Dict")).containsExactly("Dict.remove(Dict.java:11)");
  }

  @Test
  void deletedMethod_pointsToItsClass() {
    assertThat(locate("Dict.insert")).containsExactly("Dict.insert(Dict.java:2)");
  }

  @Test
  void everyTargetOfTheCourse_isWhereTheCompilerFindsIt() throws IOException {
    var members = new HashMap<String, List<SourceMembers.Member>>();
    Path root = Path.of("../..").toAbsolutePath().normalize();
    Stream<Path> others = Stream.of("exercises", DesignTrack.MODULE).map(root::resolve);
    for (Path module : Stream.concat(ExercisePages.modules(root).stream(), others).toList()) {
      Lesson lesson = Lesson.read(module);
      for (String id : lesson.sections().keySet()) {
        for (EditTarget target : EditTarget.of(module, lesson, id)) {
          String source = Files.readString(module.resolve(target.file()));
          List<SourceMembers.Member> named =
              members.computeIfAbsent(source, SourceMembers::withTypes).stream()
                  .filter(member -> ("." + target.name()).endsWith("." + member.name()))
                  .toList();
          String placeholder = "\"exercise " + id + ":";
          List<SourceMembers.Member> unwritten =
              named.stream()
                  .filter(each -> source.substring(each.from(), each.to()).contains(placeholder))
                  .toList();
          assertThat(unwritten.isEmpty() ? named : unwritten)
              .as("%s %s", id, target)
              .anyMatch(member -> member.holds(target.line()));
        }
      }
    }
    assertThat(members).isNotEmpty();
  }
}
