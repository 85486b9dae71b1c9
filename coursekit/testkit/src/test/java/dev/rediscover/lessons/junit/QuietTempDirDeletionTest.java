package dev.rediscover.lessons.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.toy.ToyLauncher;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class QuietTempDirDeletionTest {
  private static final String LONG_NAME = "d".repeat(200);
  private static final int DEPTH = 25;

  /// Leaves an open file, which Windows cannot delete, and a path that is too long for Unix.
  static final class Untidy {
    static Path directory;
    static FileOutputStream leaked;

    @Test
    void passes(@TempDir Path temporary) throws IOException {
      directory = temporary;
      Files.writeString(temporary.resolve("closed"), "");
      leaked = new FileOutputStream(temporary.resolve("open").toFile());
      Path deep = Files.createDirectory(temporary.resolve("deep"));
      for (int i = 0; i < DEPTH; i++) {
        Path outer = Files.createDirectory(temporary.resolve("outer"));
        Files.move(deep, outer.resolve(LONG_NAME));
        Files.move(outer, deep);
      }
    }
  }

  @Test
  void directoryThatCannotBeDeleted_doesNotFailTheTest() throws IOException {
    var listener = new SummaryGeneratingListener();
    ToyLauncher.run(listener, Untidy.class);
    try {
      assertThat(listener.getSummary().getFailures()).isEmpty();
      assertThat(listener.getSummary().getTestsSucceededCount()).isOne();
      assertThat(Untidy.directory).isDirectory();
      assertThat(Untidy.directory.resolve("closed")).doesNotExist();
    } finally {
      Untidy.leaked.close();
      Path deep = Untidy.directory.resolve("deep");
      for (int i = 0; Files.exists(deep.resolve(LONG_NAME)); i++) {
        deep = Files.move(deep.resolve(LONG_NAME), Untidy.directory.resolve("level" + i));
      }
      TemporaryFiles.delete(Untidy.directory);
    }
  }
}
