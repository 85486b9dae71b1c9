package dev.rediscover.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.ReleaseBuild;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/// Another Maven project depends on the installed artifacts.
final class MavenDependencyTest {
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId>
        <artifactId>consumer</artifactId>
        <version>1</version>
        <dependencyManagement><dependencies>MANAGED</dependencies></dependencyManagement>
        <dependencies>DEPENDENCY</dependencies>
      </project>
      """;

  /// Pins Netty as Spring Boot 3 does.
  private static final String NETTY_41 =
      """
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>4.1.135.Final</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      """;

  private static final String PROGRAM =
      """
      void main() {
        dev.rediscover.server.Main.main(new String[] {"--version"});
      }
      """;

  private final ReleaseBuild build = ReleaseBuild.get();

  @Test
  void theDocumentedDependencyResolvesWithSourcesAndJavadoc() throws IOException {
    Path project = Scratch.directory("consumer");
    Files.writeString(project.resolve("Consumer.java"), PROGRAM);
    String classPath = resolve(project, "");
    // This fails if a jar's manifest names files that the repository lacks.
    ExternalCommand.shell("javac -J$0 -Xlint:all -Werror -cp \"$1\" Consumer.java")
        .with(ExternalCommand.QUICK_JVM, classPath)
        .in(project)
        .succeed();
    String program = classPath + File.pathSeparator + project;
    assertThat(ExternalCommand.of("java", "-cp", program, "Consumer").succeed())
        .startsWith("Rediscover " + build.version());

    List<String> ours =
        Stream.of(classPath.split(File.pathSeparator))
            .filter(jar -> Path.of(jar).startsWith(build.repository().resolve("dev/rediscover")))
            .toList();
    assertThat(ours).hasSizeGreaterThan(5).noneMatch(jar -> jar.contains("coursekit"));
    for (String jar : ours) {
      assertIsComplete(jar.substring(0, jar.length() - ".jar".length()));
    }
  }

  @Test
  void theEmbeddedServerHasSourcesAndJavadoc() throws IOException {
    Path directory = build.repository().resolve("dev/rediscover/rediscover-embedded");
    assertIsComplete(
        directory.resolve(build.version()) + "/rediscover-embedded-" + build.version());
  }

  @Test
  void theServerRunsOnNetty41() throws IOException {
    Path project = Scratch.directory("netty41");
    String classPath = resolve(project, NETTY_41);
    assertThat(classPath).contains("netty-transport-4.1.").doesNotContain("netty-transport-4.2.");
    for (int ioThreads : List.of(1, 2)) {
      var command =
          ExternalCommand.of("java", ExternalCommand.QUICK_JVM, "-cp", classPath)
              .with("dev.rediscover.server.Main", "--port", 0, "--io-threads", ioThreads)
              .with("--busy-reply-threshold", 1)
              .in(project);
      try (var server = command.start()) {
        assertKillsABusyScript(server);
      }
    }
  }

  /// Only a loop that polls its sockets from inside a script can receive SCRIPT KILL.
  private static void assertKillsABusyScript(RunningCommand server) {
    int port = server.awaitPort();
    try (var busy = new Jedis("127.0.0.1", port, 60_000);
        var other = new Jedis("127.0.0.1", port, 60_000)) {
      assertThat(other.set("key", "value")).isEqualTo("OK");
      var script = CompletableFuture.runAsync(() -> busy.eval("while true do end"));
      server.await("SCRIPT KILL", () -> catchThrowable(other::scriptKill) == null);
      assertThatThrownBy(script::join).hasMessageContaining("Script killed");
      assertThat(busy.get("key")).isEqualTo("value");
    }
  }

  /// Returns the class path of a project with the documented dependency and these managed ones.
  private String resolve(Path project, String managed) throws IOException {
    String dependency = Checkout.codeBlock("docs/install.md", "<dependency>");
    Files.writeString(
        project.resolve("pom.xml"),
        POM.replace("DEPENDENCY", dependency).replace("MANAGED", managed));
    // The course's POMs build artifact IDs from these properties.
    build
        .maven(project, "-Dlayers=other", "-Dweek01=other", "-Dmdep.outputFile=classpath")
        .with("org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath")
        .succeed();
    return Files.readString(project.resolve("classpath"));
  }

  private static void assertIsComplete(String artifact) throws IOException {
    assertThat(Path.of(artifact + ".pom")).content().doesNotContain("${", "<parent>");
    assertThat(TestFiles.inJar(Path.of(artifact + "-sources.jar")))
        .anyMatch(name -> name.endsWith(".java"));
    assertThat(TestFiles.inJar(Path.of(artifact + "-javadoc.jar")))
        .anyMatch(name -> name.matches("dev/rediscover/.*/[A-Z]\\w+\\.html"));
  }
}
