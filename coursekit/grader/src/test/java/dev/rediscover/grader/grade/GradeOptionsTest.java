package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GradeOptionsTest {
  private static final String OPTION = "grade.options.test";

  private final Course course = Course.at(Repository.root());

  @AfterEach
  void clearOption() {
    System.clearProperty(OPTION);
  }

  @Test
  void path_withATilde_isInTheHomeFolder() {
    System.setProperty(OPTION, "~/roster.csv");
    assertThat(Grade.optionalFile(course, OPTION))
        .contains(Path.of(System.getProperty("user.home"), "roster.csv"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a/b/new/", "a/../a/./b/new", "link/new", "link/../b/new", "none/../link/new"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need Developer Mode")
  void everySpellingOfAPath_isTheSamePath(String path, @TempDir Path folder) throws IOException {
    Path real = Files.createDirectories(folder.resolve("a/b")).toRealPath();
    Files.createSymbolicLink(folder.resolve("link"), real);
    System.setProperty(OPTION, folder + "/" + path);
    assertThat(Grade.optionalFile(course, OPTION)).contains(real.resolve("new"));
  }

  @Test
  void relativePath_startsAtTheCourse() {
    System.setProperty(OPTION, "~roster.csv");
    assertThat(Grade.optionalFile(course, OPTION)).contains(course.root().resolve("~roster.csv"));
  }
}
