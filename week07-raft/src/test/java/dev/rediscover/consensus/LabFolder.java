package dev.rediscover.consensus;

import dev.rediscover.lessons.CheckFailed;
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
    int status = 0;
    try {
      lab.run(folder);
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The lab stops at " + unsolved.getMessage());
    } catch (CheckFailed stuck) {
      System.out.println("The lab cannot go on:\n" + stuck.getMessage());
      status = 1;
    } finally {
      FileUtils.deleteFully(folder);
    }
    System.exit(status);
  }
}
