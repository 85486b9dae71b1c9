package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GradeOptionsTest {
  @Test
  void path_withATilde_isInTheHomeFolder() {
    assertThat(Grade.optionalFile("~/roster.csv"))
        .contains(Path.of(System.getProperty("user.home"), "roster.csv"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a/b/new/", "a/../a/./b/new", "link/new", "link/../b/new", "none/../link/new"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need Developer Mode")
  void everySpellingOfAPath_isTheSamePath(String path, @TempDir Path folder) throws IOException {
    Path real = Files.createDirectories(folder.resolve("a/b")).toRealPath();
    Files.createSymbolicLink(folder.resolve("link"), real);
    assertThat(Grade.optionalFile(folder + "/" + path)).contains(real.resolve("new"));
  }

  @Test
  void relativePath_startsAtTheCurrentDirectory() throws IOException {
    assertThat(Grade.optionalFile("~roster.csv"))
        .contains(Path.of("").toRealPath().resolve("~roster.csv"));
  }
}
