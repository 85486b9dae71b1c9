package dev.rediscover.acceptance.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.MavenMirror;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The doctor fails whenever the build does, and the commands that it prints repair the setup.
final class SetupFaultsTest {
  private static final String DOCTOR = "./course doctor";
  private static final String FIRST_TEST = "./course test 1.0";

  private final Path libraries = ReleaseBuild.get().repository();
  private final Path clone = Checkout.freshClone();
  private final Path home = Scratch.directory("home");
  private Path jdk25 = Path.of(System.getProperty("java.home"));
  private Path javaHome = jdk25;

  @Test
  void certificateThatOnlyTheDefaultJdkTrusts() throws Exception {
    jdk25 = JdkCopy.ofCurrent();
    javaHome = JdkCopy.ofOlder();
    String key = " -alias mirror -keystore mirror.p12 -storepass secret";
    shell("keytool -genkeypair -keyalg EC -dname CN=mirror -ext san=ip:127.0.0.1" + key).succeed();
    shell("keytool -exportcert -rfc -file ca.pem" + key).succeed();
    try (var mirror =
        MavenMirror.https(libraries, clone.resolve("mirror.p12"), "secret".toCharArray())) {
      mirror.writeSettings(home);
      // No JDK trusts the mirror yet. The remedy for that case prepares the default JDK.
      String importFile = lineWith("-importcert", shell(DOCTOR).fail());
      assertThat(importFile).contains("-keystore " + jdk25);
      shell(importFile.replace(jdk25.toString(), javaHome.toString()) + " -noprompt").succeed();

      String copyCertificates = lineWith("-importkeystore", shell(DOCTOR).fail());
      assertThat(copyCertificates).contains("-destkeystore " + jdk25);
      for (String build : new String[] {FIRST_TEST, "./serve --version", "./compare --help"}) {
        assertThat(shell(build).fail()).as(build).contains("with the JDK in " + jdk25, DOCTOR);
      }

      shell(copyCertificates).succeed();
      assertLearnerCanBegin();
    }
  }

  @Test
  void removedJavaHome() {
    javaHome = home.resolve("removed");
    String report = shell(DOCTOR).fail();
    assertThat(report).contains("XX  JAVA_HOME  is " + javaHome).doesNotContain("Install Maven");
    assertThat(shell(lineWith("export ", report) + "; cd /; mvn -v").succeed())
        .contains("Apache Maven");
  }

  @Test
  void mavenAndGitThatFailAreQuoted() throws IOException {
    Files.writeString(home.resolve(".mavenrc"), "MAVEN_OPTS=-Xmx1potato\n");
    Files.writeString(home.resolve(".gitconfig"), "[unclosed\n");
    assertThat(shell(DOCTOR).fail())
        .contains("Invalid maximum heap size", "bad config line")
        .doesNotContain("Install Maven", "not the root of a clone");
  }

  @Test
  void mirrorThatLacksOneLibrary() throws IOException {
    try (var mirror = MavenMirror.http(libraries)) {
      mirror.writeSettings(home);
      mirror.withhold(path -> path.contains("picocli"), 404);
      assertThat(shell(DOCTOR).fail()).contains("XX  build", "lacks a library");

      mirror.withhold(path -> false, 404);
      assertLearnerCanBegin();
    }
  }

  @Test
  void sourcesFromTheFutureAreBuiltOnce() throws IOException {
    String touch = " -exec touch -d '8 hours' {} +";
    try (var mirror = MavenMirror.http(libraries)) {
      mirror.writeSettings(home);
      shell("find ." + touch).succeed();
      assertThat(shell(FIRST_TEST).fail()).containsOnlyOnce("Building");
      assertThat(shell(FIRST_TEST).fail()).contains("not started").doesNotContain("Building");
    }
  }

  private void assertLearnerCanBegin() {
    assertThat(shell(DOCTOR).succeed()).contains("ok  build");
    assertThat(shell(FIRST_TEST).fail()).contains("not started").doesNotContain("Building");
  }

  private static String lineWith(String text, String report) {
    assertThat(report).contains(text);
    return report.lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
  }

  private ExternalCommand shell(String line) {
    return ExternalCommand.shell(line)
        .in(clone)
        .withoutEnv("MAVEN_ARGS", "GIT_CONFIG_GLOBAL")
        .env("LC_ALL", "C.UTF-8")
        .env("HOME", home)
        .env("MAVEN_OPTS", "-Duser.home=" + home)
        .env("JAVA_HOME", javaHome)
        .env("PATH", jdk25.resolve("bin") + ":" + System.getenv("PATH"));
  }
}
