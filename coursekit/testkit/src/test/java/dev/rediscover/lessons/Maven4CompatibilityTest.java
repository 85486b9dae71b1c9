package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The build scripts avoid calls that work in Maven 3 and fail only at run time in Maven 4.
final class Maven4CompatibilityTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"course.bsh", "desk.bsh", "given.bsh", "jdk.bsh", "listener.bsh", "logging.bsh"})
  void script_usesNothingThatMaven4Broke(String name) throws IOException {
    String code = Files.readString(Path.of("..", "..", ".mvn", name)).replaceAll("//.*", "");
    assertThat(code)
        .as("a session of Maven 4 has no container")
        .doesNotContain(".lookup", ".getContainer(");
    assertThat(code).as("private members change between releases").doesNotContain("setAccessible");
  }
}
