package dev.rediscover.workshop.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.format.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A slow test that is renamed or moved must not slip into the fast tier unnoticed.
class SlowTestListTest {
  @Test
  void everyEntry_namesATestClass() throws IOException {
    List<String> sources = Repository.javaFiles().stream().map(LintScope::name).toList();
    List<String> entries =
        Files.readAllLines(Repository.root().resolve("coursekit/slow-tests.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    assertThat(entries).isNotEmpty();
    assertThat(entries.stream().filter(entry -> sources.stream().noneMatch(s -> s.endsWith(entry))))
        .as("entries of slow-tests.txt without a source file")
        .isEmpty();
  }
}
