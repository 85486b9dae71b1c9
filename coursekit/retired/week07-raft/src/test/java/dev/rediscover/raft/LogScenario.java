package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Everybody is asked to put numbers into the log, and whoever leads does. All must come to the same.
final class LogScenario implements Scenario {
  /// How much goes wrong.
  enum Level {
    /// Nodes never crash (exercise 7.4).
    RUNS,
    /// They crash, and have a disk (exercise 7.5).
    CRASHES,
    /// And their logs are cut short (exercise 7.6).
    COMPACTS
  }

  private static final long END = 9 * Time.SECOND;
  private static final String LAST = "last";
  private static final String PROGRESS =
      "after all faults heal, every node applies the same commands, including the last";

  private final Level level;
  private final AppendAudit audit = new AppendAudit();
  private Agreement agreement;

  LogScenario(Level level) {
    this.level = level;
  }

  @Override
  public String name() {
    return switch (level) {
      case RUNS -> "Raft log";
      case CRASHES -> "Raft log with crashes";
      case COMPACTS -> "Raft log with snapshots";
    };
  }

  @Override
  public int nodes(Parameters parameters) {
    int nodes = 3 + 2 * parameters.pick("pairs", 0, 1);
    agreement = new Agreement(nodes);
    return nodes;
  }

  @Override
  public Machine boot(Boot boot) {
    agreement.started(boot.node());
    return new LogMachine(boot, level, agreement, audit);
  }

  @Override
  public void requests(Requests requests) {
    long pause = 50 * Time.MILLISECOND + requests.random().nextLong(300 * Time.MILLISECOND);
    int number = 0;
    for (long at = pause; at < END; at += 1 + requests.random().nextLong(2 * pause)) {
      all(requests, at, String.valueOf(++number));
    }
    all(requests, END, LAST);
  }

  private static void all(Requests requests, long at, String command) {
    for (int node = 0; node < requests.nodes(); node++) {
      requests.ask(at, node, command);
    }
  }

  @Override
  public Set<FaultKind> faults() {
    var all = EnumSet.copyOf(FaultKind.DATAGRAMS);
    all.add(FaultKind.PAUSE);
    if (level != Level.RUNS) {
      all.addAll(FaultKind.PROCESSES);
      all.addAll(FaultKind.DISKS);
      all.remove(FaultKind.SLOW_DISK);
    }
    return all;
  }

  @Override
  public int favourite(World world) {
    for (int node = 0; node < world.nodes(); node++) {
      LogMachine machine = world.machine(node, LogMachine.class);
      if (machine != null && machine.node().isLeader()) {
        return node;
      }
    }
    return -1;
  }

  @Override
  public Display display() {
    return new RaftDisplay(() -> agreement.violatedIndex());
  }

  @Override
  public String owner(String rule, World world) {
    return diagnose(rule, world).map(Diagnosis::owner).orElse(agreement.owner());
  }

  @Override
  public int ownerHint(String rule, World world) {
    return diagnose(rule, world).map(Diagnosis::hint).orElse(0);
  }

  /// Empty if the run needed a restart or a snapshot, whose exercises are then the suspects.
  private Optional<Diagnosis> diagnose(String rule, World world) {
    if (agreement.hasRestartOrSnapshot()) {
      return Optional.empty();
    }
    return audit
        .finding()
        .or(() -> rule.equals(PROGRESS) ? cluster(world).diagnose() : Optional.empty());
  }

  private static StalledCluster cluster(World world) {
    var nodes = new ArrayList<RaftNode>();
    for (int node = 0; node < world.nodes(); node++) {
      LogMachine machine = world.machine(node, LogMachine.class);
      nodes.add(machine == null ? null : machine.node());
    }
    return new StalledCluster(nodes);
  }

  @Override
  public List<Invariant> invariants() {
    var all = new ArrayList<>(agreement.invariants());
    all.add(Invariant.afterHealing(PROGRESS, this::same));
    return all;
  }

  private Violation same(World world) {
    long asked =
        world.operations().stream().filter(operation -> operation.command().equals(LAST)).count();
    if (asked < world.nodes()) {
      // A shortened run: perhaps the leader was not among those who were asked.
      return null;
    }
    List<String> first = null;
    for (int node = 0; node < world.nodes(); node++) {
      LogMachine machine = world.machine(node, LogMachine.class);
      List<String> applied = machine == null ? List.of() : machine.applied();
      first = first == null ? applied : first;
      if (!applied.contains(LAST) || !applied.equals(first)) {
        String cause = diagnose(PROGRESS, world).map(it -> it.cause() + "\n").orElse("");
        String symptom =
            applied.contains(LAST)
                ? " applied " + applied + ", but node 0 applied " + first
                : " has not applied \"last\"";
        return new Violation(
            "all nodes apply the same commands, ending with \"last\"",
            cluster(world).table() + "\n" + cause + "node " + node + symptom);
      }
    }
    return null;
  }
}
