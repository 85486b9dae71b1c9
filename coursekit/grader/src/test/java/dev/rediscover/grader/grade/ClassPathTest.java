package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An instructor builds and downloads this module's class path, and Gradescope gets a copy of it.
class ClassPathTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev/rediscover/server/Server.class",
        "org/pitest",
        "com/google/googlejavaformat",
        "redis/clients/jedis",
        "io/lettuce"
      })
  void serverAndAuthorsLibraries_areAbsent(String resource) {
    assertThat(Grade.class.getClassLoader().getResource(resource)).isNull();
  }
}
