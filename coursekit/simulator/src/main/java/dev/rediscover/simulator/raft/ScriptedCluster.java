package dev.rediscover.simulator.raft;

import dev.rediscover.lessons.Check;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.Rpc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A cluster on a network that the test controls. Messages arrive in order within a few
/// milliseconds unless the test drops them, and a [SafetyMonitor] watches every node.
@NullMarked
public final class ScriptedCluster {
  private static final int HOPS_PER_TICK = 4;
  private static final int WAIT_MILLIS = 10_000;

  /// A message in flight.
  public record Packet(int from, int to, Rpc message) {}

  private final HostedNode.Setup setup;
  private final ScriptSteps steps = new ScriptSteps();
  private final SplittableRandom random = new SplittableRandom(7);
  private final Deque<Packet> network = new ArrayDeque<>();
  private final List<Packet> replies = new ArrayList<>();
  private final SafetyMonitor monitor;
  private final HostedNode[] nodes;
  private final long[] clocks;
  private final long[] sentTerms;
  private Predicate<Packet> delivers = _ -> true;
  private IntPredicate getsTicks = _ -> true;

  ScriptedCluster(HostedNode.Setup setup) {
    this(setup, new SafetyMonitor(setup.stage(), setup.size()));
  }

  public ScriptedCluster(HostedNode.Setup setup, SafetyMonitor monitor) {
    this.setup = setup;
    this.monitor = monitor;
    nodes = new HostedNode[setup.size()];
    clocks = new long[setup.size()];
    sentTerms = new long[setup.size()];
    steps.add(
        String.format(
            Locale.ROOT, "start a cluster of %d, maxEntries %d", setup.size(), setup.maxEntries()));
    ids().forEach(this::start);
  }

  private IntStream ids() {
    return IntStream.range(0, nodes.length);
  }

  private void start(int id) {
    clocks[id] = 0;
    nodes[id] =
        new HostedNode(
            setup,
            id,
            monitor.storage(id),
            random.split(),
            monitor,
            (to, message) -> send(new Packet(id, to, message)));
    steps.run(() -> nodes[id].start(() -> {}));
  }

  private void send(Packet packet) {
    network.add(packet);
    sentTerms[packet.from()] = Math.max(sentTerms[packet.from()], packet.message().term());
    switch (packet.message()) {
      case Rpc.RequestVoteReply _, Rpc.AppendEntriesReply _, Rpc.InstallSnapshotReply _ ->
          replies.add(packet);
      default -> {}
    }
  }

  Check rule(String rule) {
    return steps.rule(rule);
  }

  public SafetyMonitor monitor() {
    return monitor;
  }

  public HostedNode node(int id) {
    return nodes[id];
  }

  public void restartAll() {
    steps.add("all nodes crash and restart");
    network.clear();
    ids().forEach(this::start);
  }

  // The network.

  /// Lets the given nodes reach each other, and isolates each of the others.
  public void connect(Integer... members) {
    List<Integer> group = List.of(members);
    steps.add(group.size() < 2 ? "drop all messages" : "only nodes " + group + " are connected");
    link(group);
  }

  void heal() {
    steps.add("all nodes are connected");
    delivers = _ -> true;
  }

  /// Also drops the matching messages, until the connections next change.
  void drop(String description, Predicate<Packet> dropped) {
    steps.add("drop " + description);
    delivers = delivers.and(dropped.negate());
  }

  /// Delivers a copy of every reply that was ever sent to a node, including the dropped ones. The
  /// oldest arrives last. A test cannot invent a rejection, because its hints are unspecified.
  void redeliverReplies(int to) {
    steps.add("node " + to + " receives a late copy of every reply so far, the oldest last");
    replies.reversed().stream().filter(packet -> packet.to() == to).toList().forEach(this::receive);
  }

  private void link(List<Integer> group) {
    delivers = packet -> group.contains(packet.from()) && group.contains(packet.to());
  }

  // Time.

  public void advance(int millis) {
    steps.add("clock +" + millis + " ms");
    runUntil(millis, _ -> true, () -> false);
  }

  /// The node still handles messages, but never times out again.
  void stopClock(int id) {
    steps.add("stop the clock of node " + id);
    getsTicks = getsTicks.and(other -> other != id);
  }

  /// Runs the cluster until a condition holds, and fails after 10 seconds of simulated time.
  public void await(String expected, String rule, BooleanSupplier condition) {
    if (!runUntil(WAIT_MILLIS, _ -> true, condition)) {
      steps.fail(rule, expected + " within 10 s", progress());
    }
  }

  private boolean runUntil(int millis, IntPredicate hasClock, BooleanSupplier condition) {
    for (int passed = 0; passed < millis; passed += HostedNode.TICK_MILLIS) {
      for (int hop = 0; hop < HOPS_PER_TICK; hop++) {
        for (int left = network.size(); left > 0; left--) {
          if (condition.getAsBoolean()) {
            return true;
          }
          deliver(network.remove());
        }
      }
      if (condition.getAsBoolean()) {
        return true;
      }
      ids().filter(hasClock.and(getsTicks)).forEach(this::tick);
    }
    return condition.getAsBoolean();
  }

  private void tick(int id) {
    clocks[id] += HostedNode.TICK_MILLIS;
    steps.run(() -> nodes[id].step(clocks[id], new RaftInput.Tick()));
  }

  private void deliver(Packet packet) {
    if (delivers.test(packet)) {
      receive(packet);
    }
  }

  private void receive(Packet packet) {
    var input = new RaftInput.Receive(packet.from(), packet.message());
    steps.run(() -> nodes[packet.to()].step(clocks[packet.to()], input));
  }

  // Leaders and commands.

  /// Makes `candidate` the leader of a new term, connected to `voters` only. Its first
  /// AppendEntries are still in flight on return, so the test can drop them.
  ///
  /// All nodes first time out in isolation. Then only the candidate's clock runs, so the result
  /// does not depend on the timeouts that an implementation chooses.
  public void elect(int candidate, Integer... voters) {
    steps.add(
        String.format(
            Locale.ROOT, "elect node %d with the votes of %s", candidate, Arrays.toString(voters)));
    link(List.of());
    runUntil(2 * ScriptedNode.TIMEOUT_MAX, _ -> true, () -> false);
    network.clear();
    link(ids().filter(id -> id == candidate || List.of(voters).contains(id)).boxed().toList());
    // A voter in a later term would depose the winner at once, so earlier votes are lost.
    long least = Arrays.stream(voters).mapToLong(id -> sentTerms[id]).max().orElse(0);
    delivers =
        delivers.and(packet ->
            !(packet.message() instanceof Rpc.RequestVoteReply reply && reply.term() < least));
    long before = monitor.leaderTerm();
    if (!runUntil(WAIT_MILLIS, id -> id == candidate, () -> monitor.leaderTerm() > before)) {
      steps.fail(
          "a candidate with an up-to-date log and no competitor wins an election",
          "node " + candidate + " sends AppendEntries in a new term within 10 s",
          progress());
    }
  }

  /// Proposes commands to a leader, and returns the index of the last one.
  public long propose(int leader, String... commands) {
    steps.add("propose " + String.join(" ", commands) + " to node " + leader);
    long[] index = new long[1];
    for (String command : commands) {
      steps.run(() -> index[0] = nodes[leader].propose(clocks[leader], command));
      if (index[0] == 0) {
        steps.fail("a leader accepts every proposal", "accept(index)", "reject()");
      }
    }
    return index[0];
  }

  public void compact(int id) {
    steps.add("node " + id + " gets Compact up to index " + nodes[id].appliedIndex());
    steps.run(() -> nodes[id].compactIfDue(clocks[id], 1));
  }

  /// Waits until the given nodes have applied exactly these commands.
  public void awaitApplied(String commands, String rule, Integer... members) {
    await(
        "nodes " + List.of(members) + " apply \"" + commands + "\"",
        rule,
        () -> Arrays.stream(members).allMatch(id -> nodes[id].state().equals(commands)));
  }

  String state(int id) {
    return nodes[id].state();
  }

  private String progress() {
    boolean applies = setup.stage().includes(RaftStage.COMMITMENT);
    return ids()
        .mapToObj(id -> monitor.progress(id) + (applies ? ", applied \"" + state(id) + "\"" : ""))
        .collect(Collectors.joining("\n"));
  }
}
