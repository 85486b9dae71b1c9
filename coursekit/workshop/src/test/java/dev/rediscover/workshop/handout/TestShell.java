package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.tools.build.Git;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs commands in a folder, as a student or an instructor would.
public record TestShell(Path folder, Map<String, String> environment) {
  public record Result(int status, String output) {
    /// Runs a process to its end. The output includes its standard error.
    public static Result of(ProcessBuilder builder) throws IOException {
      Process process = builder.redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.onExit().join().exitValue(), output);
    }

    /// The output of a process that must have exited with this status.
    public String expect(int expected) {
      assertThat(status).as("%s", output).isEqualTo(expected);
      return output;
    }
  }

  public TestShell(Path folder) {
    this(folder, Map.of());
  }

  /// A JVM with the class path of the tests.
  public static ProcessBuilder java(String... arguments) {
    var builder = new ProcessBuilder(JavaCommand.PROGRAM, "-XX:TieredStopAtLevel=1");
    builder.command().addAll(List.of(arguments));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    return builder;
  }

  /// The same, with a jar in front of that class path.
  public static ProcessBuilder java(Path jar, String... arguments) {
    ProcessBuilder builder = java(arguments);
    builder.environment().compute("CLASSPATH", (_, own) -> jar + File.pathSeparator + own);
    return builder;
  }

  /// The environment in which Git commits with a fixed identity and time.
  public static Map<String, String> committingAt(String time) {
    return Map.of(
        "GIT_AUTHOR_NAME", "A",
        "GIT_AUTHOR_EMAIL", "a@localhost",
        "GIT_AUTHOR_DATE", time,
        "GIT_COMMITTER_NAME", "A",
        "GIT_COMMITTER_EMAIL", "a@localhost",
        "GIT_COMMITTER_DATE", time);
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
