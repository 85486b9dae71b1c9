package dev.rediscover.raft;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Effects;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.Time;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/// Draws three nodes, one of which is cut off for a while: which one (`leader` for the one that leads then), from
/// which second, to which.
final class RaftShow implements Scenario {
  private final int wanted;
  private final long from;
  private final long to;
  private final RaftMachine[] machines = new RaftMachine[3];
  private final Agreement agreement = new Agreement(machines.length);
  private int cutOff = Election.NOBODY;

  private RaftShow(int wanted, long from, long to) {
    this.wanted = wanted;
    this.from = from;
    this.to = to;
  }

  public static void main(String[] arguments) {
    String node = arguments.length > 0 ? arguments[0] : "leader";
    long from = arguments.length > 1 ? Long.parseLong(arguments[1]) : 2;
    long to = arguments.length > 2 ? Long.parseLong(arguments[2]) : 4;
    int wanted = node.equals("leader") ? Election.NOBODY : Integer.parseInt(node);
    System.out.println(
        Simulation.of(() -> new RaftShow(wanted, from * Time.SECOND, to * Time.SECOND)).draw(1));
  }

  @Override
  public String name() {
    return "your raft";
  }

  @Override
  public int nodes(Parameters parameters) {
    return machines.length;
  }

  @Override
  public Machine boot(Boot boot) {
    machines[boot.node()] = new Wired(boot);
    return machines[boot.node()];
  }

  /// A client appends something to a list, each quarter of a second, wherever it is sent.
  @Override
  public void requests(Requests requests) {
    int number = 0;
    for (long at = Time.SECOND; at < 9 * Time.SECOND; at += Time.SECOND / 4) {
      var wish = new Ask.Wish(1, ++number, at, false, "append list " + number);
      for (int node = 0; node < machines.length; node++) {
        requests.ask(at, node, wish);
      }
    }
  }

  @Override
  public Set<FaultKind> faults() {
    return Set.of();
  }

  @Override
  public Display display() {
    return new RaftDisplay(agreement::violatedIndex);
  }

  @Override
  public List<Invariant> invariants() {
    return agreement.invariants();
  }

  private boolean isCutOff(int node, long now) {
    if (now < from || now >= to) {
      return false;
    }
    for (int each = 0; each < machines.length && cutOff == Election.NOBODY; each++) {
      if (wanted == each || wanted == Election.NOBODY && machines[each].node().isLeader()) {
        cutOff = each;
      }
    }
    return node == cutOff;
  }

  /// A node that sends nothing while it's cut off, and nothing to one that is.
  private final class Wired extends RaftMachine {
    private final int node;
    private long now;

    private Wired(Boot boot) {
      super(boot, Members.first(machines.length), true, agreement);
      node = boot.node();
    }

    @Override
    public void step(long time, Event event, Effects to) throws IOException {
      now = time;
      super.step(time, event, to);
    }

    @Override
    public void send(int to, RaftMessage message) {
      if (!isCutOff(node, now) && !isCutOff(to, now)) {
        super.send(to, message);
      }
    }
  }
}
