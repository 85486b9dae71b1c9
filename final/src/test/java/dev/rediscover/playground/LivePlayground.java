package dev.rediscover.playground;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.HttpAnswer;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A playground of three nodes in real processes, which a test uses through the page's HTTP API.
final class LivePlayground implements AutoCloseable {
  static final int NODES_MAX = 6;

  /// The parts of `/api/cluster` that the tests read.
  record Page(String headline, String detail, List<Node> nodes, List<Event> log) {
    Optional<Node> node(int port) {
      return nodes.stream().filter(node -> node.port() == port).findFirst();
    }
  }

  record Node(
      String id,
      String label,
      int shard,
      String fault,
      String role,
      Long keys,
      List<String> flags) {
    int port() {
      return Integer.parseInt(label);
    }

    boolean is(String flag) {
      return flags.contains(flag);
    }
  }

  record Event(String at, String text) {}

  /// The response to a button.
  record Answer(String error, String outcome, String message) {}

  private static final Gson GSON = new Gson();

  private final Path folder;
  private final List<String> command = ServerBuild.cached().with("-Xmx200m").command(Main.class);
  private final int pagePort = FreePorts.next();
  private ServerProcess process;

  LivePlayground(Path folder, List<String> flags) {
    this.folder = folder;
    command.addAll(flags);
    command.addAll(List.of("--dir", folder.toString(), "--admin-port", "" + pagePort));
    command.addAll(List.of("--port", "" + FreePorts.series(NODES_MAX, 1)));
  }

  void start() {
    process = ServerProcess.begin(command);
    process.readUntil("Ctrl-C", "the playground did not start");
  }

  /// Ends it as Ctrl-C does.
  void end() {
    List<ProcessHandle> nodes = process.process().children().toList();
    process.process().toHandle().destroy();
    assertThat(process.exitCode()).isZero();
    assertThat(nodes).noneMatch(ProcessHandle::isAlive);
  }

  Page look() {
    return GSON.fromJson(HttpAnswer.get(pagePort, "/api/cluster").body(), Page.class);
  }

  Answer post(String path, Map<String, ?> body) {
    String json = GSON.toJson(body);
    return GSON.fromJson(
        HttpAnswer.post(pagePort, "/api/" + path, json, "Content-Type: application/json").body(),
        Answer.class);
  }

  /// The refusal of an impossible change tells whether another is running.
  boolean isChanging() {
    return post("playground/remove", Map.of("node", "none")).error().contains("in progress");
  }

  boolean hasFolder(int port) {
    return Files.exists(folder.resolve("" + port));
  }

  /// The process of a node, if that answers.
  Optional<ProcessHandle> process(int port) {
    String info = WalkData.tryAsk(port, "INFO", "server");
    return process
        .process()
        .children()
        .filter(child -> info.contains("process_id:" + child.pid() + "\r\n"))
        .findFirst();
  }

  @Override
  public void close() {
    if (process != null) {
      List<ProcessHandle> nodes = process.process().children().toList();
      process.close();
      nodes.forEach(ProcessHandle::destroyForcibly);
      nodes.forEach(node -> node.onExit().join());
    }
  }
}
