package dev.rediscover.launcher;

import static dev.rediscover.launcher.ScriptCopy.REPOSITORY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.config.Config;
import dev.rediscover.config.SecretArguments;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Secrets given as flags reach the server, but appear in no process' `/proc/PID/cmdline`.
@EnabledOnOs(OS.LINUX)
@Timeout(240)
final class SecretArgumentsTest {
  /// Every secret in this test contains this text.
  private static final String MARK = "s3cr3t";

  private static final String PASSWORD = "--" + MARK + " \"$HOME' \\ * =\n";

  /// Runs the tests' build in place of the jar. `./course` gets no further than its first JVM.
  private static final String JAVA =
      """
      #!/bin/sh
      while [ $# -gt 0 ] && [ "$1" != dev.rediscover.launcher.Main ]; do shift; done
      [ $# -gt 0 ] || exec cat /proc/$PPID/cmdline
      exec "$REAL_JDK/bin/java" -XX:TieredStopAtLevel=1 -Xmx128m "$@"
      """;

  @TempDir private Path root;
  private final int port = FreePorts.next();

  @BeforeEach
  void copyTheScripts() throws IOException {
    ScriptCopy.into(root);
    FileTrees.copy(
        root.resolve("coursekit/launcher"), Files.createDirectory(root.resolve("libexec")));
    Files.copy(
        REPOSITORY.resolve("distribution/src/archive/bin/rediscover"),
        Files.createDirectory(root.resolve("bin")).resolve("rediscover"));
    ScriptCopy.fakeJdk(root.resolve("jdk"), JAVA);
  }

  private List<String> script(String name) {
    return new ArrayList<>(
        List.of(
            "env",
            "JAVA_HOME=" + root.resolve("jdk"),
            "REAL_JDK=" + System.getProperty("java.home"),
            "CLASSPATH=" + ServerBuild.current().classPath(),
            "REDISCOVER_PREPARED=yes",
            "sh",
            root.resolve(name).toString()));
  }

  private ServerProcess start(List<String> command, String... more) {
    command.addAll(List.of("--raft-secret=" + MARK, "--requirepass", PASSWORD));
    command.addAll(List.of("--user", "app", "on", ">app-" + MARK, "+ping"));
    command.addAll(List.of("--MasterAuth 'a " + MARK + "'", "--tls-key-file-pass", ""));
    command.addAll(List.of("--port", "" + port, "--dir", root.toString(), "--save", ""));
    command.addAll(List.of(more));
    return ServerProcess.begin(command);
  }

  private static String commandLine(long pid) throws IOException {
    return Files.readString(Path.of("/proc/" + pid + "/cmdline")).replace('\0', ' ');
  }

  private void assertHasItsSecrets(long pid) throws IOException {
    assertThat(commandLine(pid)).contains("--port " + port).doesNotContain(MARK);
    try (Wire wire = Wire.to(port)) {
      assertThat(wire.ask("AUTH", PASSWORD)).isEqualTo("+OK\r\n");
      assertThat(wire.ask("CONFIG", "GET", "raft-secret")).endsWith("\n" + MARK + "\r\n");
      assertThat(wire.ask("CONFIG", "GET", "masterauth")).endsWith("\na " + MARK + "\r\n");
      assertThat(wire.ask("AUTH", "app", "app-" + MARK)).isEqualTo("+OK\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "bin/rediscover"})
  void launcherHidesThem(String name) throws IOException {
    try (ServerProcess server = start(script(name))) {
      server.port();
      assertHasItsSecrets(server.pid());
    }
  }

  /// The shell stays alive during a build, and `./course` passes its arguments on to the server.
  @Test
  void courseHidesThemBeforeItStartsAnything() {
    List<String> command = script("course");
    command.add("serve");
    try (ServerProcess course = start(command)) {
      course.exitCode();
      assertThat(course.output()).contains("--requirepass").doesNotContain(MARK);
    }
  }

  @Test
  void daemonHidesThem() throws IOException {
    Path pidFile = root.resolve("pid");
    List<String> java = ServerBuild.cached().command();
    try (var parent = start(java, "--daemonize", "yes", "--pidfile", pidFile.toString())) {
      assertThat(parent.exitCode()).as(parent.output()).isZero();
    }
    long pid = Long.parseLong(Files.readString(pidFile).strip());
    try {
      assertHasItsSecrets(pid);
    } finally {
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  @Test
  void playgroundHidesThem() throws IOException {
    List<String> command = script("serve");
    command.addAll(List.of("--cluster", "1", "--cluster-replicas", "0", "--admin-port", "0"));
    command.addAll(List.of("--port", "" + port, "--dir", root.resolve("nodes").toString()));
    command.addAll(List.of("--requirepass", MARK));
    Process playground = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      Stream<String> output = playground.inputReader(UTF_8).lines();
      assertThat(output.anyMatch(line -> line.startsWith("Ctrl-C"))).as("it has started").isTrue();
      assertThat(commandLine(playground.pid())).contains("--cluster 1").doesNotContain(MARK);
      long node = playground.children().findFirst().orElseThrow().pid();
      assertThat(commandLine(node)).contains("--masterauth").doesNotContain(MARK);
      assertThat(Replies.ask(port, "AUTH", MARK)).isEqualTo("+OK\r\n");
    } finally {
      playground.destroy();
      playground.onExit().join();
    }
  }

  @Test
  void shellAndJavaHideTheSameFlags() throws IOException {
    List<String> arguments = new ArrayList<>();
    Stream.concat(
            new Config().byName().keySet().stream(),
            Stream.of("user", "rename-command", "loadmodule", "include"))
        .forEach(name -> arguments.addAll(List.of("--" + name, "a", "b", "--" + name + "=c")));
    arguments.addAll(List.of("--REQUIREPASS", "--d", "--user e f"));
    var child = new ProcessBuilder(new ArrayList<>());
    SecretArguments.addTo(child, arguments);

    Path script = root.resolve("print");
    Files.writeString(
        script,
        ". \"${0%/*}/coursekit/launcher/hide-secrets.sh\";"
            + " hide_secrets \"$@\"; printf '%s\\n' \"$@\"");
    arguments.addAll(0, List.of("sh", script.toString()));
    try (ServerProcess shell = ServerProcess.begin(arguments)) {
      assertThat(shell.exitCode()).isZero();
      assertThat(shell.output().replaceAll("_\\d+>", ">"))
          .contains("--primaryauth=<REDISCOVER_SECRET>", "--port=c")
          .isEqualTo(String.join("\n", child.command()).replaceAll("_\\d+>", ">"));
    }
  }

  @Test
  void commandLineCopiedFromPs_doesNotBecomeThePassword() {
    String[] copied = {"--requirepass", "<REDISCOVER_SECRET_1>"};
    assertThatThrownBy(() -> SecretArguments.reveal(copied))
        .hasMessageContaining("pass the secret itself");
  }
}
