package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.tools.build.Git;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs commands in a folder, as a student or an instructor would.
public record TestShell(Path folder, Map<String, String> environment) {
  public record Result(int status, String output) {}

  public TestShell(Path folder) {
    this(folder, Map.of());
  }

  /// Skips the test if a program is missing, except in CI, where that is a failure.
  static void require(String program) throws InterruptedException {
    boolean isInstalled;
    try {
      isInstalled = new TestShell(Path.of(".")).run("command -v " + program).status() == 0;
    } catch (IOException noBash) {
      isInstalled = false;
    }
    if ("true".equals(System.getenv("CI")) && System.getProperty("os.name").equals("Linux")) {
      assertThat(isInstalled).as(program + " is installed").isTrue();
    }
    assumeTrue(isInstalled, program + " is not installed");
  }

  /// Starts a script as GitHub Actions starts a `run` step.
  Process start(String script) throws IOException {
    var builder = new ProcessBuilder("bash", "-e", "-c", script).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).start();
  }

  public Result run(String script) throws IOException, InterruptedException {
    Process process = start(script);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  /// Runs a script that must succeed, and returns its output.
  public String succeed(String script) throws IOException, InterruptedException {
    Result result = run(script);
    assertThat(result.status()).as("%s:%n%s", script, result.output()).isZero();
    return result.output();
  }

  public String git(String... arguments) {
    var command = new ArrayList<>(List.of("-c", "user.name=A", "-c", "user.email=a@localhost"));
    command.addAll(List.of(arguments));
    Git.Answer answer = new Git(folder).run(command.toArray(String[]::new));
    assertThat(answer.code()).as("git %s: %s", command, answer.text()).isZero();
    return answer.text().strip();
  }

  public void commitAll(String subject) {
    git("add", "--all");
    git("commit", "--quiet", "--message", subject);
  }
}
