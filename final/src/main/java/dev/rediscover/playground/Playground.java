package dev.rediscover.playground;

import dev.rediscover.web.Belief;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.ClusterWatch;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.Quorum;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The processes of a local cluster or Raft group. [Controls] is the way to act on them.
///
/// Thread: any, but one [Change] at a time.
@NullMarked
abstract class Playground {
  /// Makes the first node a slow member, so that the course's finale can test a deposed leader.
  private static final String SLOW_MEMBER_PROPERTY = "rediscover.slowMember";

  final PlaygroundOptions options;
  final Operator operator;
  private final TestWrites writes;
  private final PlaygroundObserver observer;
  private final ClusterWatch watch;
  private final PortClaims claims = new PortClaims();

  /// By port.
  private final Map<Integer, NodeProcess> nodes = new ConcurrentSkipListMap<>();

  private boolean isEnding;

  Playground(PlaygroundOptions options) {
    this.options = options;
    var credentials = new Credentials("", options.setting("requirepass"));
    this.operator = new Operator(credentials);
    this.writes = new TestWrites(credentials);
    this.observer =
        new PlaygroundObserver(options, credentials, writes, this::nodes, this::removed);
    this.watch = new ClusterWatch(observer::observe);
  }

  /// Starts the nodes that are in the folder, or new ones if there are none. [#awaitMembers] comes
  /// next.
  ///
  /// @return whether they are new
  /// @throws IOException the message is for the user
  abstract boolean start() throws IOException;

  /// Starts a stopped node, which is then not partitioned.
  abstract void restart(NodeProcess node) throws IOException;

  /// Partitions a node from all others, or heals that partition.
  abstract void cut(NodeProcess node, boolean yes);

  /// Starts a new node, and returns the change that makes it a member.
  ///
  /// @param primary the node that it is to replicate, or null
  /// @throws Refusal as do [#join], [#remove] and [#move], before anything has changed
  abstract Change add(ClusterModel model, @Nullable NodeState primary) throws IOException;

  /// Returns the change that makes an outsider a member.
  abstract Change join(ClusterModel model, NodeProcess node) throws IOException;

  abstract Change remove(ClusterModel model, NodeState node);

  abstract Change move(ClusterModel model, int slot, NodeState target);

  /// The IDs of removed nodes that the others may still mention.
  abstract Set<String> removed();

  final TestWrites writes() {
    return writes;
  }

  final ClusterWatch watch() {
    return watch;
  }

  final List<NodeProcess> nodes() {
    return List.copyOf(nodes.values());
  }

  /// The nodes that are neither joining nor leaving.
  final List<NodeProcess> members() {
    return nodes().stream().filter(node -> node.facts().membership() == Membership.MEMBER).toList();
  }

  final List<Integer> ports() {
    return List.copyOf(nodes.keySet());
  }

  final NodeProcess process(NodeState node) {
    return nodes().stream()
        .filter(each -> options.ports(each.port()).contains(node.port()))
        .filter(_ -> node.line().isMyself())
        .findFirst()
        .orElseThrow(() -> new Refusal("This node was not started by the playground."));
  }

  /// Starts a node.
  ///
  /// @param settings the flags that only this node has
  final NodeProcess launch(int port, List<String> settings, Membership membership)
      throws IOException {
    List<String> flags = new ArrayList<>(options.flags());
    flags.addAll(settings);
    boolean isSlow = nodes.isEmpty() && Boolean.getBoolean(SLOW_MEMBER_PROPERTY);
    NodeProcess node = new NodeProcess(port, folder(port), flags, isSlow, watch::noteFailure);
    node.membership(membership);
    node.start();
    nodes.put(port, node);
    return node;
  }

  final Path folder(int port) {
    return options.folder().toAbsolutePath().resolve("" + port);
  }

  final void requireFreePorts(NodeProcess node) {
    Ports.taken(node.port(), options)
        .ifPresent(port -> {
          throw new Refusal(
              node.port()
                  + " cannot start, because port "
                  + port
                  + " is in use by another process.");
        });
  }

  /// The ports that the nodes had when they last ran, or new ones if there are none.
  final List<Integer> choosePorts() throws IOException {
    List<Integer> ports = Ports.known(options.folder());
    if (ports.isEmpty()) {
      return Ports.free(options.port(), options.nodes(), options, claims);
    }
    Ports.check(ports, options, claims);
    return ports;
  }

  final void launchAll(List<Integer> ports, List<String> settings) throws IOException {
    for (int port : ports) {
      launch(port, settings, Membership.MEMBER);
    }
  }

  /// Waits until every member has told its ID and its role, before the page logs any event.
  /// Outsiders may never be ready, and do not count.
  final ClusterModel awaitMembers() throws IOException {
    ClusterModel model =
        operator.retry(
            "the nodes",
            () -> {
              ClusterModel now = observer.observe();
              if (nodes().stream().allMatch(NodeProcess::isRunning)) {
                requireReady(now);
              }
              return now;
            });
    for (NodeProcess node : nodes()) {
      requireStarted(node);
    }
    return model;
  }

  private static void requireReady(ClusterModel model) throws IOException {
    for (NodeState node : model.nodes()) {
      Belief belief = node.current();
      if (node.line().isMyself() && model.isMember(node) && belief == null) {
        throw new IOException(model.label(node) + " is not ready");
      } else if (model.isMember(node) && belief != null && !belief.isClusterUp()) {
        throw new IOException(model.label(node) + " reports that the cluster is down");
      }
    }
    for (Quorum quorum : model.quorums()) {
      if (quorum.leader().isEmpty() || !quorum.isCommitted()) {
        throw new IOException("the Raft group has no leader. " + quorum.count());
      }
    }
  }

  final int nextPort() throws IOException {
    return Ports.free(ports().getLast() + 1, 1, options, claims).getFirst();
  }

  final void awaitAnswer(NodeProcess node) throws IOException {
    operator.await(
        "node " + node.port() + " to respond",
        () -> !node.isRunning() || operator.ask(node.port(), "PING").equals("PONG"));
    requireStarted(node);
  }

  private static void requireStarted(NodeProcess node) throws IOException {
    if (!node.isRunning()) {
      throw new IOException("node " + node.port() + " did not start:\n" + node.lastWords());
    }
  }

  /// Guards the addition of a node.
  static void requireReachable(NodeProcess node) {
    if (!node.isRunning() || node.isCut()) {
      throw new Refusal(node.port() + (node.isCut() ? " is partitioned." : " is stopped."));
    }
  }

  /// Kills a node and deletes its data, unless the end of the playground could cut that short.
  final synchronized void delete(NodeProcess node) throws IOException {
    if (isEnding) {
      throw new IOException("the playground is ending");
    }
    nodes.remove(node.port());
    node.kill();
    Ports.deleteFolder(node.folder());
  }

  /// Shuts all nodes down, at the same time.
  final void end() {
    synchronized (this) {
      isEnding = true;
    }
    nodes().forEach(NodeProcess::end);
    nodes().forEach(NodeProcess::awaitEnd);
  }
}
