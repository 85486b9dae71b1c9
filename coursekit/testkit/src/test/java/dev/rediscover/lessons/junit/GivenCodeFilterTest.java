package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GivenCodeFilterTest {
  private static final String FILE =
      "week01-cache/src/test/java/dev/rediscover/store/ArrayPoolTest.java";

  private final Properties options = new Properties();
  @TempDir private Path root;

  @BeforeEach
  void copyATestOfGivenCode() {
    FileBytes.write(root.resolve(FILE), FileBytes.read(Path.of("../..", FILE)));
    options.setProperty("rediscover.module", "mine-week01-cache");
  }

  private boolean isFiltered(String name) {
    return new GivenCodeFilter(root.resolve("week01-cache"), options)
        .keepsOnlyExercisesOf("dev.rediscover.store." + name);
  }

  @Test
  void courseTestIsFilteredWithItsNestedClasses() {
    assertThat(isFiltered("ArrayPoolTest")).isTrue();
    assertThat(isFiltered("ArrayPoolTest$Nested")).isTrue();
  }

  @Test
  void newAndEditedTestsRun() throws IOException {
    Files.copy(root.resolve(FILE), root.resolve(FILE).resolveSibling("MyTest.java"));
    Files.writeString(root.resolve(FILE), "class Edit {}", StandardOpenOption.APPEND);
    assertThat(isFiltered("MyTest")).isFalse();
    assertThat(isFiltered("ArrayPoolTest")).isFalse();
  }

  @Test
  void namedTestRuns() {
    options.setProperty("test", "ArrayPoolTest");
    assertThat(isFiltered("ArrayPoolTest")).isFalse();
  }

  @Test
  void everyTestRunsInAnIde() {
    options.clear();
    assertThat(isFiltered("ArrayPoolTest")).isFalse();
  }
}
