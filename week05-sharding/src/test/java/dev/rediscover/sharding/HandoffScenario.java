package dev.rediscover.sharding;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Operation;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Clients write 50 keys to five nodes on a faulty network, and never read them.
final class HandoffScenario implements Scenario {
  /// The replicas of all keys at the ends of the runs, and how many lack the newest write.
  static final class Tally {
    long replicas;
    long stale;
  }

  private static final int NODES = 5;
  private static final int KEYS = 50;

  private final DynamoSettings settings = DynamoMachine.settings(NODES, ReadRepair.NONE);
  private final boolean hasHandoff;
  private final Tally tally;

  HandoffScenario(boolean hasHandoff, Tally tally) {
    this.hasHandoff = hasHandoff;
    this.tally = tally;
  }

  @Override
  public String name() {
    return "hinted handoff";
  }

  @Override
  public int nodes(Parameters parameters) {
    return NODES;
  }

  @Override
  public Machine boot(Boot boot) {
    return new DynamoMachine(boot.node(), settings, Consistency.QUORUM, hasHandoff);
  }

  @Override
  public void requests(Requests requests) {
    long version = 0;
    for (long at = 0; at < faultTime(); at += 50 * Time.MILLISECOND) {
      var put = new DynamoMachine.Put("key" + requests.random().nextInt(KEYS), ++version);
      requests.ask(at, requests.random().nextInt(NODES), put);
    }
  }

  @Override
  public Display display() {
    return new DynamoDisplay();
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        Invariant.afterHealing(
            "once the network has healed, every replica has its keys' newest writes", this::judge));
  }

  private Violation judge(World world) {
    Map<String, Long> newest = new TreeMap<>();
    for (Operation operation : world.operations()) {
      var put = (DynamoMachine.Put) operation.command();
      if (!operation.isRefused()) {
        newest.merge(put.key(), put.version(), Math::max);
      }
    }
    String[] replicas = new String[settings.replicationFactor()];
    for (Map.Entry<String, Long> write : newest.entrySet()) {
      settings.ring().preferred(KeyHash.of(write.getKey()), replicas);
      for (String replica : replicas) {
        DynamoNode node = world.machine(Integer.parseInt(replica), DynamoMachine.class).node;
        long version = node.data.getOrDefault(write.getKey(), Versioned.ABSENT).version();
        tally.replicas++;
        if (version < write.getValue()) {
          tally.stale++;
          if (hasHandoff) {
            String expected = "version " + write.getValue() + " of " + write.getKey();
            return new Violation(expected + " on node " + replica, "version " + version);
          }
        }
      }
    }
    return null;
  }

  @Override
  public Set<FaultKind> faults() {
    return FaultKind.DATAGRAMS;
  }

  @Override
  public long healTime() {
    return 4 * Time.SECOND;
  }
}
