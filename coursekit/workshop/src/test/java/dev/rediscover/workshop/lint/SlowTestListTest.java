package dev.rediscover.workshop.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A slow test that is renamed or moved must not slip into the fast tier unnoticed.
class SlowTestListTest {
  @Test
  void everyEntry_namesATestClassOrOneOfItsMethods() throws IOException {
    List<Path> sources = Repository.javaFiles();
    List<String> entries =
        Files.readAllLines(Repository.root().resolve("coursekit/slow-tests.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    assertThat(entries).isNotEmpty();
    assertThat(entries.stream().filter(entry -> sources.stream().noneMatch(s -> has(s, entry))))
        .as("entries of slow-tests.txt without a source file or method")
        .isEmpty();
  }

  private static boolean has(Path source, String entry) {
    String[] parts = entry.split("#", 2);
    return source.endsWith(parts[0])
        && (parts.length == 1 || Texts.read(source).contains(" " + parts[1] + "("));
  }
}
