package dev.rediscover.acceptance.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A command line to run with a deadline. Its `JAVA_HOME`, and the first `java` on its PATH, are
/// the JDK that runs the tests.
public final class ExternalCommand {
  /// The optimizing compiler would only slow these short runs down.
  public static final String QUICK_JVM = "-XX:TieredStopAtLevel=1";

  private final ProcessBuilder builder;
  private boolean isInteractive;
  private String input = "";
  private Duration deadline = Duration.ofMinutes(5);

  private ExternalCommand(List<String> words) {
    builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.directory(new File(System.getProperty("java.io.tmpdir")));
    Map<String, String> environment = builder.environment();
    String jdk = System.getProperty("java.home");
    // ProcessBuilder looks the program up on this process' PATH, not on the child's.
    if (words.getFirst().equals("java")) {
      builder.command().set(0, Path.of(jdk, "bin", "java").toString());
    }
    environment.put("JAVA_HOME", jdk);
    // Windows spells it "Path", and this map is case-sensitive.
    environment.keySet().removeIf("PATH"::equalsIgnoreCase);
    environment.put("PATH", Path.of(jdk, "bin") + File.pathSeparator + System.getenv("PATH"));
    environment.keySet().removeAll(List.of("JAVA_OPTS", "MAVEN_BASEDIR"));
    environment.put("REDISCOVER_JVM_OPTS", QUICK_JVM);
  }

  /// A program and its arguments, each converted with `toString`.
  public static ExternalCommand of(Object... words) {
    return new ExternalCommand(new ArrayList<>(Stream.of(words).map(Object::toString).toList()));
  }

  /// A shell script that stops at its first failing command.
  public static ExternalCommand shell(String script) {
    return of("sh", "-ec", script);
  }

  /// Appends arguments.
  public ExternalCommand with(Object... arguments) {
    Stream.of(arguments).map(Object::toString).forEach(builder.command()::add);
    return this;
  }

  /// Sets the working directory. The default is the system's temporary directory.
  public ExternalCommand in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  public ExternalCommand env(String name, Object value) {
    builder.environment().put(name, value.toString());
    return this;
  }

  public ExternalCommand withoutEnv(String... names) {
    builder.environment().keySet().removeAll(List.of(names));
    return this;
  }

  /// Sets the limit for each wait. It detects a hang, so it must be generous.
  public ExternalCommand within(Duration limit) {
    deadline = limit;
    return this;
  }

  /// Runs the command as the user `nobody` if the tests run as root.
  public ExternalCommand unprivileged() {
    if (System.getProperty("user.name").equals("root")) {
      String setpriv = Prerequisites.program("setpriv").toString();
      List<String> prefix =
          List.of(setpriv, "--reuid=65534", "--regid=65534", "--clear-groups", "--no-new-privs");
      builder.command().addAll(0, prefix);
      env("HOME", "/nonexistent");
    }
    return this;
  }

  /// Keeps the standard input open for [RunningCommand#type].
  public ExternalCommand interactive() {
    isInteractive = true;
    return this;
  }

  /// Sets the text with which the standard input begins.
  public ExternalCommand input(String text) {
    input = text;
    return this;
  }

  /// Starts the command in the background.
  public RunningCommand start() {
    try {
      Path log = Files.createTempFile(Scratch.root(), "output", ".log");
      Process process = builder.redirectOutput(log.toFile()).start();
      if (!input.isEmpty()) {
        process.outputWriter(StandardCharsets.UTF_8).append(input).flush();
      }
      if (!isInteractive) {
        process.getOutputStream().close();
      }
      return new RunningCommand(String.join(" ", builder.command()), process, log, deadline);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Runs the command to its end, whatever its exit status.
  public CommandResult run() {
    try (RunningCommand running = start()) {
      return running.awaitExit();
    }
  }

  /// Runs the command, requires exit status 0, and returns its output.
  public String succeed() {
    return run().successfulOutput();
  }

  /// Runs the command, and returns its output. It fails the test unless the exit status is 1.
  public String fail() {
    CommandResult result = run();
    assertThat(result.status()).as(result.output()).isOne();
    return result.output();
  }
}
