package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.FileBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The exercises' tests replace final fields. Without an option, JDK 26 prints a warning into the
/// board, and a later JDK will fail a correct solution.
class FinalFieldOptionTest {
  @Test
  void theToolsGetTheOptionOfTheRootPom() {
    assertThat(FileBytes.resourceLines(FileBytes.class, "/dev/rediscover/lessons/final-fields.txt"))
        .containsExactly("--enable-final-field-mutation=ALL-UNNAMED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "week01-cache",
        "week02-ttl-lru",
        "week03-replication",
        "week05-sharding",
        "week07-raft",
        "exercises"
      })
  void testsOfTheModule_inheritTheOption(String module) {
    assertThat(Texts.read(Repository.root().resolve("pom.xml")))
        .containsPattern("<argLine>.*\\$\\{test.jdk26}")
        .containsPattern("<test.jdk26>.*\\$\\{final.fields}");
    for (String folder : new String[] {module, "solutions/" + module}) {
      assertThat(Texts.read(Repository.root().resolve(folder + "/pom.xml")))
          .as(folder)
          .doesNotContain("<argLine>", "<test.jdk26>", "final-field");
    }
  }
}
