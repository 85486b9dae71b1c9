package dev.rediscover.raftnode;

import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Shown;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import dev.rediscover.simulator.raft.ConsensusScenario;
import dev.rediscover.simulator.raft.HostedNode;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.SafetyMonitor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Adds an operator who asks for random membership changes, some of them unsafe. It does not check
/// recovery, because without PreVote a node with an outdated configuration can disrupt elections.
final class MembershipScenario extends ConsensusScenario {
  private static final String LATEST =
      "a node uses the latest configuration in its log or snapshot";
  private static final String CANDIDATE = "only a member starts an election";
  private static final String SINGLE = "a change adds or removes exactly one node";
  private static final String SERIAL = "a change waits until the previous one is committed";
  private static final String OWN_TERM =
      "a change waits until an entry of the leader's term is committed";
  private static final String ACCEPTS = "a leader accepts a change that is safe";
  private static final int ROUNDS = 24;

  /// Removes each of these nodes if it is a member, and otherwise adds it.
  private record Change(List<Integer> nodes) implements Shown {
    @Override
    public String shown() {
      return "add or remove " + nodes;
    }
  }

  private final Map<String, Violation> violations = new HashMap<>();
  private MembershipMonitor monitor;

  MembershipScenario() {
    super(MembershipMonitor::newNode, RaftStage.SNAPSHOTS, "7");
  }

  @Override
  public String name() {
    return "raft membership";
  }

  @Override
  protected SafetyMonitor newMonitor(int size) {
    monitor = new MembershipMonitor(size);
    return monitor;
  }

  @Override
  public long healTime() {
    return Time.SECOND;
  }

  @Override
  public void requests(Requests requests) {
    super.requests(requests);
    RandomGenerator random = requests.random();
    for (int round = 0; round < ROUNDS; round++) {
      long at = random.nextLong(faultTime());
      int count = round % 4 == 0 ? 2 : 1;
      var change = new Change(random.ints(count, 0, requests.nodes()).distinct().boxed().toList());
      for (int node = 0; node < requests.nodes(); node++) {
        requests.ask(at, node, change);
      }
    }
  }

  @Override
  protected void deliver(
      HostedNode node, long millis, Event event, Effects effects, Runnable standard) {
    if (event instanceof Event.Request(long id, Change change)) {
      effects.reply(id, propose(node, millis, change));
    } else {
      standard.run();
    }
    // A node reads its storage only in its first step.
    if (!(event instanceof Event.Started)) {
      checkConfiguration(MembershipMonitor.raftOf(node));
    }
  }

  private String propose(HostedNode node, long millis, Change change) {
    Set<Integer> current = monitor.configuration(node.id());
    var proposed = new HashSet<>(current);
    proposed.addAll(change.nodes());
    change.nodes().stream().filter(current::contains).forEach(proposed::remove);
    String command = ConfigurationEntry.format(proposed);
    BasicRaft raft = MembershipMonitor.raftOf(node);
    long commitIndex = raft.commitIndex;
    boolean isSafe =
        raft.role == Role.LEADER
            && (proposed.contains(raft.id) || proposed.size() >= 2)
            && objection(change, raft, current, commitIndex) == null;
    String state = " it with commitIndex " + commitIndex;
    if (node.propose(millis, command) == 0) {
      if (isSafe) {
        violations.put(
            ACCEPTS,
            new Violation("an entry for " + command, "node " + raft.id + " rejected" + state));
      }
      return "rejected " + command;
    }
    String rule = objection(change, raft, current, commitIndex);
    if (rule != null) {
      violations.put(
          rule,
          new Violation("a rejection of " + command, "node " + raft.id + " accepted" + state));
    }
    return "accepted " + command;
  }

  /// The rule that forbids a change, or null.
  private String objection(Change change, BasicRaft raft, Set<Integer> current, long commitIndex) {
    if (change.nodes().size() > 1) {
      return SINGLE;
    }
    if (raft.log.termAt(commitIndex) != raft.currentTerm) {
      return OWN_TERM;
    }
    return monitor.configuration(raft.id, commitIndex).equals(current) ? null : SERIAL;
  }

  private void checkConfiguration(BasicRaft raft) {
    Set<Integer> expected = monitor.configuration(raft.id);
    if (!expected.equals(raft.members())) {
      violations.put(LATEST, new Violation(ConfigurationEntry.format(expected), describe(raft)));
    } else if (raft.role == Role.CANDIDATE && !expected.contains(raft.id)) {
      violations.put(CANDIDATE, new Violation("a FOLLOWER", describe(raft)));
    }
  }

  private static String describe(BasicRaft raft) {
    return "node "
        + raft.id
        + " is a "
        + raft.role
        + " with "
        + ConfigurationEntry.format(raft.members());
  }

  @Override
  public List<Invariant> invariants() {
    var all = new ArrayList<>(super.invariants());
    all.removeIf(invariant -> invariant.moment() == Invariant.Moment.AFTER_HEALING);
    for (String rule : List.of(LATEST, CANDIDATE, SINGLE, SERIAL, OWN_TERM)) {
      all.add(Invariant.always(rule, _ -> violations.get(rule)));
    }
    all.add(Invariant.always(ACCEPTS, _ -> violations.get(ACCEPTS)));
    return all;
  }

  @Override
  public String owner(String rule, World world) {
    return "7.9";
  }
}
