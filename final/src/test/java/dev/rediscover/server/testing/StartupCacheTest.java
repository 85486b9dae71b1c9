package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartupCacheTest {
  @TempDir private Path folder;
  private Path classFile;
  private Path library;
  private ServerBuild plain;

  @BeforeEach
  void createCache() throws IOException {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    classFile = Files.writeString(classes.resolve("A.class"), "old");
    library = Files.writeString(folder.resolve("library.jar"), "old");
    plain = ServerBuild.of(classes + File.pathSeparator + library);
    Files.createDirectories(cache().file().getParent());
    Files.createFile(cache().file());
  }

  private StartupCache cache() throws IOException {
    return new StartupCache(plain, folder.resolve("cache"));
  }

  @Test
  void unchangedClasses_useTheCache() throws IOException {
    assertThat(cache().build().command()).contains("-XX:AOTCache=" + cache().file());
  }

  @Test
  void changedClass_withTheSameSizeAndTime_bypassesTheCache() throws IOException {
    FileTime modified = Files.getLastModifiedTime(classFile);
    Files.setLastModifiedTime(Files.writeString(classFile, "new"), modified);
    assertThat(cache().build()).isEqualTo(plain);
  }

  @Test
  void changedLibrary_bypassesTheCache() throws IOException {
    Files.writeString(library, "newer");
    assertThat(cache().build()).isEqualTo(plain);
  }
}
