package dev.rediscover.grader.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.project.ServerStarters;
import dev.rediscover.lessons.project.Toolchain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of the grading image, as far as they can be tested without building it.
class GradingImageTest {
  private static final Path ROOT = Repository.root();
  private static final String DOCKERFILE = "coursekit/grader/Dockerfile";
  private static final String ENTRYPOINT = "coursekit/grader/entrypoint.sh";

  @TempDir Path folder;

  private static String read(String path) {
    return Texts.read(ROOT.resolve(path));
  }

  private static String starter(Toolchain toolchain) {
    return toolchain.name().toLowerCase(Locale.ROOT);
  }

  @Test
  void everyStarter_hasAToolchain() {
    assertThat(Stream.of(Toolchain.values()).map(GradingImageTest::starter))
        .containsExactlyInAnyOrderElementsOf(ServerStarters.languages(ROOT));
  }

  @ParameterizedTest
  @EnumSource
  void versionThatStudentsAreTold_isInBothImages(Toolchain toolchain) {
    String named = toolchain.title + " " + toolchain.version;
    assertThat(read("exercises/project/README.md"))
        .contains("| `" + starter(toolchain) + "` | " + named);
    for (String file : new String[] {DOCKERFILE, ".devcontainer/Dockerfile"}) {
      if (toolchain == Toolchain.PYTHON) {
        assertThat(read(file)).contains("(noble) has " + named, "-noble\n", " python3 ");
      } else {
        assertThat(read(file))
            .containsPattern("FROM \\w+:" + toolchain.version + "-\\S+ AS " + starter(toolchain))
            .contains("COPY --from=" + starter(toolchain));
      }
    }
  }

  @Test
  void buildContext_hasTheCoursesHistory() {
    assertThat(read(".dockerignore").lines())
        .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern))
        .noneMatch(ignored -> ignored.matches(Path.of(".git")));
    assertThat(read(DOCKERFILE)).contains("COPY . .", "RUN git --git-dir=.git rev-list");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM"})
  @EnabledOnOs(OS.LINUX)
  void signal_stopsTheGrader_andThenHandsOverTheReports(String signal) throws Exception {
    Process container =
        start("trap 'kill $!; echo stopped; exit 143' TERM; sleep 600 >&- & echo ready; wait");
    var output = container.inputReader(StandardCharsets.UTF_8);
    assertThat(output.readLine()).isEqualTo("ready");
    new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + container.pid()).start().waitFor();
    assertThat(output.readAllLines()).containsExactly("stopped", "chown");
    assertThat(container.waitFor()).isGreaterThan(128);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void entrypoint_passesOnTheArgumentsAndTheStatus() throws Exception {
    Process container = start("echo \"$2\"; exit 3");
    assertThat(container.inputReader(StandardCharsets.UTF_8).readAllLines())
        .containsExactly("week 1", "chown");
    assertThat(container.waitFor()).isEqualTo(3);
  }

  /// Starts the entry point on stand-ins for `./course` and `chown`.
  private Process start(String course) throws IOException {
    assertThat(read(DOCKERFILE)).contains("ENTRYPOINT [\"sh\", \"" + ENTRYPOINT + "\"]");
    program("course", course);
    program("chown", "echo chown");
    // A build that runs in the background would pass on an ignored SIGINT.
    var builder = new ProcessBuilder("env", "--default-signal=INT", "sh");
    builder.command().addAll(List.of(ROOT.resolve(ENTRYPOINT).toString(), "grade", "week 1"));
    builder.environment().merge("PATH", folder + ":", (path, first) -> first + path);
    return builder.directory(folder.toFile()).start();
  }

  private void program(String name, String script) throws IOException {
    Path file = Texts.write(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
