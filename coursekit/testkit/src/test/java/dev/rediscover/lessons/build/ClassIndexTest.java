package dev.rediscover.lessons.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassIndexTest {
  @Test
  void named_findsNestedClassesInSourcesAndClassFiles(@TempDir Path folder) throws IOException {
    Path store = Files.createDirectories(folder.resolve("dev/rediscover/store"));
    Files.writeString(
        store.resolve("Dict.java"),
        "class Dict {\n  public enum Cause {}\n  private record Cell() {}\n}");
    Files.createFile(store.resolve("Keyspace$Removal.class"));

    var index = new ClassIndex(List.of(folder));

    assertThat(index.named("Cause")).containsExactly("dev.rediscover.store.Dict.Cause");
    assertThat(index.named("Removal")).containsExactly("dev.rediscover.store.Keyspace.Removal");
    assertThat(index.named("Cell")).isEmpty();
  }
}
