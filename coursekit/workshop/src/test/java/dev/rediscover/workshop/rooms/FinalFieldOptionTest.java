package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The exercises' tests replace final fields. Without an option, JDK 26 prints a warning into the
/// board, and a later JDK will fail a correct solution.
class FinalFieldOptionTest {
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
  void testsOfTheModule_mayReplaceFinalFields(String module) {
    for (String folder : new String[] {module, "solutions/" + module}) {
      String own = Texts.read(Repository.root().resolve(folder + "/pom.xml"));
      String pom =
          own.contains("<test.jvm>") ? own : Texts.read(Repository.root().resolve("pom.xml"));
      assertThat(pom).as(folder).containsPattern("<test.jvm>.*--enable-final-field-mutation=");
    }
  }
}
