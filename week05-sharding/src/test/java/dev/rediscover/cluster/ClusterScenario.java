package dev.rediscover.cluster;

import dev.rediscover.sharding.Slots;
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
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Three primaries with a third of the slots each, and a replica for each of them. Nodes crash and come back with
/// an old map, the network is split and cut one way. In every other run another node joins meanwhile, copies one of
/// the primaries, leaves, and joins again.
final class ClusterScenario implements Scenario {
  private static final int NEWCOMER = ClusterMachine.FOUNDERS;

  private static final long SECOND = Time.SECOND;

  /// Who won which epoch.
  private final Map<Long, String> winners = new HashMap<>();

  /// Epochs that were won while a primary had been replaced and didn't know. It votes still, and so does the one in its
  /// place: there are two groups then, and each may have a majority.
  private final Set<Long> dividedEpochs = new HashSet<>();

  /// The last that was won, until somebody has looked at it.
  private long wonEpoch;

  private Violation twoWinners;

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public int nodes(Parameters parameters) {
    return ClusterMachine.FOUNDERS + (parameters.flip("newcomer") ? 1 : 0);
  }

  @Override
  public Machine boot(Boot boot) throws IOException {
    return new ClusterMachine(boot, this::won);
  }

  private void won(String node, long epoch) {
    wonEpoch = epoch;
    String before = winners.putIfAbsent(epoch, node);
    if (before != null && !before.equals(node)) {
      twoWinners =
          new Violation(
              "one winner of epoch " + epoch,
              "node " + before.charAt(0) + " and " + node.charAt(0));
    }
  }

  @Override
  public void requests(Requests requests) {
    if (requests.nodes() == ClusterMachine.FOUNDERS) {
      return;
    }
    RandomGenerator random = requests.random();
    for (long at = random.nextLong(SECOND); at < faultTime(); at += random.nextLong(4 * SECOND)) {
      int founder = random.nextInt(ClusterMachine.FOUNDERS);
      switch (random.nextInt(5)) {
        case 0, 1 -> requests.ask(at, founder, new Order.Meet(NEWCOMER));
        case 2, 3 -> requests.ask(at, NEWCOMER, new Order.Copy(founder));
        default -> requests.ask(at, NEWCOMER, new Order.Leave());
      }
    }
    requests.ask(faultTime() + 5 * SECOND, 0, new Order.Meet(NEWCOMER));
  }

  /// Whoever has left is forgotten by all that can be reached.
  @Override
  public void answered(Operation operation, Requests more) {
    if (operation.command() instanceof Order.Leave && operation.answer() instanceof String id) {
      for (int founder = 0; founder < ClusterMachine.FOUNDERS; founder++) {
        more.ask(operation.answeredAt() + Time.MILLISECOND, founder, new Order.Forget(id));
      }
    }
  }

  @Override
  public Set<FaultKind> faults() {
    return EnumSet.of(
        FaultKind.PARTITION,
        FaultKind.ONE_WAY_PARTITION,
        FaultKind.CUT,
        FaultKind.SLOW_NETWORK,
        FaultKind.CRASH,
        FaultKind.POWER_LOSS,
        FaultKind.PAUSE);
  }

  @Override
  public long faultTime() {
    return 20 * Time.SECOND;
  }

  @Override
  public long healTime() {
    return 30 * Time.SECOND;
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
        Invariant.always("at most one replica wins the election of an epoch", this::winner),
        Invariant.always(
            "no two primaries claim a slot with the same configEpoch", ClusterScenario::owners),
        Invariant.afterHealing(
            "once the faults stop, every node converges to the same slot map", this::maps));
  }

  private Violation winner(World world) {
    if (wonEpoch == 0) {
      return null;
    }
    if (rivals(world, false) != null) {
      dividedEpochs.add(wonEpoch);
    }
    if (dividedEpochs.contains(wonEpoch)) {
      twoWinners = null;
    }
    wonEpoch = 0;
    return twoWinners;
  }

  private static Violation owners(World world) {
    return rivals(world, true);
  }

  /// Two nodes that both take a slot for their own.
  ///
  /// @param areEqual whether they must do so by the same epoch
  private static Violation rivals(World world, boolean areEqual) {
    for (int a = 0; a < world.nodes(); a++) {
      ClusterMachine one = world.machine(a, ClusterMachine.class);
      for (int b = 0; b < a && one != null && one.ownsSlots(); b++) {
        ClusterMachine other = world.machine(b, ClusterMachine.class);
        if (other != null
            && other.ownsSlots()
            && (!areEqual || one.epoch() == other.epoch())
            && one.shares(other)) {
          return new Violation(
              "one owner of a slot in epoch " + one.epoch(), "nodes " + b + " and " + a);
        }
      }
    }
    return null;
  }

  private Violation maps(World world) {
    for (int node = 0; node < world.nodes(); node++) {
      if (!world.isUp(node)) {
        return new Violation("every node runs", "node " + node + " doesn't");
      }
    }
    ClusterMap first = world.machine(0, ClusterMachine.class).map();
    for (int node = 0; node < world.nodes(); node++) {
      ClusterMachine machine = world.machine(node, ClusterMachine.class);
      for (int slot = 0; slot < Slots.COUNT; slot++) {
        ClusterNode wanted = first.owner(slot);
        ClusterNode owner = machine.map().owner(slot);
        if (wanted == null) {
          return new Violation("slot " + slot + " has an owner", "node 0 knows none");
        }
        if (owner == null || !owner.id().equals(wanted.id())) {
          return new Violation(
              "slot " + slot + " is owned by " + name(wanted) + ", as node 0 says",
              "node " + node + " says " + name(owner));
        }
      }
      String newest = world.machine(world.nodes() - 1, ClusterMachine.class).map().myself().id();
      if (machine.map().find(newest) == null) {
        return new Violation("every node knows the newcomer", "node " + node + " doesn't");
      }
      if (!machine.isServing()) {
        return new Violation("every node serves clients", "node " + node + " doesn't");
      }
    }
    return null;
  }

  private static String name(ClusterNode node) {
    return node == null ? "no node" : "node " + node.id().charAt(0);
  }
}
