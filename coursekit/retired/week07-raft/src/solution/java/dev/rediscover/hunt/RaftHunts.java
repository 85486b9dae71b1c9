package dev.rediscover.hunt;

import dev.rediscover.raft.Entry;
import dev.rediscover.raft.Members;
import dev.rediscover.raft.Position;
import dev.rediscover.raft.RaftEffects;
import dev.rediscover.raft.RaftEvent;
import dev.rediscover.raft.RaftLog;
import dev.rediscover.raft.RaftMessage;
import dev.rediscover.raft.RaftNode;
import dev.rediscover.raft.RaftSettings;
import dev.rediscover.raft.RaftStorage;
import dev.rediscover.raft.Snapshot;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/// Your tests for three wrong solutions of week 7. The reports that they begin with are in the lesson.
///
/// Say with `assert` what must hold: `assert log.last() == 3 : "three entries came";`. Here assertions are
/// always on. What you test is not your own week, but ours and a wrong one.
///
/// Exercises 7.31, 7.32 and 7.33.
public final class RaftHunts {
  private RaftHunts() {}

  /// Exercise 7.31: a test that exposes an election that loses committed entries.
  public static void newer() {
    Position long2 = new Position(2, 6);
    // exercise 7.31 begin: assert which of two logs is more up-to-date
    assert new Position(3, 3).isAtLeast(long2) : "the later term wins";
    assert !long2.isAtLeast(new Position(3, 3)) : "a long log doesn't make up for an old term";
    // exercise 7.31 end
  }

  /// Exercise 7.32: a test that exposes a follower that loses acknowledged entries.
  public static void late() {
    RaftLog log = new RaftLog(Members.first(3));
    // exercise 7.32 begin: assert what the log holds after reordered AppendEntries
    log.merge(0, entries(1, 1));
    log.merge(2, entries(1, 1));
    log.merge(0, entries(1, 1));
    log.merge(2, entries());
    assert log.last() == 4 : "an old message took entries away: " + log.last() + " are left";
    // exercise 7.32 end
  }

  /// Exercise 7.33: a test that exposes a node that votes twice in one term.
  public static void votes() throws IOException {
    Disk disk = new Disk();
    // exercise 7.33 begin: assert how the node votes across a restart
    assert !votes(disk, 1, Position.START) : "a candidate without entries can't lead";
    assert votes(disk, 2, new Position(4, 1)) : "nobody has its vote yet";
    disk.restart();
    assert !votes(disk, 3, new Position(4, 1)) : "candidate 2 has its vote";
    Disk own = new Disk();
    own.stand();
    own.restart();
    assert !votes(own, 3, new Position(4, 1)) : "it has voted for itself";
    // exercise 7.33 end
  }

  /// Entries of these terms.
  private static List<Entry> entries(long... terms) {
    return LongStream.of(terms).mapToObj(term -> new Entry(term, Entry.Kind.COMMAND, "")).toList();
  }

  /// Asks the node with this disk for its vote in term 5.
  ///
  /// @param end how far the candidate's log goes
  /// @return what it says
  private static boolean votes(Disk disk, int candidate, Position end) throws IOException {
    var request = new RaftMessage.VoteRequest(5, end, false, false);
    disk.step(new RaftEvent.Received(candidate, request));
    return disk.saidYes;
  }

  /// The disk of node 0, and the node itself while it runs. Its log has one entry, of term 4.
  private static final class Disk implements RaftStorage, RaftEffects {
    private Saved saved =
        new Saved(4, -1, new Snapshot(Position.START, Members.first(5), ""), entries(4));

    private RaftNode running;
    private long now;
    private boolean saidYes;

    /// Ends the node. Whoever asks next finds a new one, which knows what is on the disk.
    void restart() {
      running = null;
    }

    /// The node hears nobody for a second, and stands for election in the next term.
    void stand() throws IOException {
      step(new RaftEvent.Tick());
    }

    private void step(RaftEvent event) throws IOException {
      if (running == null) {
        var settings = new RaftSettings(100, 10, 10, false, false, false, 0);
        running = new RaftNode(0, Members.first(5), settings, this, this, new SplittableRandom(1));
        running.step(now, new RaftEvent.Started());
      }
      now += 1_000;
      running.step(now, event);
    }

    @Override
    public Saved load() {
      return saved;
    }

    @Override
    public void save(long term, int votedFor, long from, List<Entry> entries) {
      saved = new Saved(term, votedFor, saved.snapshot(), saved.entries());
    }

    @Override
    public void replace(Saved all) {
      saved = all;
    }

    @Override
    public void send(int to, RaftMessage message) {
      saidYes = message instanceof RaftMessage.VoteReply reply && reply.isGranted();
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
}
