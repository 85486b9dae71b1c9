package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The stages pass against Rediscover. No other test of this module needs the server's jar.
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RediscoverStagesTest {
  private static final String JAR =
      System.getProperty(
          "rediscover.jar",
          ServerCommand.repository().resolve("final/target/rediscover.jar").toString());

  @TempDir static Path directory;

  @TestFactory
  Stream<DynamicTest> stages_passAgainstRediscover() throws Exception {
    assumeTrue(
        Files.exists(Path.of(JAR)) || "true".equals(System.getenv("CI")), JAR + " is not built");
    return Checks.expectPassOfRedisWeeks(server("-XX:SharedArchiveFile=" + archiveClasses()));
  }

  /// The checks start dozens of JVMs, so they share a class data archive. It is recorded for each
  /// run, and therefore always matches the jar.
  private static Path archiveClasses() {
    Path archive = directory.resolve("rediscover.jsa");
    try (StageRun run =
        Checks.newRun(server("-XX:ArchiveClassesAtExit=" + archive), Checks.LIMIT)) {
      StageServer server = run.server("server", "--appendonly", "yes").start();
      server.connect().call("SET", "key", "value");
      server.connect().send("SHUTDOWN", "SAVE");
      assertThat(server.process().awaitExit(Duration.ofMinutes(5))).as("has exited").isTrue();
    }
    return archive;
  }

  private static ServerCommand server(String jvmOption) {
    var argv = new ArrayList<>(List.of(ServerCommand.javaProgram(), jvmOption));
    argv.addAll(ServerCommand.QUICK_JVM);
    argv.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-jar", JAR));
    argv.addAll(List.of("--repl-diskless-sync-delay", "0"));
    return ServerCommand.of(argv.toArray(String[]::new));
  }
}
