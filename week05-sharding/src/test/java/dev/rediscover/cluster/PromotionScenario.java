package dev.rediscover.cluster;

import static dev.rediscover.simulator.Time.MILLISECOND;
import static dev.rediscover.simulator.Time.SECOND;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Outage;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;

/// Primary 0 crashes and stays down, so the cluster recovers only if one of its replicas, 3 and 4,
/// gets the votes of both remaining primaries.
///
/// Primary 2 stalls just after the failure is detected. After a short stall, its vote reaches the
/// first candidate when the second has already raised currentEpoch. After a long one, both
/// elections have expired and must be retried. Random faults follow.
final class PromotionScenario implements Scenario {
  private static final List<Integer> SHARDS = List.of(0, 1, 2, 0, 0);
  private static final int MAJORITY = ClusterMachine.PRIMARIES / 2 + 1;
  private static final int NODE_TIMEOUT_MILLIS = 1_000;
  private static final long CRASH_AT = 450 * MILLISECOND;

  /// A slot of the primary that crashes.
  private static final int SLOT = 0;

  private final ClusterMachine[] machines = new ClusterMachine[SHARDS.size()];
  private final Map<Long, Integer> winners = new HashMap<>();
  private Violation noMajority;
  private Violation twoWinners;

  @Override
  public String name() {
    return "promotion";
  }

  @Override
  public int nodes(Parameters parameters) {
    return SHARDS.size();
  }

  @Override
  public Machine boot(Boot boot) throws IOException {
    int node = boot.node();
    long offset = node == boot.parameters().pick("replica with more data", 3, 4) ? 1_000 : 900;
    machines[node] =
        new ClusterMachine(
            boot, (_, epoch) -> promoted(node, epoch), SHARDS, NODE_TIMEOUT_MILLIS, offset);
    return machines[node];
  }

  private void promoted(int node, long epoch) {
    Map<Long, Set<String>> votes = machines[node].votesByEpoch();
    if (votes.getOrDefault(epoch, Set.of()).size() < MAJORITY) {
      var received = new StringJoiner(", ").setEmptyValue("none");
      votes.forEach((each, voters) -> received.add(voters.size() + " in epoch " + each));
      noMajority =
          new Violation(
              MAJORITY + " votes in epoch " + epoch + ", the new configEpoch of node " + node,
              "it has received " + received);
    }
    int first = winners.computeIfAbsent(epoch, _ -> node);
    if (first != node) {
      twoWinners = new Violation("one winner of epoch " + epoch, "nodes " + first + " and " + node);
    }
  }

  @Override
  public void requests(Requests requests) {}

  @Override
  public List<Outage> outages(RandomGenerator random) {
    long stallAt = CRASH_AT + (NODE_TIMEOUT_MILLIS + random.nextLong(100, 500)) * MILLISECOND;
    long millis = random.nextBoolean() ? random.nextLong(1_400, 2_000) : 4_000;
    return List.of(
        new Outage.Permanent(0, CRASH_AT),
        new Outage.Pause(2, stallAt, stallAt + millis * MILLISECOND));
  }

  @Override
  public Set<FaultKind> faults() {
    return Set.of(FaultKind.PARTITION, FaultKind.CUT, FaultKind.SLOW_NETWORK, FaultKind.POWER_LOSS);
  }

  @Override
  public long calmTime() {
    return 4 * SECOND;
  }

  @Override
  public long faultTime() {
    return 7 * SECOND;
  }

  /// Long enough for several split votes at the slowest pace that the page allows.
  @Override
  public long healTime() {
    return 45 * SECOND;
  }

  @Override
  public boolean hasRecovered(World world) {
    return unserved(world) == null;
  }

  @Override
  public Display display() {
    return new ClusterDisplay();
  }

  @Override
  public String owner(String rule, World world) {
    return "6.7";
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        Invariant.always(
            "a replica is promoted only with a majority of the primaries' votes in one epoch,"
                + " which becomes its configEpoch",
            _ -> noMajority),
        Invariant.always("at most one replica wins the election of an epoch", _ -> twoWinners),
        Invariant.afterHealing(
            "a replica replaces a primary that stays down, even if the first election is lost",
            this::unserved));
  }

  /// Every running node must serve clients, and name the same running owner of [#SLOT].
  private Violation unserved(World world) {
    int owner = -1;
    for (int node = 0; node < machines.length; node++) {
      if (world.isUp(node) && machines[node].ownsSlots() && knowsOwner(node, node)) {
        owner = node;
      }
    }
    if (owner < 0) {
      return new Violation("node 3 or 4 owns the slots of node 0", "no running primary owns them");
    }
    for (int node = 0; node < machines.length; node++) {
      if (world.isUp(node) && !(knowsOwner(node, owner) && machines[node].isServing())) {
        return new Violation(
            "every node serves clients, with node " + owner + " as the owner of slot " + SLOT,
            "node " + node + " does not");
      }
    }
    return null;
  }

  private boolean knowsOwner(int node, int owner) {
    ClusterNode known = machines[node].map().owner(SLOT);
    return known != null && known.id().equals(ClusterMachine.id(owner));
  }
}
