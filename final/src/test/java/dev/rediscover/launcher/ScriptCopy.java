package dev.rediscover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Copies the launcher scripts into a folder, which then stands in for a checkout.
final class ScriptCopy {
  static final Path REPOSITORY = Path.of("..");

  private ScriptCopy() {}

  static void into(Path root) throws IOException {
    Files.createDirectories(root.resolve("final/target"));
    for (String file : new String[] {"serve", "course", "compare", "final/jvm-flags"}) {
      Files.copy(REPOSITORY.resolve(file), root.resolve(file));
    }
    FileTrees.copy(
        REPOSITORY.resolve("coursekit/launcher"),
        Files.createDirectories(root.resolve("coursekit/launcher")));
  }

  /// Makes `jdk` a JDK whose programs are the given script.
  static void fakeJdk(Path jdk, String script) throws IOException {
    Path bin = Files.createDirectories(jdk.resolve("bin"));
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");
    for (String program : new String[] {"java", "javac"}) {
      assertThat(Files.writeString(bin.resolve(program), script).toFile().setExecutable(true))
          .isTrue();
    }
  }
}
