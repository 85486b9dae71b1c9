package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.util.FileUtils;

/// Runs one of the store's labs in a temporary folder.
final class LabFolder {
  interface Lab {
    void run(Path folder) throws IOException;
  }

  private LabFolder() {}

  /// Exits afterwards, because Ratis leaves threads behind.
  static void runAndExit(Lab lab) throws IOException {
    Quiet.please();
    Path folder = Files.createTempDirectory("store-lab");
    try {
      lab.run(folder);
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The lab stops at " + unsolved.getMessage());
    } finally {
      FileUtils.deleteFully(folder);
    }
    System.exit(0);
  }
}
