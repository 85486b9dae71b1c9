package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a program in a new network namespace, which has only a loopback interface, so the program
/// can listen on any address without being reachable. This needs root on Linux.
public final class NetworkNamespace {
  private NetworkNamespace() {}

  /// Whether this machine has namespaces, and the command succeeds in one.
  public static boolean canRun(String... command) throws InterruptedException {
    try {
      return builder(List.of(command)).start().waitFor() == 0;
    } catch (IOException _) {
      return false;
    }
  }

  /// Runs a command in `folder`, asserts that it succeeds, and returns its output.
  public static List<String> run(List<String> command, Path folder)
      throws IOException, InterruptedException {
    Path log = folder.resolve("output");
    Process process =
        builder(command).directory(folder.toFile()).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(Files.readString(log)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    return Files.readAllLines(log);
  }

  private static ProcessBuilder builder(List<String> command) {
    List<String> words = new ArrayList<>(List.of("unshare", "--net", "sh", "-ec"));
    words.addAll(List.of("ip link set lo up; exec \"$@\"", "sh"));
    words.addAll(command);
    return new ProcessBuilder(words).redirectErrorStream(true);
  }
}
