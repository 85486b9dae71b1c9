package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtentCacheTest {
  @Test
  void get_discoversAgain_onlyAfterTheClassesChanged(@TempDir Path target) throws IOException {
    Path classes = Files.createDirectory(target.resolve("test-classes"));
    Map<String, Extent> first = Map.of("1.1", new Extent(15, 3));
    Map<String, Extent> second = Map.of("skip-list", new Extent(14, 1));
    assertThat(ExtentCache.get(classes, () -> first)).isEqualTo(first);
    assertThat(ExtentCache.get(classes, () -> second)).isEqualTo(first);
    Files.writeString(classes.resolve("NewTest.class"), "new");
    assertThat(ExtentCache.get(classes, () -> second)).isEqualTo(second);
  }
}
