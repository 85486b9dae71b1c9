package dev.rediscover.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.ReservedPorts;
import dev.rediscover.server.testing.Replies;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Starts the weeks' labs as a learner does, while a port that they want is taken.
class LabPortsTest {
  private static final Pattern FALLBACK =
      Pattern.compile(".* in use, so this lab uses (\\d+)\\..*");

  private final List<Process> labs = new ArrayList<>();
  private final List<ServerSocket> listeners = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() throws IOException, InterruptedException {
    for (Process lab : labs) {
      lab.destroyForcibly().waitFor();
    }
    for (ServerSocket listener : listeners) {
      listener.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        FirstServer.class,
        LineServer.class,
        FirstRespServer.class,
        RespServer.class,
        EventLoopServer.class,
        FirstLog.class,
        DurableNode.class,
        SnapshotNode.class,
        ReplicatedNode.class,
        FirstCluster.class,
        SlotCluster.class
      })
  void defaultPortIsTaken_labUsesAnotherAndPrintsIt(Class<?> lab) throws IOException {
    occupy(7000);

    assertThat(fallbackPort(start(lab))).isGreaterThan(7002);
  }

  @Test
  void laterPortOfAClusterIsTaken_allNodesMove() throws IOException {
    occupy(7002);
    int port = fallbackPort(start(SlotCluster.class));

    assertThat(Replies.ask(port, "GET", "foo"))
        .isEqualTo("-MOVED 12182 127.0.0.1:" + (port + 2) + "\r\n");
  }

  @Test
  void namedPortIsTaken_oneLineNamesIt() throws Exception {
    int port = ReservedPorts.next(1, 10_000);
    occupy(port + 1);

    assertRefused(start(FirstServer.class, "" + (port + 1)), "Port " + (port + 1) + " is in use.");
    assertRefused(start(FirstCluster.class, "" + port), "Port " + (port + 1) + " is in use.");
  }

  @Test
  void invalidPort_oneLineGivesTheRange() throws Exception {
    assertRefused(start(LineServer.class, "locked"), "The port must be a number from 0 to 65535,");
    assertRefused(start(SlotCluster.class, "65534"), "The port must be a number from 0 to 65533,");
  }

  @Test
  void replicaIsNotRunning_oneLineSaysSo() throws Exception {
    int port = ReservedPorts.next();

    assertRefused(start(FirstCopy.class, "0", "" + port), "No server listens on port " + port);
  }

  @ParameterizedTest
  @ValueSource(classes = {FirstLog.class, DurableNode.class, SnapshotNode.class})
  void labIsStartedTwice_secondLeavesTheDataAlone(Class<?> lab) throws Exception {
    Process first = start(lab, "0");
    readUntil(first, "Kill it:");

    assertRefused(start(lab, "0"), "is in use by another lab");

    first.destroyForcibly().waitFor();
    readUntil(start(lab, "0"), "Kill it:");
  }

  private void occupy(int port) throws IOException {
    try {
      listeners.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
    } catch (BindException _) {
      // Another program occupies it, as on macOS.
    }
  }

  private Process start(Class<?> lab, String... arguments) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-PrintWarnings"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), lab.getName()));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(directory.toFile());
    labs.add(builder.redirectErrorStream(true).start());
    return labs.getLast();
  }

  /// The port that a lab announces, once it has also printed how to connect to it.
  private static int fallbackPort(Process lab) throws IOException {
    String notice = readUntil(lab, "so this lab uses");
    Matcher fallback = FALLBACK.matcher(notice);
    assertThat(fallback.matches()).as(notice).isTrue();
    readUntil(lab, " " + fallback.group(1));
    return Integer.parseInt(fallback.group(1));
  }

  private static String readUntil(Process lab, String text) throws IOException {
    BufferedReader output = lab.inputReader(UTF_8);
    var earlier = new ArrayList<String>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.contains(text)) {
        return line;
      }
      earlier.add(line);
    }
    throw new AssertionError("the lab ended without printing '" + text + "': " + earlier);
  }

  private static void assertRefused(Process lab, String message) throws InterruptedException {
    // The JVM itself reports JAVA_TOOL_OPTIONS.
    List<String> lines =
        lab.inputReader(UTF_8)
            .lines()
            .filter(line -> !line.startsWith("Picked up"))
            .limit(2)
            .toList();
    assertThat(lines).singleElement().asString().contains(message);
    assertThat(lab.waitFor()).isOne();
  }
}
