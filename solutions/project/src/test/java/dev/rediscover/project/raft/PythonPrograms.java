package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.project.ServerStarters;
import dev.rediscover.project.harness.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Runs the Raft in `python/`, or an edited copy of it.
final class PythonPrograms {
  static final Path REFERENCE = ServerCommand.repository().resolve("solutions/project/python");

  private static final String ADAPTER = "raft_adapter.py";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private PythonPrograms() {}

  static void assumeInstalled() {
    assumeTrue(ServerCommand.isInstalled("python3"), "python3 is not installed");
  }

  static ServerCommand command(Path script) {
    assumeInstalled();
    return ServerCommand.of("python3", "-B", script.toString());
  }

  static RaftProgram inFolder(Path folder) {
    return new RaftProgram(command(folder.resolve("main.py")), LIMIT, LIMIT);
  }

  static RaftProgram edited(Path folder, String find, String put) throws IOException {
    return inFolder(copy(folder, find, put));
  }

  /// Copies the reference into a folder, and replaces a text that occurs once.
  static Path copy(Path folder, String find, String put) throws IOException {
    Path starter = ServerStarters.folder(ServerCommand.repository(), "python");
    Files.write(folder.resolve(ADAPTER), Files.readAllBytes(starter.resolve(ADAPTER)));
    var all = new StringBuilder();
    for (Path file : FileBytes.list(REFERENCE)) {
      if (file.toString().endsWith(".py")) {
        String text = Files.readString(file);
        all.append(text);
        Files.writeString(folder.resolve(file.getFileName()), text.replace(find, put));
      }
    }
    assertThat(all.toString()).containsOnlyOnce(find);
    return folder;
  }
}
