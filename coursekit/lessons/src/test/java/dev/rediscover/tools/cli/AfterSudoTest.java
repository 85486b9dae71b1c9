package dev.rediscover.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.tools.worker.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An unprivileged learner's clone, in which a run with sudo has left a file.
@Timeout(120)
class AfterSudoTest {
  private static final String SETPRIV = "/usr/bin/setpriv";

  @TempDir private Path home;
  private Path root;

  @BeforeEach
  void createClone() throws Exception {
    assumeTrue(
        System.getProperty("user.name").equals("root") && Files.isExecutable(Path.of(SETPRIV)),
        "needs root and setpriv, to act as two users");
    root = home.resolve("Ada's course");
    Path tools = Files.createDirectories(root.resolve("week01-cache/target/course"));
    CoursePages.copyLauncher(root);
    CoursePages.copyFiles(root, "serve", "coursekit/Doctor.java", ".mvn/jvm.config");
    Files.writeString(
        root.resolve("coursekit/launcher/QuietMaven.java"), "void main() { System.exit(1); }");
    // The JVM writes its class data archives as read-only files, which are no problem.
    Files.setPosixFilePermissions(
        Files.createFile(tools.resolve("course.jsa")),
        PosixFilePermissions.fromString("r--r--r--"));
    run("chown", "-R", "65534", home.toString());
    Files.writeString(root.resolve("week01-cache/target/board.json"), "{}");
  }

  @Test
  void tests_stopWithTheCommandThatRepairsTheClone() throws Exception {
    String output = asLearner("/bin/sh", "course", "test");
    assertThat(output)
        .startsWith("week01-cache/target/board.json belongs to another user")
        .doesNotContain("Building");

    repairAsPrinted(output);
    assertThat(asLearner("/bin/sh", "course", "test")).startsWith("Building");
  }

  @Test
  void doctor_findsTheFile_andPrintsTheCommandThatRepairsIt() throws Exception {
    String output = doctor();
    assertThat(output).contains("XX  owner", "week01-cache/target/board.json belongs to root");

    repairAsPrinted(output);
    assertThat(doctor()).contains("ok  JDK").doesNotContain("XX  owner");
  }

  /// Without a PATH, the doctor finds no Maven and downloads nothing.
  private String doctor() throws Exception {
    return asLearner("env", "PATH=" + home, JavaCommand.PROGRAM, "coursekit/Doctor.java");
  }

  private void repairAsPrinted(String output) throws Exception {
    String line = output.lines().filter(each -> each.contains("chown")).findFirst().orElseThrow();
    assertThat(run("sh", "-c", line.replaceFirst("sudo ", ""))).isEmpty();
  }

  private String asLearner(String... command) throws Exception {
    var all = new ArrayList<>(List.of(SETPRIV, "--reuid=65534", "--regid=65534", "--clear-groups"));
    all.addAll(List.of(command));
    return run(all.toArray(String[]::new));
  }

  private String run(String... command) throws Exception {
    var builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output;
  }
}
