package dev.rediscover.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.worker.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "tests the shell script")
class LauncherScriptTest {
  @TempDir private Path home;
  private Path root;

  @BeforeEach
  void copyLauncher() {
    root = home.resolve("my course");
    CoursePages.copyLauncher(root);
  }

  @Test
  void course_terminatedDuringItsBuild_endsTheBuild() throws Exception {
    Files.writeString(
        root.resolve("coursekit/launcher/QuietMaven.java"),
        """
        void main() throws Exception {
          IO.println("pid " + ProcessHandle.current().pid());
          new CountDownLatch(1).await();
        }
        """);
    Process course = new ProcessBuilder("sh", root.resolve("course").toString()).start();
    String line =
        course
            .errorReader(UTF_8)
            .lines()
            .filter(each -> each.startsWith("pid "))
            .findFirst()
            .orElseThrow();
    ProcessHandle build = ProcessHandle.of(Long.parseLong(line.substring(4))).orElseThrow();
    try {
      course.destroy();
      assertThat(course.waitFor()).isEqualTo(143);
      assertThat(build.isAlive()).as("the build is still running").isFalse();
    } finally {
      build.destroyForcibly();
    }
  }

  @Test
  void build_omitsMavensColorCodes() throws Exception {
    String output = "\\033[0m\\033[0ma\\n\\nb\\n\\033[0m\\033[0m";
    Path maven = Files.writeString(home.resolve("mvn"), "#!/bin/sh\nprintf '" + output + "'");
    assertThat(maven.toFile().setExecutable(true)).isTrue();
    Path source = CoursePages.REAL.resolve("coursekit/launcher/QuietMaven.java").toAbsolutePath();
    var builder = new ProcessBuilder(JavaCommand.PROGRAM, source.toString(), maven.toString());

    Process build = builder.directory(root.toFile()).start();

    assertThat(new String(build.getInputStream().readAllBytes(), UTF_8)).isEqualTo("a\n\nb\n");
  }

  @Test
  void course_throughAChainOfLinks_findsItsRepository() throws Exception {
    Files.writeString(
        root.resolve("coursekit/Doctor.java"),
        "void main(String[] args) { IO.println(\"root=\" + args[0]); }");
    // The relative link is in a folder that is itself a link, so its ".." is not the apparent one.
    Path bin = Files.createDirectories(home.resolve("dotfiles/bin"));
    Files.createSymbolicLink(bin.resolve("relative"), Path.of("../../my course/course"));
    Files.createSymbolicLink(home.resolve("bin"), bin);
    Path link = Files.createSymbolicLink(home.resolve("absolute"), home.resolve("bin/relative"));

    Process course =
        new ProcessBuilder("sh", link.toString(), "doctor").redirectErrorStream(true).start();

    assertThat(new String(course.getInputStream().readAllBytes(), UTF_8).lines())
        .contains("root=" + root.toRealPath());
  }
}
