package dev.rediscover.web;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.rediscover.sharding.Slots;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.NodeState.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// All that the page knows at one moment: the facts about each node's process, and each node's
/// belief. Where beliefs conflict, the higher epoch or term wins, as it will among the nodes.
///
/// Thread: any; never changes.
@NullMarked
public final class ClusterModel {
  public enum Mode {
    STANDALONE,
    CLUSTER,
    GROUP
  }

  /// A test write that one node acknowledged and that its successor does not have.
  public record LostWrite(long counter, int acknowledgedBy, int successor) {}

  private static final int LABELS_MAX = 3;

  private final Mode mode;
  private final @Nullable String self;
  private final List<NodeState> nodes;
  private final @Nullable LostWrite lostWrite;
  private final Map<String, NodeState> byId = new HashMap<>();
  private final @Nullable NodeState[] owners = new NodeState[Slots.COUNT];
  private final Map<String, List<List<Integer>>> slots = new HashMap<>();
  private final List<Quorum> quorums;
  private final boolean isOneHost;

  /// @param self the ID of the node that serves the page, or null if the playground does
  public ClusterModel(
      Mode mode, @Nullable String self, List<NodeState> nodes, @Nullable LostWrite lostWrite) {
    this.mode = mode;
    this.self = self;
    this.nodes = List.copyOf(nodes);
    this.lostWrite = lostWrite;
    nodes.forEach(node -> byId.put(node.id(), node));
    isOneHost = nodes.stream().map(ClusterModel::host).distinct().count() == 1;
    Map<Integer, List<NodeState>> groups =
        nodes.stream().collect(groupingBy(NodeState::group, TreeMap::new, toList()));
    quorums = mode == Mode.GROUP ? groups.values().stream().map(Quorum::of).toList() : List.of();
    // Nodes answer at slightly different times, so a slot that has just moved may be missing from
    // the lines of both. The peers' lines fill such gaps.
    assign(beliefs().flatMap(belief -> belief.view().stream()));
    assign(nodes.stream().map(NodeState::line));
    collectRanges();
  }

  private void assign(Stream<NodeLine> claims) {
    for (NodeLine claim : claims.sorted(comparingLong(NodeLine::epoch)).toList()) {
      NodeState node = byId.get(claim.id());
      if (node != null) {
        for (List<Integer> range : claim.slots()) {
          Arrays.fill(owners, range.getFirst(), range.getLast() + 1, node);
        }
      }
    }
  }

  private void collectRanges() {
    int first = 0;
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      String id = ownerId(slot);
      if (slot + 1 == Slots.COUNT || !Objects.equals(id, ownerId(slot + 1))) {
        if (id != null) {
          slots.computeIfAbsent(id, _ -> new ArrayList<>()).add(List.of(first, slot));
        }
        first = slot + 1;
      }
    }
  }

  /// The model as it will be once every slow, starting or loading node answers.
  public ClusterModel withoutDelays() {
    return new ClusterModel(
        mode, self, nodes.stream().map(NodeState::withoutDelay).toList(), lostWrite);
  }

  Mode mode() {
    return mode;
  }

  /// The node that serves the page; none in the playground.
  Optional<NodeState> self() {
    return find(self);
  }

  public List<NodeState> nodes() {
    return nodes;
  }

  @Nullable LostWrite lostWrite() {
    return lostWrite;
  }

  /// One for each Raft group, in order.
  public List<Quorum> quorums() {
    return quorums;
  }

  public Optional<NodeState> find(@Nullable String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /// The current beliefs of the connected nodes.
  Stream<Belief> beliefs() {
    return nodes.stream()
        .filter(NodeState::isConnected)
        .map(NodeState::belief)
        .filter(Objects::nonNull);
  }

  public Optional<NodeState> owner(int slot) {
    return Optional.ofNullable(owners[slot]);
  }

  @Nullable String ownerId(int slot) {
    NodeState owner = owners[slot];
    return owner == null ? null : owner.id();
  }

  /// The nodes that own slots.
  public List<NodeState> owners() {
    return nodes.stream().filter(this::ownsSlots).toList();
  }

  public boolean ownsSlots(NodeState node) {
    return slots.containsKey(node.id());
  }

  /// The first and last slot of each range that the node owns.
  List<List<Integer>> slots(NodeState node) {
    return slots.getOrDefault(node.id(), List.of());
  }

  int slotCount(NodeState node) {
    return slots(node).stream().mapToInt(range -> range.getLast() - range.getFirst() + 1).sum();
  }

  /// The owners that cannot serve their slots. A partition does not harm the only one.
  public List<NodeState> lostOwners() {
    return owners().stream()
        .filter(node -> slots.size() == 1 ? node.status() != Status.RUNNING : !node.isConnected())
        .toList();
  }

  /// The primary of the node's shard. A replaced primary belongs to the shard of its successor.
  public NodeState primaryOf(NodeState node) {
    NodeState at = node;
    // Outdated beliefs can form a cycle.
    for (int steps = 0; steps < nodes.size() && !ownsSlots(at); steps++) {
      List<List<Integer>> claimed = at.line().slots();
      at =
          find(claimed.isEmpty() ? at.follows() : ownerId(claimed.getFirst().getFirst()))
              .orElse(at);
    }
    return at;
  }

  /// Whether the node has finished joining, and has not been removed from its Raft group.
  public boolean isMember(NodeState node) {
    Membership membership = node.facts().membership();
    return (membership == Membership.MEMBER || membership == Membership.LEAVING)
        && (mode != Mode.GROUP
            || quorums.stream()
                .flatMap(quorum -> quorum.members().stream())
                .anyMatch(member -> member.id().equals(node.id())));
  }

  /// Whether the node is no member, and no change is in progress for it.
  boolean isOutsider(NodeState node) {
    return !isMember(node) && !node.facts().membership().isChanging();
  }

  /// A node that has left its Raft group closes its log, which is not a fault.
  @Nullable String fault(NodeState node) {
    boolean hasLeft = mode == Mode.GROUP && isOutsider(node) && node.status().isLoading();
    return hasLeft && !node.facts().isPartitioned() ? null : node.fault();
  }

  /// Whether it is the leader of a Raft group, and can commit.
  public boolean leads(NodeState node) {
    return quorums.stream()
        .flatMap(quorum -> quorum.leader().stream())
        .anyMatch(leader -> leader.id().equals(node.id()));
  }

  /// What a running node believes although it is no longer true, in words that follow its label.
  @Nullable String outdatedBelief(NodeState node) {
    if (node.current() == null || !node.leads()) {
      return null;
    }
    if (mode == Mode.GROUP) {
      return leads(node) ? null : "still believes that it leads term " + node.term();
    }
    int claimed = node.line().slotCount();
    return claimed == 0 || ownsSlots(node)
        ? null
        : "still believes that it is the primary of " + Words.count(claimed, "slot");
  }

  /// `fail` or `fail?` if a connected peer says so of a node that does have a fault. A peer that
  /// has just been healed suspects all others for a moment, which says nothing about them.
  Optional<String> suspicion(NodeState node) {
    if (node.isConnected() || (node.status() == Status.LOADING && !node.facts().isPartitioned())) {
      return Optional.empty();
    }
    List<String> flags =
        beliefs()
            .map(belief -> belief.about(node.id()))
            .filter(Objects::nonNull)
            .flatMap(line -> line.flags().stream())
            .toList();
    return Stream.of("fail", "fail?").filter(flags::contains).findFirst();
  }

  /// Its port, or its address if the nodes have several hosts.
  public String label(NodeState node) {
    return isOneHost ? String.valueOf(node.port()) : node.line().name();
  }

  /// For example, "7000 and 7001", or "4 nodes".
  String labels(List<NodeState> some) {
    return some.size() > LABELS_MAX
        ? Words.count(some.size(), "node")
        : Words.and(some.stream().map(this::label).sorted().toList());
  }

  /// For example, "7000 and 7001 are stopped and 7002 is starting".
  ///
  /// @param faulty nodes that have a [NodeState#fault()]
  public String faults(List<NodeState> faulty) {
    Map<String, List<NodeState>> byFault =
        faulty.stream()
            .collect(
                groupingBy(node -> String.valueOf(node.fault()), LinkedHashMap::new, toList()));
    List<String> parts = new ArrayList<>();
    byFault.forEach(
        (fault, some) -> parts.add(labels(some) + " " + Words.is(some.size()) + " " + fault));
    return Words.and(parts);
  }

  private static String host(NodeState node) {
    String name = node.line().name();
    return name.substring(0, name.lastIndexOf(':'));
  }
}
