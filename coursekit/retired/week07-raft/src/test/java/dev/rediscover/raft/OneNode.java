package dev.rediscover.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A single node, number 0, that tests send messages to. It collects what the node does.
final class OneNode implements RaftEffects {
  static final long PATIENCE = 100;
  static final long HEARTBEAT = 20;

  /// The clock's first reading. A monotonic clock starts anywhere, not at 0.
  static final long START = 5_000_000_000L;

  /// An index, term or round that does not fit in an `int`.
  static final long LARGE = (1L << 31) + 5;

  /// It asks nobody before an election, and doesn't defend its leader.
  static final RaftSettings PLAIN =
      new RaftSettings(PATIENCE, HEARTBEAT, 10, false, false, false, 0);

  final RaftNode node;
  private final List<String> sent = new ArrayList<>();
  private final List<String> applied = new ArrayList<>();
  private final List<Long> readable = new ArrayList<>();
  private final int members;
  private long now = START;

  OneNode(int members, RaftSettings settings) {
    this(members, settings, RaftStorage.NONE);
  }

  OneNode(int members, RaftSettings settings, RaftStorage storage) {
    this.members = members;
    node =
        new RaftNode(0, Members.first(members), settings, storage, this, new SplittableRandom(1));
    step(new RaftEvent.Started());
  }

  /// How messages call a node, or [Election#NOBODY].
  static String name(int node) {
    return node == Election.NOBODY ? "none" : "node " + node;
  }

  /// Time passes.
  OneNode after(long millis) {
    now += millis;
    step(new RaftEvent.Tick());
    return this;
  }

  OneNode step(RaftEvent event) {
    try {
      node.step(now, event);
    } catch (java.io.IOException impossible) {
      throw new AssertionError(impossible);
    }
    return this;
  }

  OneNode gets(int from, RaftMessage message) {
    return step(new RaftEvent.Received(from, message));
  }

  /// Lets it become the leader of the next term: all others vote for it.
  OneNode elected() {
    after(2 * PATIENCE);
    long term = node.election().term();
    for (int other = 1; other < members && !node.isLeader(); other++) {
      gets(other, new RaftMessage.VoteReply(term, true, false));
    }
    sent();
    return this;
  }

  /// What it has sent since the last question, as `to 1: ...`.
  List<String> sent() {
    List<String> all = List.copyOf(sent);
    sent.clear();
    return all;
  }

  /// The texts of the commands that were applied, and `[state]` for a snapshot.
  List<String> applied() {
    return List.copyOf(applied);
  }

  List<Long> readable() {
    return List.copyOf(readable);
  }

  @Override
  public void send(int to, RaftMessage message) {
    sent.add("to " + to + ": " + message);
  }

  @Override
  public void wake(long at) {}

  @Override
  public void apply(long index, Entry entry) {
    if (entry.kind() == Entry.Kind.COMMAND) {
      applied.add(entry.text());
    }
  }

  @Override
  public void restore(Snapshot snapshot) {
    applied.clear();
    applied.add("[" + (snapshot.state().isEmpty() ? "an empty snapshot" : snapshot.state()) + "]");
  }

  @Override
  public void readable(long id) {
    readable.add(id);
  }
}
