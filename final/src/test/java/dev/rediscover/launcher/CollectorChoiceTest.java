package dev.rediscover.launcher;

import static dev.rediscover.launcher.ScriptCopy.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The garbage collector that the user names replaces the default in every launcher script. The
/// scripts start real JVMs, which report their collector instead of running a program.
@DisabledOnOs(OS.WINDOWS)
final class CollectorChoiceTest {
  private static final String JAVA =
      """
      #!/bin/sh
      for word; do
        shift
        case $word in @* | -XX:[+-]Use*) set -- "$@" "$word" ;; esac
      done
      exec "$REAL_JDK/bin/java" "$@" -XX:-AutoCreateSharedArchive -XX:+PrintCommandLineFlags \\
        -version >>"$JAVA_HOME/log" 2>&1
      """;

  @TempDir private Path root;

  @BeforeEach
  void copyTheScripts() throws IOException {
    ScriptCopy.into(root);
    try (Stream<Path> files = Files.list(REPOSITORY.resolve("coursekit/launcher"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        for (String folder : List.of("libexec/", "grader/")) {
          copy("coursekit/launcher/" + file.getFileName(), folder + file.getFileName());
        }
      }
    }
    copy("distribution/src/archive/bin/rediscover", "bin/rediscover");
    copy("final/jvm-flags", "conf/jvm-flags");
    copy("coursekit/grader/src/main/resources/gradescope/grader.sh", "grader/grader.sh");
    Files.writeString(root.resolve("grader/classpath.txt"), "grader.jar");
    ScriptCopy.fakeJdk(root.resolve("jdk"), JAVA);
  }

  private void copy(String source, String target) throws IOException {
    Files.createDirectories(root.resolve(target).getParent());
    Files.copy(REPOSITORY.resolve(source), root.resolve(target));
  }

  /// `./serve` and `./compare` first start one JVM for the build, and `wait` adds the recorder's.
  @ParameterizedTest
  @CsvSource({
    "serve, JAVA_OPTS=-Xmx64m, Serial Serial",
    "serve, JAVA_OPTS=-XX:+UseG1GC, Serial G1",
    "serve, JAVA_TOOL_OPTIONS=-XX:+UseG1GC|REDISCOVER_AOT=wait, G1 G1 G1",
    "serve, JAVA_TOOL_OPTIONS=-XX:+UseG1GC|JAVA_OPTS=-XX:-UseG1GC, G1 Serial",
    "serve, JDK_JAVA_OPTIONS=-XX:+UseG1GC|REDISCOVER_JVM_OPTS=-XX:+UseZGC, G1 Z",
    "compare, _JAVA_OPTIONS=-XX:+UseParallelGC, Parallel Parallel",
    "course, JAVA_OPTS=-XX:+UseG1GC, Serial Serial",
    "course, JAVA_TOOL_OPTIONS=-Xmx64m -XX:+UseG1GC -Xss1m, G1 G1",
    "course, JDK_JAVA_OPTIONS=-XX:+UseParallelGC, Parallel Parallel",
    "grader/grader.sh, JAVA_TOOL_OPTIONS=-XX:+UseG1GC, G1",
    "bin/rediscover, JAVA_OPTS=-Xmx64m, Serial",
    "bin/rediscover, JAVA_OPTS=-XX:+UseZGC, Z",
    "bin/rediscover, JAVA_OPTS=-XX:-UseSerialGC -XX:+UseZGC, Z",
    "bin/rediscover, JAVA_TOOL_OPTIONS=-XX:+UseZGC|JAVA_OPTS=-XX:+UseSerialGC, Serial",
    "bin/rediscover, JAVA_OPTS=-XX:+UseZGC|_JAVA_OPTIONS=-XX:+UseG1GC, G1"
  })
  void everyJvmUsesTheLastCollectorNamed(String script, String variables, String collectors)
      throws IOException {
    var builder = new ProcessBuilder("sh", root.resolve(script).toString());
    builder.environment().keySet().retainAll(List.of("PATH"));
    builder.environment().put("JAVA_HOME", root.resolve("jdk").toString());
    builder.environment().put("REAL_JDK", System.getProperty("java.home"));
    for (String variable : variables.split("\\|", -1)) {
      String[] parts = variable.split("=", 2);
      builder.environment().put(parts[0], parts[1]);
    }
    ProgramRun run = ProgramRun.of(builder);
    String log = Files.readString(root.resolve("jdk/log"));

    assertThat(run.status()).as(run.output() + log).isZero();
    Pattern flags = Pattern.compile("(?m)^-XX:.*\\+Use(Serial|Parallel|G1|Z)GC");
    assertThat(flags.matcher(log).results().map(match -> match.group(1)))
        .as(log)
        .containsExactly(collectors.split(" ", -1));
  }
}
