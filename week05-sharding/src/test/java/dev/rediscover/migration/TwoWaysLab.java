package dev.rediscover.migration;

import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.Operation;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.World;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Moves a slot with 200 keys while clients use it, once in each way, and measures what the clients notice.
///
/// ```
/// ./course lab two-ways
/// ```
public final class TwoWaysLab {
  private static final int SEEDS = 20;
  private static final int KEYS = 200;
  private static final int KEYS_A_TICK = 20;
  private static final int LAG_MAX = 3;
  private static final long START = Time.SECOND;
  private static final long END = 4 * Time.SECOND;
  private static final long COMMAND = Time.MILLISECOND;

  /// What clients noticed, in all runs.
  private static final class Tally {
    private long commands;
    private long moved;
    private long asked;
    private long waited;
    private long longest;
    private long time;
  }

  /// Two nodes, and clients that know whom to ask until they are sent elsewhere.
  private static final class OneMove implements Scenario {
    private final boolean isAtOnce;
    private final Tally tally;
    private final Shelf[] shelves = {new Shelf(1), new Shelf(1)};
    private int owner;
    private boolean isOver;

    private OneMove(boolean isAtOnce, Tally tally) {
      this.isAtOnce = isAtOnce;
      this.tally = tally;
      for (int key = 0; key < KEYS; key++) {
        shelves[0].write(0, key(key), 1);
      }
    }

    private static String key(int number) {
      return "k" + number * Shelf.SLOTS;
    }

    @Override
    public String name() {
      return "one move";
    }

    @Override
    public Machine boot(Boot boot) {
      return new SlotNode(boot.node(), 2, shelves[boot.node()], KEYS_A_TICK, LAG_MAX);
    }

    @Override
    public int nodes(dev.rediscover.simulator.Parameters parameters) {
      return 2;
    }

    @Override
    public void requests(Requests requests) {
      requests.ask(START, 0, new Ask.Move(0, 1, isAtOnce, 0));
      next(COMMAND, requests);
    }

    private void next(long at, Requests requests) {
      if (at < END) {
        String key = key(requests.random().nextInt(KEYS));
        int version = requests.random().nextBoolean() ? Ask.READ : 2;
        requests.ask(at, owner, new Ask(key, version, false, at, 0));
      }
    }

    @Override
    public void answered(Operation operation, Requests more) {
      if (!(operation.command() instanceof Ask ask)) {
        return;
      }
      long now = operation.answeredAt();
      tally.waited += now > operation.askedAt() ? 1 : 0;
      switch (operation.answer()) {
        case Ask.Moved(int node) -> {
          tally.moved++;
          owner = node;
          again(ask, false, node, now, more);
        }
        case Ask.AskThere(int node) -> {
          tally.asked++;
          again(ask, true, node, now, more);
        }
        default -> {
          tally.commands++;
          tally.longest = Math.max(tally.longest, now - ask.startedAt());
          next(now + COMMAND, more);
        }
      }
    }

    private static void again(Ask ask, boolean isAsking, int node, long now, Requests more) {
      Ask next = new Ask(ask.key(), ask.version(), isAsking, ask.startedAt(), ask.hops() + 1);
      more.ask(now + COMMAND, node, next);
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(
          Invariant.always(
              "nothing is judged here",
              world -> {
                look(world);
                return null;
              }));
    }

    private void look(World world) {
      if (!isOver && shelves[0].owner[0] == 1) {
        isOver = true;
        tally.time += world.now() - START;
      }
    }

    @Override
    public Set<FaultKind> faults() {
      return Set.of();
    }
  }

  private TwoWaysLab() {}

  /// With the argument `keys`, runs only the key-by-key migration.
  public static void main(String[] args) {
    if (args.length > 0 && !args[0].equals("keys")) {
      System.out.println("Usage: ./course lab two-ways [keys]");
      return;
    }
    System.out.println(
        "             commands   ASK   MOVED       blocked   longest wait        duration");
    for (boolean isAtOnce : args.length > 0 ? List.of(false) : List.of(false, true)) {
      Tally tally = new Tally();
      Simulation.of(() -> new OneMove(isAtOnce, tally)).seeds(1, SEEDS).run();
      System.out.printf(
          Locale.ROOT,
          "%-11s %9d %5d %7d %13d %11.1f ms %12d ms%n",
          isAtOnce ? "atomic" : "key by key",
          tally.commands / SEEDS,
          tally.asked / SEEDS,
          tally.moved / SEEDS,
          tally.waited / SEEDS,
          (double) tally.longest / Time.MILLISECOND,
          tally.time / SEEDS / Time.MILLISECOND);
    }
  }
}
