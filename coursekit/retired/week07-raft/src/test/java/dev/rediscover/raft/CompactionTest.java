package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.Entry.Kind;
import dev.rediscover.raft.RaftMessage.Append;
import dev.rediscover.raft.RaftMessage.AppendReply;
import dev.rediscover.raft.RaftMessage.HeartbeatReply;
import dev.rediscover.raft.RaftMessage.Install;
import dev.rediscover.simulator.Simulation;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// A log that doesn't grow forever.
@Exercise(value = "7.6", points = 3)
@SmallTests
class CompactionTest {
  private static final Members THREE = Members.first(3);

  private final RaftLog log = new RaftLog(THREE);

  CompactionTest() {
    for (long term : new long[] {1, 1, 2, 2, 2}) {
      log.append(new Entry(term, Kind.COMMAND, "t" + term));
    }
  }

  private String places() {
    return String.format(Locale.ROOT, "first %d, last %d", log.first(), log.last());
  }

  @Test
  void compacted_entriesAreGone_theirLastTermIsKnown() {
    log.compact(3, "state");
    rule("compaction discards the covered entries, and later entries keep their indexes")
        .did("five entries of the terms 1 1 2 2 2", "a snapshot of the first three")
        .expect("first 4, last 5")
        .got(places());
    rule("entries after the snapshot keep their terms").expect(2L).got(log.entry(4).term());
    rule("a snapshot records the index and term of its last entry")
        .did("does the log have entry 3 of term 2? of term 1?")
        .expect(List.of(true, false))
        .got(List.of(log.matches(new Position(2, 3)), log.matches(new Position(1, 3))));
    rule("retry never suggests an index below first()")
        .did(
            "entries 4 and 5 are left, of term 2",
            "AppendEntries with prevLogIndex 5 and prevLogTerm 4")
        .expect(4L)
        .got(log.retry(new Position(4, 5)));
  }

  @Test
  void snapshot_knowsWhoVotes() {
    log.append(new Entry(2, Kind.MEMBERS, "0 1"));
    log.append(new Entry(2, Kind.MEMBERS, "0 1 4"));
    log.compact(6, "state");
    rule("a snapshot records the configuration at its last index, and later changes stay in effect")
        .did(
            "entry 6 sets the members to 0 1, and entry 7 adds node 4",
            "a snapshot of the first six")
        .expect("0 1, now 0 1 4")
        .got(log.snapshot().members().text() + ", now " + log.members().text());
  }

  @Test
  void installed_overALogThatHasItsEnd_keepsTheRest() {
    log.install(new Snapshot(new Position(2, 3), THREE, "state"));
    rule("entries after a snapshot stay if the log has the snapshot's last entry")
        .did("terms 1 1 2 2 2", "a snapshot arrives that ends at entry 3 of term 2")
        .expect("first 4, last 5")
        .got(places());
  }

  @Test
  void installed_overAnotherLog_replacesIt() {
    log.install(new Snapshot(new Position(3, 3), THREE, "state"));
    rule("a log that conflicts with the snapshot's last entry is discarded entirely")
        .did("terms 1 1 2 2 2", "a snapshot arrives that ends at entry 3 of term 3")
        .expect("first 4, last 3")
        .got(places());
  }

  @Test
  void follower_thatIsTooFarBehind_getsTheSnapshot() {
    OneNode one = new OneNode(3, OneNode.PLAIN).elected();
    one.step(new RaftEvent.Propose("a")).gets(1, new AppendReply(1, true, 2));
    one.step(new RaftEvent.Compact("state a"));
    one.sent();
    one.gets(2, new HeartbeatReply(1, 1));
    var snapshot = new Snapshot(new Position(1, 2), THREE, "state a");
    rule("a leader sends InstallSnapshot when the entry at nextIndex has been compacted")
        .did("entries 1 and 2 are in a snapshot", "node 2 lacks entry 1")
        .expect(List.of("to 2: " + new Install(1, snapshot)))
        .got(one.sent());
  }

  @Test
  void oldSnapshot_changesNothing() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    one.gets(1, new Install(1, new Snapshot(new Position(1, 5), THREE, "five")));
    var next = new Entry(1, Kind.COMMAND, "six");
    one.gets(1, new Append(1, new Position(1, 5), List.of(next), 6));
    one.gets(1, new Install(1, new Snapshot(new Position(1, 2), THREE, "two")));
    rule("a stale snapshot must not roll back the state machine")
        .did("a snapshot of five entries, and the sixth", "then a snapshot of two entries")
        .expect(List.of("[five]", "six"))
        .got(one.applied());
    OneNode other = new OneNode(3, OneNode.PLAIN);
    other.gets(1, new Append(1, Position.START, List.of(next, next, next), 3));
    other.gets(1, new Install(1, new Snapshot(new Position(1, 2), THREE, "two")));
    rule("a snapshot that ends below commitIndex is stale, even if the node has no snapshot")
        .did("three entries arrive, leaderCommit 3", "then a snapshot of two entries")
        .expect(List.of("six", "six", "six"))
        .got(other.applied());
  }

  @Test
  void installed_overAnotherLog_bringsItsMembers() {
    log.append(new Entry(2, Kind.MEMBERS, "0 1"));
    log.install(new Snapshot(new Position(3, 9), Members.of("0 1 4"), "state"));
    rule("a snapshot that replaces the log also replaces its configuration")
        .did(
            "entry 6 sets the members to 0 1",
            "a snapshot through index 9 arrives, with members 0 1 4")
        .expect("0 1 4")
        .got(log.members().text());
  }

  @Test
  void snapshot_isOnTheDisk() {
    var storage = new MemoryStorage();
    var entry = new Entry(1, Kind.COMMAND, "a");
    new OneNode(3, OneNode.PLAIN, storage)
        .gets(1, new Append(1, Position.START, List.of(entry, entry, entry), 2))
        .step(new RaftEvent.Compact("aa"));
    rule("a new snapshot is persisted in place of the entries that it covers")
        .did("three entries arrive, leaderCommit 2", "a snapshot of the first two")
        .expect("a snapshot up to 2, entries after it: 1")
        .got(
            String.format(
                Locale.ROOT,
                "a snapshot up to %d, entries after it: %d",
                storage.saved.snapshot().end().index(),
                storage.saved.entries().size()));
  }

  @Test
  void newSnapshot_isTaken_howeverLongTheLogIs() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    var wrong = new Entry(1, Kind.COMMAND, "wrong");
    one.gets(1, new Append(1, Position.START, List.of(wrong, wrong, wrong, wrong, wrong), 0));
    rule("a snapshot that ends after commitIndex is installed, even if the log is longer")
        .did("five entries of term 1, none committed", "a snapshot to entry 3 of term 2 arrives")
        .expect("last term/index 2/3, applied [[three]]")
        .got(state(one.gets(2, new Install(2, new Snapshot(new Position(2, 3), THREE, "three")))));
  }

  private static String state(OneNode one) {
    return String.format(
        Locale.ROOT, "last term/index %s, applied %s", one.node.log().end(), one.applied());
  }

  @Test
  void secondSnapshot_atALargeIndex() {
    long end = OneNode.LARGE;
    log.install(new Snapshot(new Position(3, end), Members.of("0 1 4"), "first"));
    log.append(new Entry(3, Kind.COMMAND, "a"));
    log.append(new Entry(4, Kind.MEMBERS, "0 1"));
    log.append(new Entry(5, Kind.COMMAND, "b"));
    log.append(new Entry(5, Kind.MEMBERS, "0 1 5"));
    log.compact(end + 1, "second");
    rule("without a change in the compacted entries, the previous snapshot's members carry over")
        .did("a snapshot through N = 2^31 + 5, members 0 1 4", "four entries", "compact(N + 1)")
        .expect(new Snapshot(new Position(3, end + 1), Members.of("0 1 4"), "second"))
        .got(log.snapshot());
    log.compact(end + 3, "third");
    rule("a snapshot records the latest configuration at or before its last index")
        .did("entry N + 2 sets the members to 0 1, entry N + 4 to 0 1 5", "compact(N + 3)")
        .expect(new Snapshot(new Position(5, end + 3), Members.of("0 1"), "third"))
        .got(log.snapshot());
    rule("compaction discards the covered entries, and later entries keep their indexes")
        .did("the log ends at N + 4", "compact(N + 3)")
        .expect(String.format(Locale.ROOT, "first %d, last %d", end + 4, end + 4))
        .got(places());
  }

  @Test
  void installedSnapshot_survivesACrash() {
    var storage = new MemoryStorage();
    var snapshot = new Snapshot(new Position(1, OneNode.LARGE), THREE, "state");
    OneNode one = new OneNode(3, OneNode.PLAIN, storage).gets(1, new Install(1, snapshot));
    rule("installing a snapshot advances commitIndex to its last index")
        .did("InstallSnapshot through index 2^31 + 5 on an empty log")
        .expect(OneNode.LARGE)
        .got(one.node.commit());
    rule("a snapshot that replaces the whole log is persisted too")
        .did("InstallSnapshot on an empty log", "crash, restart")
        .expect(List.of("[state]"))
        .got(new OneNode(3, OneNode.PLAIN, storage).applied());
  }

  @Test
  void conflictingSnapshot_discardsLaterConfigurations() {
    log.append(new Entry(2, Kind.MEMBERS, "0 1"));
    log.install(new Snapshot(new Position(3, 3), THREE, "state"));
    rule("when a snapshot replaces the whole log, configuration changes after it are discarded too")
        .did(
            "terms 1 1 2 2 2, then entry 6 sets the members to 0 1",
            "a snapshot arrives that ends at entry 3 of term 3, with members 0 1 2")
        .expect("0 1 2")
        .got(log.members().text());
  }

  @Test
  void installed_overANewerTerm_replacesTheLog() {
    log.install(new Snapshot(new Position(1, 3), THREE, "state"));
    rule("a log conflicts with a snapshot even if its own term at that index is the newer one")
        .did("terms 1 1 2 2 2", "a snapshot arrives that ends at entry 3 of term 1")
        .expect("first 4, last 3")
        .got(places());
  }

  @Test
  void snapshot_isStaleUpToCommitIndex() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    var entry = new Entry(1, Kind.COMMAND, "a");
    one.gets(1, new Append(1, Position.START, List.of(entry, entry, entry), 2));
    one.gets(1, new Install(1, new Snapshot(new Position(1, 2), THREE, "two")));
    rule("a snapshot that ends exactly at commitIndex is ignored")
        .did("three entries arrive, leaderCommit 2", "then a snapshot of two entries")
        .expect(List.of("a", "a"))
        .got(one.applied());
    one.gets(1, new Install(1, new Snapshot(new Position(1, 3), THREE, "three")));
    rule("a snapshot that ends after commitIndex is installed, even if the log has its last entry")
        .did("three entries, commitIndex 2", "a snapshot of three entries")
        .expect(List.of("[three]"))
        .got(one.applied());
  }

  @Test
  void compaction_discardsTheCoveredConfigurationChanges() {
    log.append(new Entry(2, Kind.MEMBERS, "0 1"));
    log.compact(6, "state");
    rule("a configuration change is discarded together with its entry")
        .did("entry 6 sets the members to 0 1", "a snapshot of the first six", "lastChange()")
        .expect(0L, "no change is left in the log")
        .got(log.lastChange());
  }

  @LargeTest
  @Test
  void whateverCrashes_allRunTheSame() {
    log.compact(3, "state");
    Simulation.of(() -> new LogScenario(LogScenario.Level.COMPACTS)).seeds(1, 200).run();
  }
}
