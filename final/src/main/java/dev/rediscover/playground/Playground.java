package dev.rediscover.playground;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.web.NodeClient;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeLine;
import dev.rediscover.web.NodeReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Nodes on this machine that this process has started, and that serve clients together. It changes them by the
/// commands that every operator has.
///
/// Thread: one at a time, but for what is marked.
abstract class Playground {
  final PlaygroundOptions options;
  final Operator operator;
  private final Credentials credentials;

  /// The nodes by their ports.
  private final Map<Integer, NodeProcess> nodes = new TreeMap<>();

  Playground(PlaygroundOptions options) {
    this.options = options;
    this.credentials = new Credentials("", options.setting("requirepass"));
    this.operator = new Operator(credentials);
  }

  /// Thread: any.
  synchronized Collection<NodeProcess> nodes() {
    return List.copyOf(nodes.values());
  }

  /// The node that a port belongs to, or null.
  ///
  /// Thread: any.
  synchronized NodeProcess at(int port) {
    return nodes.values().stream()
        .filter(node -> options.ports(node.port()).contains(port))
        .findFirst()
        .orElse(null);
  }

  /// @param settings that only this node has, as flags
  final synchronized NodeProcess enter(int port, List<String> settings) {
    List<String> flags = new ArrayList<>(options.flags());
    flags.addAll(settings);
    NodeProcess node =
        new NodeProcess(port, options.folder().toAbsolutePath().resolve("" + port), flags);
    nodes.put(port, node);
    return node;
  }

  final synchronized void forget(NodeProcess node) {
    nodes.remove(node.port());
  }

  Credentials credentials() {
    return credentials;
  }

  /// Starts the nodes: those that are in the folder, or as many new ones as are wanted.
  ///
  /// @return whether they are new
  /// @throws IOException the message is for the user
  abstract boolean start() throws IOException;

  /// A new node.
  ///
  /// @param of the id of the one that it is to be a replica of, or null
  abstract void add(String of) throws IOException;

  /// A node leaves for good.
  abstract void remove(String id) throws IOException;

  /// Moves slots with their keys.
  abstract void move(SlotSet slots, String from, String to) throws IOException;

  /// Cuts a node off from the others, or lets it hear them again.
  abstract void cut(NodeProcess node, boolean yes) throws IOException;

  /// Lets a node count up a key.
  ///
  /// @return a few words on what it said
  final String tryToWrite(int port) {
    try {
      return "done, the counter is " + operator.ask(port, "INCR", "page:writes");
    } catch (IOException refused) {
      String why = String.valueOf(refused.getMessage());
      return why.startsWith("MOVED ") ? "redirected to " + why.split(" ")[2] : why;
    }
  }

  /// The ports that nodes had when they ran last, or new ones if there are none.
  final List<Integer> choosePorts() throws IOException {
    List<Integer> ports = Ports.known(options.folder());
    if (ports.isEmpty()) {
      return Ports.free(options.port(), options.nodes(), options);
    }
    Ports.check(ports, options);
    return ports;
  }

  final void startAll() throws IOException {
    for (NodeProcess node : nodes()) {
      node.start();
    }
    for (NodeProcess node : nodes()) {
      awaitAnswer(node);
    }
  }

  final int nextPort() throws IOException {
    int wanted = ports().stream().mapToInt(port -> port).max().orElse(options.port() - 1) + 1;
    return Ports.free(wanted, 1, options).getFirst();
  }

  final List<Integer> ports() {
    return nodes().stream().map(NodeProcess::port).toList();
  }

  final void awaitAnswer(NodeProcess node) throws IOException {
    operator.await(
        "node " + node.port() + " to respond",
        () -> !node.isRunning() || operator.ask(node.port(), "PING").equals("PONG"));
    if (!node.isRunning()) {
      throw new IOException("node " + node.port() + " did not start:\n" + node.lastWords());
    }
  }

  /// Ends a node for good.
  final void delete(NodeProcess node) throws IOException {
    node.end();
    node.awaitEnd();
    forget(node);
    Ports.deleteFolder(node.folder());
  }

  /// The node with an id, as the others see it.
  NodeLine line(String id) throws IOException {
    return lines().stream()
        .filter(line -> line.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IOException("unknown node"));
  }

  /// The id of the node that owns a slot.
  String owner(int slot) throws IOException {
    return lines().stream()
        .filter(line -> line.owns(slot))
        .map(NodeLine::id)
        .findFirst()
        .orElseThrow(() -> new IOException("no node owns slot " + slot));
  }

  /// The cluster as a node sees it that others can reach.
  List<NodeLine> lines() throws IOException {
    return anybody(node -> NodeLine.all(operator.ask(node.port(), "CLUSTER", "NODES")));
  }

  /// What that node says of itself. Whoever doesn't answer soon is passed over, since the page must not stand still.
  ///
  /// Thread: any.
  NodeReport report() throws IOException {
    return anybody(node -> {
      try (NodeClient client = new NodeClient(Operator.HOST, node.port(), credentials)) {
        return client.report();
      }
    });
  }

  private interface Question<T> {
    T ask(NodeProcess node) throws IOException;
  }

  /// The first answer that comes.
  private <T> T anybody(Question<T> question) throws IOException {
    IOException why = new IOException("no playground node is running");
    for (NodeProcess node : reachable()) {
      try {
        return question.ask(node);
      } catch (IOException silent) {
        why = silent;
      }
    }
    throw why;
  }

  final List<NodeProcess> reachable() {
    return nodes().stream().filter(node -> node.isRunning() && !node.isCut()).toList();
  }

  /// Ends all nodes, at the same time.
  ///
  /// Thread: any.
  void end() {
    nodes().forEach(NodeProcess::end);
    nodes().forEach(NodeProcess::awaitEnd);
  }
}
