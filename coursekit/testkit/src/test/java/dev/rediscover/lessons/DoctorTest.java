package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The doctor belongs to no module, since it must run where nothing can be built: so it runs here as a
/// learner runs it.
@Timeout(120) // seconds: each run compiles the doctor, on a machine that may be busy
class DoctorTest {
  @TempDir private Path folder;

  /// Exit code and output of a run that finds no other program.
  private String examine(Path root) throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    String doctor = Path.of("../Doctor.java").toAbsolutePath().toString();
    var builder =
        new ProcessBuilder(
            List.of(java.toString(), "-XX:TieredStopAtLevel=1", doctor, root.toString()));
    builder.environment().put("PATH", folder.toString());
    // The JVM would announce these variables before the doctor's first line.
    builder.environment().keySet().removeIf(name -> name.matches(".*JAVA.*_OPTIONS"));
    Process process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return process.waitFor() + "\n" + output.replace("\r\n", "\n");
  }

  @Test
  void doctor_saysOfEachThingWhatToDo() throws IOException, InterruptedException {
    Path root = Files.createDirectories(folder.resolve("my course"));
    Files.createDirectories(root.resolve(".mvn"));
    Files.writeString(root.resolve(".mvn/jvm.config"), "");
    Files.writeString(root.resolve("serve"), "#!/bin/sh\r\n");
    assertThat(examine(root))
        .startsWith("1\nok  JDK")
        .contains("XX  Maven      `mvn` was not found")
        .contains("XX  line ends")
        .contains("git config core.autocrlf input")
        .contains("--  folder     the path contains spaces")
        .contains("--  git        is not installed, or does not run")
        .contains("--  Redis      no redis-server was found")
        .endsWith("Fix the problems marked XX, then run this again.\n");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs sh")
  void mavenThatExitsWithZeroAfterAFailedDownload_isAProblem() throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve(".mvn")).resolve("jvm.config"), "");
    Files.writeString(folder.resolve("serve"), "#!/bin/sh\n");
    String wrapper = "#!/bin/sh\necho Apache Maven 3.9.9\necho Could not transfer artifact\n";
    Files.writeString(folder.resolve("mvn"), wrapper).toFile().setExecutable(true);

    assertThat(examine(folder))
        .contains("the connection to the proxy or repository fails")
        .doesNotContain("Maven can download libraries");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs sh")
  void repairOfLineEnds_keepsUncommittedWork() throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve(".mvn")).resolve("jvm.config"), "");
    Path script = Files.writeString(folder.resolve("serve"), "#!/bin/sh\r\n");
    Path work = Files.writeString(folder.resolve("Dict.java"), "the starter");
    shell("git init -q && git config user.name a && git config user.email a@example");
    shell("git -c core.autocrlf=input add . && git commit -qm starter");
    Files.writeString(work, "a solution");
    for (String line : examine(folder).lines().map(String::strip).toList()) {
      if (line.startsWith("git ")) {
        shell(line);
      }
    }
    assertThat(Files.readString(script)).isEqualTo("#!/bin/sh\n");
    assertThat(work).hasContent("a solution");
  }

  private void shell(String command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    assertThat(builder.start().waitFor()).as(command).isZero();
  }

  @Test
  void doctor_outsideOfTheCourse_saysSo() throws IOException, InterruptedException {
    assertThat(examine(folder)).startsWith("1\nThis is not the course's root folder");
  }
}
