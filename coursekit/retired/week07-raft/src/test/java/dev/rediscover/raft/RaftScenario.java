package dev.rediscover.raft;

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
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Some clients append to lists and read them, while all goes wrong that can.
final class RaftScenario implements Scenario {
  /// What happens besides.
  enum Level {
    /// Clients only write (exercise 7.7).
    WRITES,
    /// They also read (exercise 7.8).
    READS,
    /// And nodes are taken in and out (exercise 7.9).
    CHANGES
  }

  private static final long END = 10 * Time.SECOND;
  private static final int CLIENTS = 3;
  private static final int TRIES = 3;
  private static final String LINEARIZABLE =
      "the clients' history is linearizable, and each command is applied once";
  private static final String ANSWERED = "after all faults heal, new requests are answered";

  private final Level level;
  private final ListHistory history = new ListHistory();

  /// The wishes that were answered, as client and number.
  private final Set<List<Long>> done = new HashSet<>();

  private Agreement agreement;
  private int nodes;
  private int voters;

  RaftScenario(Level level) {
    this.level = level;
  }

  private boolean changes() {
    return level == Level.CHANGES;
  }

  @Override
  public String name() {
    return "Raft with " + level.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public int nodes(Parameters parameters) {
    nodes = changes() ? parameters.pick("nodes", 4, 5) : 3 + 2 * parameters.pick("pairs", 0, 1);
    voters = changes() ? 3 : nodes;
    agreement = new Agreement(nodes);
    return nodes;
  }

  @Override
  public Machine boot(Boot boot) {
    agreement.started(boot.node());
    return new RaftMachine(boot, Members.first(voters), changes(), agreement);
  }

  @Override
  public void requests(Requests requests) {
    RandomGenerator random = requests.random();
    for (long client = 0; client < CLIENTS; client++) {
      long pause = 200 * Time.MILLISECOND + random.nextLong(600 * Time.MILLISECOND);
      long number = 0;
      for (long at = pause; at < END - pause; at += pause / 2 + random.nextLong(pause)) {
        wish(requests, at, pause, client, ++number, false);
      }
      wish(requests, END, 2 * Time.SECOND, client, ++number, true);
    }
    for (long at = 0; at < 8 * Time.SECOND; at += 1 + random.nextLong(2 * Time.SECOND)) {
      int node = random.nextInt(nodes);
      Ask ask = changes() ? new Ask.Change(node) : new Ask.HandOver(node);
      for (int asked = 0; asked < nodes; asked++) {
        requests.ask(at, asked, ask);
      }
    }
  }

  /// A client asks anybody, and somebody else if no answer comes.
  private void wish(
      Requests requests, long at, long pause, long client, long number, boolean isLast) {
    RandomGenerator random = requests.random();
    String list = "list" + random.nextInt(2);
    String text =
        level != Level.WRITES && random.nextInt(3) == 0
            ? "read " + list
            : "append " + list + " " + client + "." + number;
    var wish = new Ask.Wish(client, number, at, isLast, text);
    for (int tried = 0; tried < TRIES; tried++) {
      requests.ask(at + tried * pause / 2 / TRIES, random.nextInt(nodes), wish);
    }
  }

  @Override
  public void answered(Operation operation, Requests more) {
    if (!(operation.command() instanceof Ask.Wish wish) || done.contains(id(wish))) {
      return;
    }
    if (operation.answer() instanceof Ask.Elsewhere(int leader)) {
      // What a node knows may be old, so now and then it's better not to believe it.
      boolean isLost = leader == Election.NOBODY || more.random().nextInt(4) == 0;
      int next = isLost ? more.random().nextInt(nodes) : leader;
      if (operation.answeredAt() < wish.since() + Time.SECOND) {
        more.ask(operation.answeredAt() + 10 * Time.MILLISECOND, next, wish);
      }
      return;
    }
    done.add(id(wish));
    String[] words = wish.text().split(" ");
    String value = wish.isRead() ? null : words[2];
    String list = (String) operation.answer();
    history.answered(wish.since(), operation.answeredAt(), words[1], value, list);
  }

  private static List<Long> id(Ask.Wish wish) {
    return List.of(wish.client(), wish.number());
  }

  @Override
  public Set<FaultKind> faults() {
    var all = EnumSet.copyOf(FaultKind.DATAGRAMS);
    all.addAll(FaultKind.PROCESSES);
    all.addAll(FaultKind.DISKS);
    all.add(FaultKind.CLOCK_SKEW);
    all.remove(FaultKind.SLOW_DISK);
    return all;
  }

  @Override
  public long healTime() {
    return 3 * Time.SECOND;
  }

  @Override
  public int favourite(World world) {
    for (int node = 0; node < world.nodes(); node++) {
      RaftMachine machine = world.machine(node, RaftMachine.class);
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
    if (world.operations().stream().anyMatch(each -> each.command() instanceof Ask.Change)) {
      return "7.9";
    }
    if (!rule.equals(LINEARIZABLE) && !rule.equals(ANSWERED)) {
      return agreement.owner();
    }
    boolean needsRead =
        world.operations().stream()
            .anyMatch(each -> each.command() instanceof Ask.Wish wish && wish.isRead());
    return needsRead ? "7.8" : "7.7";
  }

  @Override
  public List<Invariant> invariants() {
    var all = new ArrayList<>(agreement.invariants());
    all.add(Invariant.onAnswer(LINEARIZABLE, _ -> history.broken()));
    all.add(
        Invariant.afterHealing("after all faults heal, all members follow one leader", this::led));
    all.add(Invariant.afterHealing(ANSWERED, this::answers));
    return all;
  }

  private Violation led(World world) {
    int leader = favourite(world);
    if (leader < 0) {
      return new Violation("a leader", "none:" + states(world));
    }
    RaftMachine first = world.machine(leader, RaftMachine.class);
    for (int node : first.node().log().members().ids()) {
      RaftMachine other = world.machine(node, RaftMachine.class);
      if (other == null || other.node().election().leader() != leader) {
        return new Violation("node " + node + " follows node " + leader, "it doesn't");
      }
    }
    return null;
  }

  private static String states(World world) {
    var text = new StringBuilder();
    for (int node = 0; node < world.nodes(); node++) {
      RaftMachine machine = world.machine(node, RaftMachine.class);
      text.append("\n  node ").append(node).append(": ");
      text.append(machine == null ? "down" : machine.state());
    }
    return text.toString();
  }

  /// A shortened run lacks some requests: then nobody asked.
  private Violation answers(World world) {
    for (Operation operation : world.operations()) {
      if (operation.command() instanceof Ask.Wish wish
          && wish.isLast()
          && !done.contains(id(wish))) {
        return new Violation(
            String.format(
                Locale.ROOT, "client %d gets an answer to its last request", wish.client()),
            "none:" + states(world));
      }
    }
    return null;
  }
}
