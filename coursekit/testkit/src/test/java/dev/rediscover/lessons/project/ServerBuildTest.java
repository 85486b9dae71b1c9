package dev.rediscover.lessons.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Builds a server from its `course.conf`, as the board and the grader do.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the builds use POSIX programs")
class ServerBuildTest {
  private static final String THREE_STEPS =
      """
      build = cp source object
      build = cp object library
      build = cp library server
      run = ./server
      """;

  @TempDir private Path folder;

  private void build(String config) throws IOException {
    Files.writeString(folder.resolve(ServerConfig.FILE), config);
    ServerBuild.run(ServerConfig.read(folder));
  }

  private void leaveAnOldBuild() throws IOException {
    for (String name : new String[] {"source", "object", "library", "server"}) {
      Path file = Files.writeString(folder.resolve(name), "old");
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
    Files.writeString(folder.resolve("source"), "new");
  }

  @Test
  void buildLines_runInOrder() throws IOException {
    leaveAnOldBuild();
    build(THREE_STEPS);
    assertThat(folder.resolve("server")).hasContent("new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp source", "cp object", "cp library"})
  void brokenLine_endsTheBuild_althoughAnOldBinaryExists(String step) throws IOException {
    leaveAnOldBuild();
    assertThatThrownBy(() -> build(THREE_STEPS.replace(step, "cp missing")))
        .isExactlyInstanceOf(ServerError.class)
        .hasMessageStartingWith("cp missing")
        .hasMessageContaining("failed with status");
    assertThat(folder.resolve("server")).hasContent("old");
  }

  @Test
  void laterLine_mayRunAProgramThatAnEarlierOneMade() throws IOException {
    Files.writeString(folder.resolve("tool.sh"), "#!/bin/sh\nprintf '[%s]' \"$@\" >arguments\n");
    build(
        """
        build = install tool.sh tool
        build = ./tool -gcflags="all=-N -l" my\\ file # don't optimize
        run = sh -c 'cd target && exec ./server "$@"' server
        """);
    assertThat(folder.resolve("arguments")).hasContent("[-gcflags=all=-N -l][my file]");
  }
}
