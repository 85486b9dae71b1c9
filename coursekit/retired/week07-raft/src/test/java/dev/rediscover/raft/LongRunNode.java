package dev.rediscover.raft;

import dev.rediscover.simulator.PowerLoss;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A node of [LongRun], with a disk that outlives it. Its service counts how often each client has asked it to.
///
/// Thread: one.
final class LongRunNode implements ServiceEffects {
  /// The longest log before a snapshot takes its place.
  static final int ENTRIES_KEPT = 200;

  private static final RaftSettings SETTINGS = new RaftSettings(500, 100, 50, true, true, true, 20);

  /// What a node does: it can't be done if the power is off.
  interface Step {
    void on(ReplicatedMachine machine) throws IOException;
  }

  private final int self;
  private final Members members;
  private final LongRun run;
  private final SplittableRandom random;
  private final SimulatedDisk disk = new SimulatedDisk();
  private ReplicatedMachine machine;
  private long wakeAt;

  LongRunNode(int self, Members members, LongRun run, SplittableRandom random) {
    this.self = self;
    this.members = members;
    this.run = run;
    this.random = random;
  }

  void start() {
    machine =
        new ReplicatedMachine(
            self,
            members,
            SETTINGS,
            ENTRIES_KEPT,
            new SimulatedStorage(disk, members),
            new Counts(),
            this,
            random.split());
    step(started -> started.start(run.now()));
  }

  /// What was not synced may be gone, whole or in part.
  void losePower() {
    machine = null;
    disk.powerLoss(random.split(), PowerLoss.ANY);
  }

  void step(Step step) {
    if (machine != null) {
      try {
        step.on(machine);
      } catch (IOException impossible) {
        throw new AssertionError("this disk never fails", impossible);
      }
    }
  }

  long term() {
    return machine == null ? 0 : machine.node().election().term();
  }

  /// How many entries its log has.
  long entries() {
    return machine == null ? 0 : machine.node().log().last() - machine.node().log().first() + 1;
  }

  long diskBytes() {
    long all = 0;
    for (String file : disk.list()) {
      try {
        all += disk.bytes(file).length;
      } catch (IOException gone) {
        throw new AssertionError("it's in the list", gone);
      }
    }
    return all;
  }

  @Override
  public void send(int to, RaftMessage message) {
    run.send(self, to, message);
  }

  @Override
  public void wake(long at) {
    if (at != wakeAt) {
      wakeAt = at;
      ReplicatedMachine life = machine;
      run.after(
          Math.max(0, at - run.now()),
          () -> {
            if (life == machine && at == wakeAt) {
              wakeAt = -1;
              step(woken -> woken.tick(run.now()));
            }
          });
    }
  }

  @Override
  public void reply(long request, String answer) {
    run.answered(request, answer);
  }

  @Override
  public void redirect(long request, int leader) {
    run.redirected(request, leader);
  }

  private static final class Counts implements Service {
    private final TreeMap<String, Long> counts = new TreeMap<>();

    @Override
    public String run(String client) {
      return "" + counts.merge(client, 1L, Long::sum);
    }

    @Override
    public String read(String client) {
      return "" + counts.getOrDefault(client, 0L);
    }

    @Override
    public String save() {
      var text = new StringBuilder();
      counts.forEach((client, count) -> text.append(client).append('=').append(count).append(' '));
      return text.toString();
    }

    @Override
    public void load(String state) {
      counts.clear();
      for (String word : state.isEmpty() ? new String[0] : state.split(" ")) {
        int middle = word.indexOf('=');
        counts.put(word.substring(0, middle), Long.valueOf(word.substring(middle + 1)));
      }
    }
  }
}
