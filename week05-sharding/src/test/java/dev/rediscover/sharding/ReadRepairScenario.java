package dev.rediscover.sharding;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Operation;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The clients, faults and counts of [QuorumScenario], with a [DynamoNode] as each node.
final class ReadRepairScenario implements Scenario {
  private final QuorumScenario quorums;
  private final DynamoSettings settings;
  private final Consistency readLevel;

  ReadRepairScenario(ReadRepair readRepair, Consistency readLevel, QuorumTally tally) {
    quorums = new QuorumScenario(readLevel, Consistency.QUORUM, tally);
    settings = DynamoMachine.settings(3, readRepair);
    this.readLevel = readLevel;
  }

  @Override
  public String name() {
    return quorums.name() + ", read repair " + settings.readRepair();
  }

  @Override
  public Machine boot(Boot boot) {
    return new DynamoMachine(boot.node(), settings, readLevel, false);
  }

  @Override
  public void requests(Requests requests) {
    quorums.requests(requests);
  }

  @Override
  public Display display() {
    return new DynamoDisplay();
  }

  @Override
  public List<Invariant> invariants() {
    var invariants = new ArrayList<>(quorums.invariants());
    invariants.add(
        Invariant.afterHealing("every request gets a reply", ReadRepairScenario::unanswered));
    if (settings.readRepair() == ReadRepair.BLOCKING && readLevel != Consistency.ONE) {
      invariants.add(
          Invariant.afterHealing(
              "a quorum read returns no older version than a read that ended before it began",
              ReadRepairScenario::nonMonotonic));
    }
    invariants.add(
        Invariant.afterHealing("once the faults stop, no request times out", this::timedOut));
    return invariants;
  }

  private Violation timedOut(World world) {
    for (Operation request : world.operations()) {
      if (request.askedAt() > faultTime() && !(request.answer() instanceof Long)) {
        return new Violation("a result for " + describe(request), "a timeout");
      }
    }
    return null;
  }

  private static Violation unanswered(World world) {
    for (Operation request : world.operations()) {
      if (!request.isAnswered() && !request.isRefused()) {
        return new Violation("a result or a timeout for " + describe(request), "no reply");
      }
    }
    return null;
  }

  private static Violation nonMonotonic(World world) {
    for (Operation read : world.operations()) {
      if (read.command() instanceof QuorumNode.Read && read.answer() instanceof Long version) {
        long seen = QuorumScenario.newestBefore(read, QuorumNode.Read.class, world);
        if (version < seen) {
          String expected = "version " + seen + " or a later one for " + describe(read);
          return new Violation(expected, "version " + version);
        }
      }
    }
    return null;
  }

  private static String describe(Operation request) {
    return "the request at " + request.askedAt() / Time.MILLISECOND + " ms";
  }

  @Override
  public Set<FaultKind> faults() {
    return quorums.faults();
  }

  @Override
  public long healTime() {
    return 3 * Time.SECOND;
  }
}
