package dev.rediscover.lessons.io;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.project.ServerFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {".DS_Store", "._Dict.java", "Thumbs.db", "desktop.ini"})
  void folderReaders_skipMetadata(String name, @TempDir Path folder) {
    Path source = folder.resolve("Dict.java");
    FileBytes.write(source, "");
    FileBytes.write(folder.resolve(name), "");
    assertThat(FileBytes.list(folder)).containsExactly(source);
    assertThat(Fingerprint.files(folder)).containsExactly(source);
    assertThat(ServerFiles.sources(folder)).containsExactly(source);
  }
}
