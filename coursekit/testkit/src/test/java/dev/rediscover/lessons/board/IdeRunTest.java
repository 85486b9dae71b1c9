package dev.rediscover.lessons.board;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.io.FileBytes;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// An IDE runs a single check in a JVM that has none of the build's properties.
final class IdeRunTest {
  @Exercise("1.1")
  static final class TwoChecksTest {
    @Test
    void solved() {
      assertThat(1 + 1).isEqualTo(2);
    }

    @Test
    void unsolved() {
      assertThat(1 + 1).isEqualTo(3);
    }
  }

  static final class Ide {
    public static void main(String[] args) {
      var check = DiscoverySelectors.selectMethod(TwoChecksTest.class, "solved");
      LauncherFactory.create()
          .execute(LauncherDiscoveryRequestBuilder.request().selectors(check).build());
    }
  }

  @Test
  void onePassingCheck_doesNotFinishTheExercise(@TempDir Path root) throws Exception {
    Path module = root.resolve("week01-toy");
    Path classes = module.resolve("target/ide/test-classes");
    String file = TwoChecksTest.class.getName().replace('.', '/') + ".class";
    FileBytes.write(
        classes.resolve(file), FileBytes.resource(getClass(), "/" + file).orElseThrow());
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String path = classes + File.pathSeparator + System.getProperty("java.class.path");
    Process ide =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", path, Ide.class.getName())
            .directory(module.toFile())
            .redirectErrorStream(true)
            .start();
    String board = new String(ide.getInputStream().readAllBytes(), UTF_8);
    assertThat(ide.waitFor()).as(board).isZero();
    assertThat(board).contains("1.1").doesNotContain("all green");
    assertThat(Progress.read(module).isDone("1.1")).as(board).isFalse();
  }
}
