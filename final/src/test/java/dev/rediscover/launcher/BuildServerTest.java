package dev.rediscover.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ProcessSignals;
import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `BuildServer.java` calls Maven only when it must. A script stands in for Maven.
@Timeout(120)
final class BuildServerTest {
  private static final String BUILD = "-q -Dmaven.test.skip=true package -pl final -Pno-tests";
  private static final String SOURCE = "solutions/week01-cache/src/main/java/Dict.java";

  @TempDir private static Path classes;
  @TempDir private Path bin;
  private Path root;

  @BeforeAll
  static void compile() {
    String[] arguments = {
      "-proc:none",
      "-sourcepath",
      "../coursekit/launcher",
      "-d",
      classes.toString(),
      "../coursekit/launcher/BuildServer.java"
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @BeforeEach
  void createCheckout(@TempDir Path folder) throws IOException {
    root = folder.resolve("my course (1)");
    for (String name :
        List.of(SOURCE, "final/target/rediscover.jar", "benchmark/target/benchmark.jar")) {
      Files.createDirectories(root.resolve(name).getParent());
      Files.createFile(root.resolve(name));
    }
    writeServerJar("lib/solution-week01-cache.jar");
  }

  private void writeServerJar(String classPath) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = root.resolve("final/target/rediscover.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }

  private void installMaven(int status) throws IOException {
    if (OS.WINDOWS.isCurrentOs()) {
      Files.writeString(bin.resolve("mvn.cmd"), "@echo %*\r\n@exit /b " + status + "\r\n");
    } else {
      Path script = Files.writeString(bin.resolve("mvn"), "#!/bin/sh\necho \"$@\"; exit " + status);
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }
  }

  private String build(String options, int status, String... more) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var builder =
        new ProcessBuilder(
            java, "-XX:TieredStopAtLevel=1", "-cp", "" + classes, "BuildServer", "" + root);
    builder.command().addAll(List.of(more));
    builder.environment().keySet().removeIf("PATH"::equalsIgnoreCase);
    builder.environment().put("PATH", bin.toString());
    builder.environment().put("REDISCOVER_BUILD", options);
    return ProgramRun.of(builder).expect(status);
  }

  /// Makes all files equally old, so that any change is newer at the file system's resolution.
  private void age() throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
      }
    }
  }

  @Test
  void buildsAgainAfterAnEditADeletionOrAChangeOfOptions() throws IOException {
    installMaven(0);
    assertThat(build("", 0)).contains(BUILD);
    age();
    assertThat(build("", 0)).isEmpty();
    Files.writeString(root.resolve(SOURCE), "class Dict {}");
    assertThat(build("", 0)).contains(BUILD);
    age();
    Files.delete(root.resolve(SOURCE));
    assertThat(build("", 0)).contains(BUILD);
    age();
    assertThat(build("-o -Dlayers=mine", 0)).contains("=true -o -Dlayers=mine package");
  }

  @Test
  void benchmarkIsBuiltOnlyOnRequest_andItsSourcesDoNotOutdateTheServer() throws IOException {
    installMaven(0);
    Path sources = Files.createDirectories(root.resolve("benchmark/src/main"));
    assertThat(build("", 0)).doesNotContain("benchmark");
    assertThat(build("", 0, "benchmark")).contains("-pl benchmark").doesNotContain("-pl final");
    age();
    assertThat(build("", 0, "benchmark")).isEmpty();
    Files.writeString(sources.resolve("Lab.java"), "class Lab {}");
    assertOld("", false);
    assertThat(build("", 0, "benchmark")).contains("-pl benchmark");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TERM", "KILL"})
  @DisabledOnOs(OS.WINDOWS)
  void buildEndsWithItsLauncher(String signal) throws IOException {
    ScriptCopy.into(root);
    installMaven(0);
    Files.writeString(bin.resolve("mvn"), "#!/bin/sh\necho started; exec tail -f /dev/null");
    var builder = new ProcessBuilder("sh", root.resolve("serve").toString());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().merge("PATH", bin.toString(), (path, first) -> first + ":" + path);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process serve = builder.redirectErrorStream(true).start();
    assertThat(serve.inputReader(UTF_8).lines().anyMatch("started"::equals)).isTrue();
    List<ProcessHandle> build = serve.descendants().toList();
    try {
      ProcessSignals.send(serve.pid(), signal);
      // An orphan that has not been reaped counts as alive, but has no command.
      Poll.until(
          "the build has ended",
          () -> build.stream().allMatch(each -> each.info().command().isEmpty()));
    } finally {
      build.forEach(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void buildsTheLearnersLayersAgainAfterAnEditOfAGivenFile() throws IOException {
    installMaven(0);
    Path given = Files.createDirectories(root.resolve("week01-cache/src/given/java"));
    build("-Dlayers=mine", 0);
    age();
    assertThat(build("-Dlayers=mine", 0)).isEmpty();
    Files.writeString(given.resolve("Slice.java"), "class Slice {}");
    assertThat(build("-Dlayers=mine", 0)).contains("package");
  }

  @ParameterizedTest
  @CsvSource({
    "-Dlayers=mine, '', true",
    "-Dweek01=mine, -o, true",
    "-Dlayers=mine, -Dlayers=solution, false",
    "'# -Dlayers=mine', '', false"
  })
  void mavensConfigurationSelectsTheWeeksThatCauseABuild(String line, String options, boolean isOwn)
      throws IOException {
    installMaven(0);
    Path sources = Files.createDirectories(root.resolve("week01-cache/src/main/java"));
    Path config = Files.createDirectories(root.resolve(".mvn")).resolve("maven.config");
    build(options, 0);
    age();
    Files.writeString(config, "-am\r\n" + line + "\r\n");
    assertOld(options, true);
    age();
    Files.writeString(sources.resolve("Dict.java"), "class Dict {}");
    assertOld(options, isOwn);
  }

  @Test
  void sourceFromTheFutureCausesOneBuild() throws IOException {
    installMaven(0);
    FileTime ahead = FileTime.from(Instant.now().plus(Duration.ofHours(8)));
    Files.setLastModifiedTime(root.resolve(SOURCE), ahead);
    Files.setLastModifiedTime(root.resolve(SOURCE).getParent(), ahead);
    assertOld("", true);
    assertOld("", false);
  }

  /// `./serve` has the same check as a shell function.
  private void assertOld(String options, boolean isOld) throws IOException {
    if (!OS.WINDOWS.isCurrentOs()) {
      Path launcher = Files.createDirectories(root.resolve("coursekit/launcher"));
      for (String name : List.of("build-server.sh", "collector.sh")) {
        Files.copy(
            Path.of("../coursekit/launcher", name), launcher.resolve(name), REPLACE_EXISTING);
      }
      String script = "here=$0; . \"$here/coursekit/launcher/build-server.sh\"; build_is_old";
      var shell = new ProcessBuilder("sh", "-c", script, root.toString());
      shell.environment().put("REDISCOVER_BUILD", options);
      assertThat(shell.start().onExit().join().exitValue()).isEqualTo(isOld ? 0 : 1);
    }
    assertThat(build(options, 0).contains("package")).isEqualTo(isOld);
  }

  @Test
  void serverOnTheLearnersWeeksIsNotBuiltUntilTheToolsHaveCompletedIt() throws IOException {
    installMaven(0);
    writeServerJar("lib/mine-week01-cache.jar");
    Files.writeString(root.resolve("course"), "echo \"$@\"; exit 1");
    Files.writeString(root.resolve("course.cmd"), "@echo %*\r\n@exit /b 1\r\n");
    assertThat(build("", 1)).contains("--complete-server");
    assertThat(build("", 1)).contains(BUILD);
  }

  @Test
  void failedBuildIsRepeated() throws IOException {
    assertThat(build("", 1)).contains("Maven is missing");
    installMaven(1);
    assertThat(build("", 1)).contains(BUILD, "course doctor");
    installMaven(0);
    assertThat(build("", 0)).contains(BUILD);
  }
}
