package dev.rediscover.playground;

import static dev.rediscover.server.testing.Replies.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The playground as `./serve --cluster 2` starts it: three processes.
@Timeout(240)
class PlaygroundTest {
  private static final Pattern NODE =
      Pattern.compile("127\\.0\\.0\\.1:(\\d+) +primary .* of 16384");

  @TempDir private Path folder;
  private final int firstPort = FreePorts.series(2, 1);

  private ServerProcess start() {
    return start(folder, "--cluster", "2", "--cluster-replicas", "0");
  }

  private ServerProcess start(Path dir, String... mode) {
    List<String> command = ServerBuild.cached().with("-Xmx128m").command(Main.class);
    command.addAll(List.of(mode));
    command.addAll(List.of("--port", "" + firstPort, "--admin-port", "" + FreePorts.next()));
    command.addAll(List.of("--dir", dir.toString()));
    return ServerProcess.begin(command);
  }

  /// Reads up to the end of what it tells at the start.
  private static String table(ServerProcess playground) {
    playground.readUntil("Ctrl-C", "the playground did not start");
    return playground.output();
  }

  private static List<Integer> ports(String table) {
    return NODE.matcher(table).results().map(node -> Integer.valueOf(node.group(1))).toList();
  }

  private static void press(int page, String button, String node) throws Exception {
    assertThat(post(page, button, "{\"node\":\"" + node + "\"}")).isEqualTo("{}");
  }

  private static String post(int page, String button, String body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://localhost:" + page + "/api/playground/" + button))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  /// Asks every node, because only the owner of the key's slot serves the command.
  private static void awaitReply(List<Integer> ports, String reply, String... command) {
    Poll.until(
        "a node replies " + reply.strip(),
        () -> ports.stream().anyMatch(port -> ask(port, command).equals(reply)));
  }

  /// Nothing is left behind, whether it ends by itself or not.
  private static void awaitEnd(List<ProcessHandle> nodes) {
    try {
      Poll.until(nodes + " have exited", () -> nodes.stream().noneMatch(ProcessHandle::isAlive));
    } finally {
      nodes.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private static void kill(List<ProcessHandle> nodes) {
    nodes.forEach(ProcessHandle::destroyForcibly);
    awaitEnd(nodes);
  }

  @Test
  void portOfAStoppedNode_isNotTakenByAnotherPlayground() {
    try (ServerProcess first = start(folder.resolve("a"), "--raft", "1")) {
      table(first);
      kill(first.process().children().toList());

      List<ProcessHandle> nodes;
      try (ServerProcess second = start(folder.resolve("b"), "--raft", "1")) {
        assertThat(table(second)).contains("127.0.0.1:" + (firstPort + 1));
        nodes = second.process().children().toList();
      }
      awaitEnd(nodes);
    }
  }

  @Test
  void restartOnThePortOfAnotherPlaygroundsStoppedNode_isRefused() throws Exception {
    Files.createDirectories(folder.resolve("b").resolve("" + firstPort));
    try (ServerProcess first = start(folder.resolve("a"), "--raft", "1")) {
      table(first);
      kill(first.process().children().toList());

      try (ServerProcess second = start(folder.resolve("b"), "--raft", "1")) {
        second.readUntil(
            "port " + firstPort + " belongs to another playground", "the start was not refused");
        assertThat(second.exitCode()).isEqualTo(1);
      }
    }
  }

  @Test
  void cluster_isMade_goesOn_andLeavesNothingBehind() throws Exception {
    List<ProcessHandle> nodes;
    List<Integer> ports;
    // Closing kills the playground, so it has no time to tell its nodes.
    try (ServerProcess playground = start()) {
      String table = table(playground);
      assertThat(table).contains("A new cluster is ready.");
      ports = ports(table);
      assertThat(ports).hasSize(2);
      nodes = playground.process().children().toList();
      assertThat(nodes).hasSize(2);
      awaitReply(ports, "+OK\r\n", "SET", "a", "1");
      try (Wire wire = Wire.to(ports.getFirst())) {
        String id = wire.ask("CLUSTER", "MYID").split("\r\n")[1];
        int page = Integer.parseInt(table.replaceAll("(?s).*localhost:(\\d+)/.*", "$1"));
        assertThat(post(page, "add", "nonsense")).contains("expected a flat JSON object");
        press(page, "stop", id);
        assertThat(playground.process().children()).hasSize(1);
        press(page, "start", id);
        assertThat(playground.process().children()).hasSize(2);
      }
      nodes = playground.process().children().toList();
    }
    awaitEnd(nodes);

    ServerProcess again = start();
    try {
      String table = table(again);
      assertThat(table).contains("The existing cluster has been restarted.");
      assertThat(ports(table)).isEqualTo(ports);
      awaitReply(ports, "$1\r\n1\r\n", "GET", "a");
      nodes = again.process().children().toList();
    } finally {
      again.process().destroy();
    }
    assertThat(again.process().waitFor()).isZero();
    assertThat(nodes).noneMatch(ProcessHandle::isAlive);
  }
}
