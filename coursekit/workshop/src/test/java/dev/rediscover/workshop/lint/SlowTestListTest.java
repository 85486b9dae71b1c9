package dev.rediscover.workshop.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A test that is renamed or moved must not change its tier unnoticed.
class SlowTestListTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "testkit/slow",
        "testkit/smoke",
        "lessons/smoke",
        "simulator/smoke",
        "grader/smoke",
        "workshop/smoke"
      })
  void everyEntry_namesATestClassOrOneOfItsMethods(String list) throws IOException {
    List<Path> sources = Repository.javaFiles();
    List<String> entries =
        Files.readAllLines(Repository.root().resolve("coursekit/" + list + "-tests.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    assertThat(entries).isNotEmpty();
    assertThat(entries.stream().filter(entry -> sources.stream().noneMatch(s -> has(s, entry))))
        .as("entries without a source file or method")
        .isEmpty();
  }

  private static boolean has(Path source, String entry) {
    String[] parts = entry.split("#", 2);
    return source.endsWith(parts[0])
        && (parts.length == 1 || Texts.read(source).contains(" " + parts[1] + "("));
  }
}
