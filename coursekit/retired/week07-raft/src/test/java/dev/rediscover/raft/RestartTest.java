package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.Entry.Kind;
import dev.rediscover.raft.RaftMessage.Append;
import dev.rediscover.raft.RaftMessage.Heartbeat;
import dev.rediscover.raft.RaftMessage.VoteRequest;
import dev.rediscover.simulator.Simulation;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// A node that crashes breaks no promise.
@Exercise(value = "7.5", points = 3)
@SmallTests
class RestartTest {
  private static final VoteRequest REQUEST = new VoteRequest(4, new Position(3, 9), false, false);

  private final MemoryStorage storage = new MemoryStorage();

  private OneNode start() {
    return new OneNode(3, OneNode.PLAIN, storage);
  }

  private static String state(RaftNode node) {
    Election election = node.election();
    return String.format(
        Locale.ROOT,
        "term %d, votedFor: %s, last index %d",
        election.term(),
        OneNode.name(election.votedFor()),
        node.log().last());
  }

  @Test
  void vote_survivesACrash() {
    start().gets(2, new Heartbeat(4, 1)).gets(1, REQUEST);
    rule("votedFor survives a crash, even if it changed without a change of term")
        .did("a heartbeat of term 4", "node 1 gets the vote in term 4", "crash, restart")
        .expect("term 4, votedFor: node 1, last index 0")
        .got(state(start().node));
    start().after(2 * OneNode.PATIENCE);
    rule("a candidate's vote for itself survives a crash")
        .did("the node starts an election in term 5", "crash, restart")
        .expect("term 5, votedFor: node 0, last index 0")
        .got(state(start().node));
  }

  @Test
  void log_survivesACrash() {
    var a = new Entry(2, Kind.COMMAND, "a");
    var b = new Entry(2, Kind.COMMAND, "b");
    start()
        .gets(1, new Append(2, Position.START, List.of(a, b), 0))
        .gets(1, new Append(2, new Position(2, 2), List.of(a), 0));
    OneNode again = start();
    rule("log entries survive a crash")
        .did("three entries arrive in two messages", "crash, restart")
        .expect("term 2, votedFor: none, last index 3")
        .got(state(again.node));
    again.gets(1, new Append(2, new Position(2, 3), List.of(), 2));
    rule("after a restart without a snapshot, committed entries are applied again from index 1")
        .did("there's no snapshot yet", "the leader sends leaderCommit 2")
        .expect(List.of("a", "b"))
        .got(again.applied());
  }

  @Test
  void nothingIsSaid_beforeItIsOnTheDisk() {
    OneNode one = start();
    one.sent();
    storage.fails = true;
    Throwable thrown = null;
    try {
      one.node.step(OneNode.START, new RaftEvent.Received(1, REQUEST));
    } catch (IOException expected) {
      thrown = expected;
    }
    rule("if persisting fails, step throws and no message is sent")
        .did("the disk fails", "RequestVote from node 1")
        .expect("no message, IOException")
        .got(
            (one.sent().isEmpty() ? "no message" : "a message")
                + (thrown == null ? "" : ", IOException"));
  }

  @Test
  void nothingNew_isNotSaved() {
    OneNode one = start().gets(1, new Heartbeat(2, 1));
    int before = storage.saves;
    one.gets(1, new Heartbeat(2, 2)).gets(1, new Heartbeat(2, 3));
    rule("a step that changes no persistent state makes no storage call")
        .did("two more heartbeats in the same term")
        .expect(0)
        .got(storage.saves - before);
  }

  @Test
  void newEntry_isWrittenAlone() {
    var entry = new Entry(1, Kind.COMMAND, "a");
    OneNode one = start();
    for (int last = 0; last < 10; last++) {
      one.gets(1, new Append(1, new Position(last == 0 ? 0 : 1, last), List.of(entry), 0));
    }
    rule("only changed entries are written, not the whole log")
        .did("ten entries arrive, one after the other")
        .expect("10 entries written")
        .got(storage.written + " entries written");
  }

  @Test
  void term_survivesACrash_withoutAVote() {
    start().gets(2, new Heartbeat(4, 1));
    OneNode again = start();
    rule("currentTerm survives a crash even if the node never voted in it")
        .did("a heartbeat of term 4", "crash, restart")
        .expect("term 4, votedFor: none, last index 0")
        .got(state(again.node));
    rule("a restarted node starts its election timer at the current time")
        .did("restart at " + OneNode.START + " ms", "how many ms until its timer fires?")
        .expectThat("100 to 199", Long.class, left -> left >= 100 && left < 200)
        .got(again.node.election().nextAt() - OneNode.START);
  }

  @Test
  void savedVote_isNotSavedAgain() {
    OneNode one = start().gets(1, REQUEST);
    int before = storage.saves;
    one.gets(1, new Heartbeat(4, 1));
    start().gets(1, new Heartbeat(4, 2));
    rule("a term and a vote that are on disk are not saved again, even after a restart")
        .did("node 1 gets the vote in term 4", "a heartbeat", "crash, restart", "a heartbeat")
        .expect(0, "storage calls after the vote")
        .got(storage.saves - before);
  }

  @Test
  void replacedEntries_surviveACrash() {
    var old = new Entry(1, Kind.COMMAND, "old");
    var fresh = new Entry(2, Kind.COMMAND, "new");
    OneNode one = start().gets(1, new Append(1, Position.START, Collections.nCopies(25, old), 0));
    rule("every changed entry is persisted, however many there are")
        .did("25 entries arrive in one AppendEntries", "crash, restart")
        .expect(25L)
        .got(start().node.log().last());
    one.gets(2, new Heartbeat(2, 1))
        .gets(2, new Append(2, new Position(1, 1), List.of(fresh, fresh), 0));
    rule("entries that replace conflicting ones are persisted, although the log did not grow")
        .did("a new leader replaces entries 2 to 25 with two entries", "crash, restart")
        .expect(List.of(old, fresh, fresh))
        .got(start().node.log().from(1, Integer.MAX_VALUE));
  }

  @Test
  void restart_startsFromTheSnapshot() {
    long end = OneNode.LARGE;
    var snapshot = new Snapshot(new Position(2, end), Members.first(3), "state");
    var entry = new Entry(2, Kind.COMMAND, "a");
    storage.saved = new RaftStorage.Saved(2, Election.NOBODY, snapshot, List.of(entry));
    OneNode one = start();
    rule("after a restart, commitIndex is the last index of the snapshot")
        .did("on disk: a snapshot through index 2^31 + 5, and one entry", "restart")
        .expect(end)
        .got(one.node.commit());
    one.gets(1, new Append(2, new Position(2, end + 1), List.of(), end + 1));
    rule("the state machine is restored from the snapshot, then applies the later entries")
        .did("the leader commits the entry after the snapshot")
        .expect(List.of("[state]", "a"))
        .got(one.applied());
  }

  @Test
  void newSnapshot_replacesTheStoredState() {
    var entry = new Entry(4, Kind.COMMAND, "a");
    var snapshot = new Snapshot(new Position(4, 2), Members.first(3), "state");
    OneNode one = start().gets(1, REQUEST);
    // What RaftLog.install does in exercise 7.6.
    one.node.log().restore(snapshot, List.of(entry));
    GivenField.write(one.node.log(), "hasNewSnapshot", true);
    one.gets(1, new Heartbeat(4, 1));
    rule("a new snapshot is persisted by replace, with the term, the vote and the later entries")
        .did("term 4, voted for node 1", "log.hasNewSnapshot() is true, with one later entry")
        .expect(new RaftStorage.Saved(4, 1, snapshot, List.of(entry)))
        .got(storage.saved);
  }

  @Test
  void newSnapshot_isSavedWithEverythingElseThatChanged() {
    List<Entry> entries = Collections.nCopies(25, new Entry(3, Kind.COMMAND, "a"));
    OneNode one = start();
    one.node.log().restore(new Snapshot(new Position(3, 2), Members.first(3), "state"), entries);
    GivenField.write(one.node.log(), "hasNewSnapshot", true);
    one.gets(1, new Heartbeat(4, 1));
    rule("replace persists the current term and all entries after the snapshot")
        .did(
            "a new snapshot through index 2, followed by 25 entries",
            "the term changes to 4 in the same step",
            "crash, restart")
        .expect("term 4, votedFor: none, last index 27")
        .got(state(start().node));
  }

  @Test
  void newSnapshot_takesOneStorageCall() {
    OneNode one = start();
    one.node.log().restore(new Snapshot(new Position(3, 2), Members.first(3), "state"), List.of());
    GivenField.write(one.node.log(), "hasNewSnapshot", true);
    int before = storage.saves;
    one.gets(1, new Heartbeat(4, 1));
    rule("a step makes at most one storage call")
        .did("a new snapshot and a new term in the same step")
        .expect(1, "storage call")
        .got(storage.saves - before);
    one.gets(1, new Heartbeat(4, 2));
    rule("a term that was persisted along with a snapshot is not saved again")
        .did("a new snapshot and a new term in the same step", "another heartbeat")
        .expect(1, "storage call in both steps together")
        .got(storage.saves - before);
  }

  @LargeTest
  @Test
  void whateverCrashes_allRunTheSame() {
    start().gets(1, REQUEST);
    Simulation.of(() -> new LogScenario(LogScenario.Level.CRASHES)).seeds(1, 200).run();
  }
}
