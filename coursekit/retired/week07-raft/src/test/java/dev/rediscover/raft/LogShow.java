package dev.rediscover.raft;

import java.io.IOException;
import java.util.Locale;
import java.util.SplittableRandom;

/// The logs of three nodes while something goes wrong: from 1000 to 2000 ms the leader is cut off (`cut`), or has no
/// power (`crash`). With `compact`, nodes lose their power and take snapshots, too.
///
/// ```
/// mvn -q test-compile -pl week07-raft -Dlab=dev.rediscover.raft.LogShow "-Dargs=cut"
/// ```
///
/// An entry is shown as its term. Those in brackets are committed, as far as the node knows.
///
/// Thread: one.
final class LogShow {
  private static final int NODES = 3;
  private static final RaftSettings SETTINGS =
      new RaftSettings(100, 20, 10, false, false, false, 0);
  private static final long TROUBLE = 1_000;
  private static final long HEALED = 2_000;
  private static final long END = 3_000;
  private static final long COMMAND_EACH = 200;
  private static final long LINE_EACH = 250;
  private static final int KEEP = 5;

  private final Agenda agenda = new Agenda();
  private final Place[] places = new Place[NODES];
  private final boolean crashes;
  private final boolean compacts;
  private int victim = Election.NOBODY;

  private LogShow(boolean crashes, boolean compacts) {
    this.crashes = crashes;
    this.compacts = compacts;
    for (int i = 0; i < NODES; i++) {
      places[i] = new Place(i);
      places[i].start();
    }
    repeat(1, () -> all(new RaftEvent.Tick()));
    // Half a pause late, so that no command comes at the moment of the trouble.
    agenda.after(
        COMMAND_EACH / 2, () -> repeat(COMMAND_EACH, () -> all(new RaftEvent.Propose(""))));
    repeat(LINE_EACH, this::print);
  }

  private void repeat(long each, Runnable what) {
    agenda.after(
        each,
        () -> {
          what.run();
          repeat(each, what);
        });
  }

  private void all(RaftEvent event) {
    for (Place place : places) {
      place.step(event);
    }
  }

  private void print() {
    System.out.printf(Locale.ROOT, "%4d ms", agenda.now());
    for (Place place : places) {
      System.out.printf(Locale.ROOT, "   %-20s", place.log());
    }
    System.out.println();
  }

  private void run() {
    agenda.runUntil(TROUBLE);
    for (int i = 0; i < NODES; i++) {
      if (places[i].node.isLeader()) {
        victim = i;
      }
    }
    System.out.printf(
        Locale.ROOT, "  node %d, the leader, %s%n", victim, crashes ? "crashes" : "is partitioned");
    if (crashes) {
      places[victim].node = null;
    }
    agenda.runUntil(HEALED);
    System.out.printf(Locale.ROOT, "  node %d is back%n", victim);
    if (crashes) {
      places[victim].start();
      print();
    }
    victim = Election.NOBODY;
    agenda.runUntil(END);
  }

  /// A node, its disk and its cable.
  private final class Place implements RaftEffects {
    private final int self;
    private final RaftStorage storage = crashes ? new MemoryStorage() : RaftStorage.NONE;
    private RaftNode node;

    private Place(int self) {
      this.self = self;
    }

    private void start() {
      var random = new SplittableRandom(self + agenda.now());
      node = new RaftNode(self, Members.first(NODES), SETTINGS, storage, this, random);
      step(new RaftEvent.Started());
    }

    private void step(RaftEvent event) {
      if (node == null) {
        return;
      }
      try {
        node.step(agenda.now(), event);
        if (compacts && node.commit() - node.log().first() >= KEEP) {
          node.step(agenda.now(), new RaftEvent.Compact("state"));
        }
      } catch (IOException impossible) {
        throw new IllegalStateException(impossible);
      }
    }

    private String log() {
      if (node == null) {
        return "down";
      }
      RaftLog log = node.log();
      var text = new StringBuilder(log.first() > 1 ? "1 to " + (log.first() - 1) + " " : "");
      text.append('(');
      for (long index = log.first(); index <= log.last(); index++) {
        text.append(index == node.commit() + 1 ? ")" : "").append(log.term(index));
      }
      return text.append(node.commit() == log.last() ? ")" : "").toString();
    }

    @Override
    public void send(int to, RaftMessage message) {
      agenda.after(
          2,
          () -> {
            if (self != victim && to != victim) {
              places[to].step(new RaftEvent.Received(self, message));
            }
          });
    }

    @Override
    public void wake(long at) {}

    @Override
    public void apply(long index, Entry entry) {}

    @Override
    public void restore(Snapshot snapshot) {}

    @Override
    public void readable(long id) {}
  }

  public static void main(String[] arguments) {
    String what = arguments.length > 0 ? arguments[0] : "cut";
    new LogShow(!what.equals("cut"), what.equals("compact")).run();
  }
}
