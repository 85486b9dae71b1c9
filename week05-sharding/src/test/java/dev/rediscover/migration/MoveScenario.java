package dev.rediscover.migration;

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
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Three nodes with four slots, which move again and again while clients read and write. Nodes crash, stand still
/// and are cut off from each other, and replicas take over.
final class MoveScenario implements Scenario {
  private static final int NODES = 3;
  private static final int KEYS = 8;
  private static final int HOPS_MAX = 30;
  private static final long FAULTS = 4 * Time.SECOND;
  private static final long LAST_READS = 5500 * Time.MILLISECOND;
  private static final long LAST_MOVES = 5600 * Time.MILLISECOND;
  private static final long HOP_TIME = Time.MILLISECOND;

  private final Shelf[] shelves = new Shelf[NODES];
  private int versions;

  @Override
  public String name() {
    return "moving slots";
  }

  @Override
  public Machine boot(Boot boot) {
    int node = boot.node();
    if (shelves[node] == null) {
      shelves[node] = new Shelf(NODES);
    }
    int keysATick = boot.parameters().pick("keys a tick", 1, 4);
    int lagMax = boot.parameters().pick("lag", 0, 3);
    return new SlotNode(node, NODES, shelves[node], keysATick, lagMax);
  }

  @Override
  public void requests(Requests requests) {
    RandomGenerator random = requests.random();
    for (long at = Time.MILLISECOND;
        at < faultTime();
        at += 1 + random.nextLong(40 * Time.MILLISECOND)) {
      boolean reads = random.nextInt(3) == 0;
      boolean deletes = random.nextInt(4) == 0;
      int version = reads ? Ask.READ : deletes ? 0 : ++versions;
      String key = "k" + random.nextInt(KEYS);
      requests.ask(at, random.nextInt(NODES), new Ask(key, version, false, at, 0));
    }
    for (long at = 0; at < faultTime(); at += random.nextLong(800 * Time.MILLISECOND)) {
      int slot = random.nextInt(Shelf.SLOTS);
      boolean isAtOnce = random.nextBoolean();
      int to = random.nextInt(NODES);
      requests.ask(at, random.nextInt(NODES), new Ask.Move(slot, to, isAtOnce, 0));
      if (random.nextInt(8) == 0) {
        requests.ask(
            at + random.nextLong(100 * Time.MILLISECOND), random.nextInt(NODES), new Ask.Cancel());
      }
    }
    for (int i = random.nextInt(4); i > 0; i--) {
      requests.ask(random.nextLong(faultTime()), random.nextInt(NODES), new Ask.TakeOver());
    }
    for (int key = 0; key < KEYS; key++) {
      requests.ask(
          LAST_READS + key, key % NODES, new Ask("k" + key, Ask.READ, false, LAST_READS + key, 0));
    }
    requests.ask(LAST_MOVES, 0, new Ask.Move(0, 1, random.nextBoolean(), 0));
  }

  @Override
  public void answered(Operation operation, Requests more) {
    long at = operation.answeredAt() + HOP_TIME;
    switch (operation.command()) {
      case Ask ask -> answered(ask, operation, at, more);
      case Ask.Move move
          when operation.answer() instanceof Ask.Moved(int node) && move.hops() < HOPS_MAX ->
          more.ask(
              at, node, new Ask.Move(move.slot(), move.to(), move.isAtOnce(), move.hops() + 1));
      default -> {}
    }
  }

  private void answered(Ask ask, Operation operation, long at, Requests more) {
    switch (operation.answer()) {
      case Ask.Moved(int node) -> again(ask, false, node, at, more);
      case Ask.AskThere(int node) -> again(ask, true, node, at, more);
      default -> {}
    }
  }

  private static void again(Ask ask, boolean isAsking, int node, long at, Requests more) {
    if (ask.hops() < HOPS_MAX) {
      more.ask(
          at, node, new Ask(ask.key(), ask.version(), isAsking, ask.startedAt(), ask.hops() + 1));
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
    return FAULTS;
  }

  @Override
  public Display display() {
    return new MoveDisplay(shelves);
  }

  @Override
  public String owner(String rule, World world) {
    return "6.4";
  }

  @Override
  public List<Invariant> invariants() {
    return List.of(
        Invariant.always("at most one node serves a slot as its owner", MoveScenario::owners),
        Invariant.afterHealing("once the faults stop, every key can be read", MoveScenario::reads),
        Invariant.afterHealing(
            "a read finds the last write that was acknowledged before it began, or a newer one",
            ClientHistory::judge),
        Invariant.afterHealing(
            "once the faults stop, every migration finishes or is cancelled", this::moves),
        Invariant.afterHealing("without faults, a migration moves its slot", this::lastMove));
  }

  private Violation lastMove(World world) {
    for (Operation request : world.operations()) {
      if (request.askedAt() == LAST_MOVES && request.command() instanceof Ask.Move move) {
        int owner = shelves[move.to()].owner[move.slot()];
        if (owner != move.to()) {
          return new Violation(
              "node " + move.to() + " owns slot " + move.slot(),
              "node " + owner + " still owns it");
        }
      }
    }
    return null;
  }

  private static Violation owners(World world) {
    for (int slot = 0; slot < Shelf.SLOTS; slot++) {
      int first = Shelf.NOBODY;
      for (int node = 0; node < NODES; node++) {
        SlotNode machine = world.machine(node, SlotNode.class);
        if (machine != null && machine.serves(slot)) {
          if (first != Shelf.NOBODY) {
            return new Violation("one owner of slot " + slot, "nodes " + first + " and " + node);
          }
          first = node;
        }
      }
    }
    return null;
  }

  private static Violation reads(World world) {
    long read =
        world.operations().stream()
            .filter(each -> each.answer() instanceof Integer)
            .filter(each -> ((Ask) each.command()).startedAt() >= LAST_READS)
            .count();
    // Shrinking may have removed some of the reads.
    long asked =
        world.operations().stream()
            .filter(each -> each.command() instanceof Ask ask && ask.hops() == 0)
            .filter(each -> each.askedAt() >= LAST_READS)
            .count();
    return read == asked
        ? null
        : new Violation("answers to the last " + asked + " reads", read + " answers");
  }

  private Violation moves(World world) {
    for (int node = 0; node < NODES; node++) {
      for (int slot = 0; slot < Shelf.SLOTS; slot++) {
        if (shelves[node].isLeaving(slot)) {
          return new Violation("no move", "slot " + slot + " is leaving node " + node);
        }
      }
    }
    return null;
  }
}
