package dev.rediscover.web;

import static java.util.stream.Collectors.joining;

import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.NodeState.Membership;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Processes whose beliefs lag behind the truth, and which answer in the formats of real nodes. A
/// cluster has three shards of two nodes, and a Raft group is one shard of three.
final class SimulatedPlayground {
  /// Ticks until a node notices that a peer is unreachable.
  private static final int TIMEOUT = 2;

  private static final List<String> RANGES = List.of("0-5460", "5461-10922", "10923-16383");

  /// The primary or leader of a shard.
  private record Reign(int port, long epoch) {}

  static final class Node {
    final int port;
    final int shard;
    long pid;
    boolean isCut;

    /// Whether its process has answered, but is not ready.
    boolean isLoading;

    Membership membership = Membership.MEMBER;

    /// Ticks until it is ready. It answers in the last of them, but is still loading.
    private int boot;

    private int ticksAway;
    private boolean hasMissed = true;
    private boolean knowsLeader = true;
    private List<Reign> reigns = List.of();
    private final Set<Integer> suspects = new HashSet<>();

    Node(int port, int shard) {
      this.port = port;
      this.shard = shard;
    }

    boolean isReady() {
      return pid != 0 && boot == 0;
    }

    boolean isConnected() {
      return isReady() && !isCut;
    }

    boolean leads() {
      return knowsLeader && reigns.get(shard).port == port;
    }
  }

  final List<Node> nodes = new ArrayList<>();

  /// Each promotion or election so far, as its port and its epoch or term.
  final Set<List<Long>> promotions = new HashSet<>();

  private final Mode mode;
  private final Random random;
  private final List<Reign> reigns = new ArrayList<>();
  private final Map<Node, NodeState> states = new HashMap<>();
  private long lastPid;
  private long epoch;
  private long lastIndex;
  private int nextPort = 7000;
  private Narration narration;

  SimulatedPlayground(Mode mode, long seed) {
    this.mode = mode;
    this.random = new Random(seed);
    int shards = mode == Mode.GROUP ? 1 : RANGES.size();
    for (int shard = 0; shard < shards; shard++) {
      reigns.add(new Reign(nextPort + shard, ++epoch));
    }
    for (int i = 0; i < (mode == Mode.GROUP ? 3 : 6); i++) {
      create(i % shards).boot = 0;
    }
    narration = Narration.of(null, observe());
  }

  private Node create(int shard) {
    Node node = new Node(nextPort++, shard);
    node.reigns = List.copyOf(reigns);
    nodes.add(node);
    start(node);
    return node;
  }

  Node node(int port) {
    return nodes.stream().filter(node -> node.port == port).findFirst().orElseThrow();
  }

  void stop(Node node) {
    node.pid = 0;
    node.isCut = false;
  }

  void start(Node node) {
    node.pid = ++lastPid;
    node.boot = 2;
    node.hasMissed = true;
    node.suspects.clear();
    node.knowsLeader = mode != Mode.GROUP || lastPid <= 3;
  }

  /// Starts a replica or member, which has joined once it is connected.
  void add() {
    create(random.nextInt(reigns.size())).membership = Membership.JOINING;
  }

  /// Whether a node can leave without a handover, which is not simulated.
  boolean isRemovable(Node node) {
    return node.membership == Membership.MEMBER
        && node.port != reigns.get(node.shard).port
        && nodes.stream().allMatch(each -> each.reigns.equals(reigns));
  }

  List<Node> members() {
    return nodes.stream().filter(node -> node.membership != Membership.JOINING).toList();
  }

  boolean hasMajority() {
    List<Node> voters =
        mode == Mode.GROUP ? members() : reigns.stream().map(reign -> node(reign.port)).toList();
    return 2 * voters.stream().filter(Node::isConnected).count() > voters.size();
  }

  void tick() {
    boolean hasMajority = hasMajority();
    for (Node node : nodes) {
      boolean isHeard = node.isConnected() && (hasMajority || mode != Mode.GROUP);
      node.ticksAway = isHeard ? 0 : node.ticksAway + 1;
      node.boot = Math.max(0, node.boot - 1);
    }
    nodes.stream().filter(Node::isReady).forEach(this::updateBelief);
    for (int shard = 0; shard < reigns.size() && hasMajority; shard++) {
      failOver(shard);
    }
    for (Node node : nodes) {
      if (node.membership == Membership.JOINING && node.isConnected() && hasMajority) {
        node.membership = Membership.MEMBER;
      }
    }
  }

  private void updateBelief(Node node) {
    Node leader = node(reigns.get(node.shard).port);
    if (node.isConnected() && node.ticksAway == 0 && random.nextBoolean()) {
      node.reigns = List.copyOf(reigns);
      node.knowsLeader |= leader.isConnected() && leader.leads();
      node.suspects.removeIf(
          port -> nodes.stream().anyMatch(peer -> peer.port == port && peer.isConnected()));
    }
    if (mode == Mode.GROUP && node.ticksAway >= TIMEOUT) {
      node.knowsLeader = false;
    }
    for (Node peer : nodes) {
      if (peer.port != node.port && Math.max(peer.ticksAway, node.ticksAway) >= TIMEOUT) {
        node.suspects.add(peer.port);
      }
    }
  }

  private void failOver(int shard) {
    Node old = node(reigns.get(shard).port);
    if (old.ticksAway <= TIMEOUT && old.knowsLeader) {
      return;
    }
    members().stream()
        .filter(node -> node.shard == shard && node.isConnected())
        .filter(node -> mode == Mode.GROUP || node.port != old.port)
        .findFirst()
        .ifPresent(heir -> {
          reigns.set(shard, new Reign(heir.port, ++epoch));
          promotions.add(List.of((long) heir.port, epoch));
          heir.reigns = List.copyOf(reigns);
          heir.knowsLeader = true;
          heir.ticksAway = 0;
          heir.hasMissed = true;
        });
  }

  /// Asks the nodes, as the playground does.
  Narration narrate() {
    narration = Narration.of(narration, observe());
    return narration;
  }

  private ClusterModel observe() {
    lastIndex++;
    for (Node node : nodes) {
      // A ready node misses single answers, as on a busy machine.
      boolean misses = node.boot > 1 || (!node.hasMissed && random.nextInt(10) == 0);
      node.hasMissed = misses || !node.isReady();
      node.isLoading = node.pid != 0 && !node.isReady() && !misses;
      NodeState old = states.getOrDefault(node, NodeState.unknown("127.0.0.1", node.port, 0));
      var facts = new Facts(node.pid, node.isCut, node.membership);
      states.put(node, old.next(facts, node.pid == 0 || misses ? null : report(node)));
    }
    return new ClusterModel(mode, null, nodes.stream().map(states::get).toList(), null);
  }

  private NodeReport report(Node node) {
    String info = "loading:" + node.boot + "\r\n";
    Reign reign = node.reigns.get(node.shard);
    if (mode == Mode.GROUP && node.boot > 0) {
      return NodeReport.of(info + "raft_role:none", "cluster_state:fail", "");
    } else if (node.boot > 0) {
      return NodeReport.of(info + "cluster_enabled:1", "", "");
    } else if (mode == Mode.GROUP) {
      info +=
          String.format(
              Locale.ROOT,
              "raft_role:%s\r\nraft_term:%d\r\nraft_leader:%s\r\nraft_last_index:%d\r\n"
                  + "raft_config_committed:1\r\nraft_config_members:%s",
              node.leads() ? "leader" : "follower",
              reign.epoch,
              node.knowsLeader ? "127.0.0.1:" + reign.port : "",
              lastIndex,
              members().stream().map(each -> "127.0.0.1:" + each.port).collect(joining(",")));
    }
    boolean isDown = node.reigns.stream().anyMatch(each -> node.suspects.contains(each.port));
    StringBuilder lines = new StringBuilder();
    for (Node peer : mode == Mode.GROUP ? members() : nodes) {
      Reign its = node.reigns.get(peer.shard);
      boolean leads = its.port == peer.port;
      lines.append(
          String.format(
              Locale.ROOT,
              "id%d 127.0.0.1:%1$d@0 %s%s%s %s 0 0 %d connected %s\n",
              peer.port,
              peer.port == node.port ? "myself," : "",
              leads ? "master" : "slave",
              node.suspects.contains(peer.port) ? ",fail" : "",
              leads ? "-" : "id" + its.port,
              its.epoch,
              !leads ? "" : mode == Mode.GROUP ? "0-16383" : RANGES.get(peer.shard)));
    }
    return NodeReport.of(info, isDown ? "cluster_state:fail" : "cluster_state:ok", "" + lines);
  }
}
