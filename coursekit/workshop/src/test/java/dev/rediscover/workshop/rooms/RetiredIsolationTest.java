package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The tools reach retired exercises through `RetiredExercises`, not through the released classes.
class RetiredIsolationTest {
  private static final String RELEASED = "(?s).*\\b(RetiredSources|progress\\.RetiredCode)\\b.*";

  /// `ModuleSources` lists the retired source roots, and belongs to a lower layer.
  @Test
  void releasedClasses_haveNoOtherUserOutsideThePackage() {
    Stream<String> users =
        Stream.of("testkit", "lessons", "workshop")
            .map(module -> Repository.root().resolve("coursekit/" + module + "/src/main/java"))
            .flatMap(sources -> Texts.walk(sources).stream())
            .filter(file -> !file.resolveSibling("").endsWith("lessons/retired"))
            .filter(file -> Texts.read(file).matches(RELEASED))
            .map(file -> String.valueOf(file.getFileName()));

    assertThat(users).containsExactly("ModuleSources.java", "RetiredSources.java");
  }
}
