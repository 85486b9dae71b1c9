package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// Nodes elect a leader while the network does what it likes. Nobody crashes: they would forget their votes.
final class ElectionScenario implements Scenario {
  private final boolean isPolite;
  private final Map<Long, Integer> winners = new HashMap<>();
  private Violation twoWinners;

  /// @param isPolite whether nodes ask first, and defend their leader (exercise 7.2)
  ElectionScenario(boolean isPolite) {
    this.isPolite = isPolite;
  }

  @Override
  public String name() {
    return isPolite ? "Raft elections with PreVote" : "Raft elections";
  }

  @Override
  public int nodes(Parameters parameters) {
    return 3 + 2 * parameters.pick("pairs", 0, 1);
  }

  @Override
  public Machine boot(Boot boot) {
    return new ElectionMachine(boot, isPolite, this::won);
  }

  private void won(long term, int node) {
    Integer other = winners.putIfAbsent(term, node);
    if (other != null && other != node) {
      twoWinners =
          new Violation(
              String.format(Locale.ROOT, "node %d alone leads term %d", other, term),
              "node " + node + " leads it too");
    }
  }

  @Override
  public void requests(Requests requests) {}

  @Override
  public Set<FaultKind> faults() {
    var all = EnumSet.copyOf(FaultKind.DATAGRAMS);
    all.add(FaultKind.PAUSE);
    return all;
  }

  @Override
  public Display display() {
    return new RaftDisplay(() -> 0);
  }

  /// PreVote and CheckQuorum can prevent an election, but cannot elect a second leader.
  @Override
  public String owner(String rule, World world) {
    return isPolite && twoWinners == null ? "7.2" : "7.1";
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        Invariant.always(
            "Election Safety: at most one leader is elected in a term", _ -> twoWinners),
        Invariant.afterHealing("after the network heals, all nodes follow one leader", this::led));
  }

  private Violation led(World world) {
    int leader = world.machine(0, ElectionMachine.class).election().leader();
    for (int node = 0; node < world.nodes(); node++) {
      Election election = world.machine(node, ElectionMachine.class).election();
      boolean isRight = leader != Election.NOBODY && election.leader() == leader;
      if (!isRight || (election.role() == Role.LEADER) != (node == leader)) {
        return new Violation(
            "all nodes follow the same leader",
            String.format(
                Locale.ROOT,
                "node %d is %s, leader: %s",
                node,
                election.role(),
                OneNode.name(election.leader())));
      }
    }
    return null;
  }
}
