package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.Entry.Kind;
import dev.rediscover.raft.RaftMessage.Append;
import dev.rediscover.simulator.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/// When an entry can't be lost any more.
@Exercise(value = "7.4", points = 4)
@SmallTests
class CommitTest {
  private final RaftLog log = new RaftLog(Members.first(5));
  private final Followers followers = new Followers();

  CommitTest() {
    for (long term : new long[] {1, 2, 2, 4}) {
      log.append(new Entry(term, Kind.COMMAND, "t" + term));
    }
    followers.begin(log.last());
  }

  private long committable(long term) {
    return followers.committable(0, Members.first(5), log, term, 0);
  }

  @Test
  void entry_isCommitted_onceAMajorityHasIt() {
    followers.answered(1, true, 4);
    rule("an entry of the current term is committed once a majority stores it")
        .did("five members, the leader and node 1 have all four entries")
        .expect(0L)
        .got(committable(4));
    followers.answered(2, true, 4);
    rule("an entry of the current term is committed once a majority stores it")
        .did("node 2 has all four entries, too")
        .expect(4L)
        .got(committable(4));
  }

  /// Figure 8 of the paper: node 0 led term 2, came back, and leads term 4.
  @Test
  void entryOfAnOlderTerm_isNotCommittedByCounting() {
    followers.answered(1, true, 3);
    followers.answered(2, true, 3);
    rule("a leader never commits an entry of an older term by counting replicas (Figure 8)")
        .did(
            "the terms of the log are 1 2 2 4, this node leads term 4",
            "three of five nodes have the first three entries")
        .expect(0L)
        .got(committable(4));
    followers.answered(1, true, 4);
    followers.answered(2, true, 4);
    rule("committing an entry of the current term commits all entries before it")
        .did("three of five nodes have all four entries")
        .expect(4L)
        .got(committable(4));
  }

  @Test
  void follower_appliesNoMoreThanItShares() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    var first = new Entry(1, Kind.COMMAND, "a");
    one.gets(1, new Append(1, Position.START, List.of(first), 0));
    rule("a follower's commitIndex never exceeds leaderCommit")
        .did("entry 1 arrives, leaderCommit 0")
        .expect(List.of())
        .got(one.applied());
    var others = List.of(new Entry(1, Kind.COMMAND, "b"), new Entry(1, Kind.COMMAND, "c"));
    one.gets(1, new Append(1, new Position(1, 1), others, 2));
    rule("a follower commits and applies entries up to leaderCommit")
        .did("entries 2 and 3 arrive, leaderCommit 2")
        .expect(List.of("a", "b"))
        .got(one.applied());
    one.gets(2, new Append(2, new Position(1, 1), List.of(), 3));
    rule("a follower commits only entries that are known to match the leader's log")
        .did("a new leader sends leaderCommit 3 with prevLogIndex 1 and no entries")
        .expect(List.of("a", "b"))
        .got(one.applied());
    one.gets(2, new Append(2, new Position(1, 3), List.of(), 9));
    rule("a lagging follower commits the matching prefix without waiting for the rest")
        .did("the leader sends leaderCommit 9 with prevLogIndex 3 and no entries")
        .expect(List.of("a", "b", "c"))
        .got(one.applied());
  }

  @Test
  void entry_ofFourMembers_needsThree() {
    followers.answered(1, true, 4);
    rule("a majority of four is three")
        .did("four members, the leader and node 1 have all four entries")
        .expect(0L)
        .got(followers.committable(0, Members.first(4), log, 4, 0));
  }

  @Test
  void commit_neverGoesBack() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    var entry = new Entry(1, Kind.COMMAND, "a");
    one.gets(1, new Append(1, Position.START, List.of(entry, entry), 2));
    one.gets(1, new Append(1, Position.START, List.of(entry), 1));
    rule("a follower's commitIndex never decreases")
        .did(
            "two entries arrive, leaderCommit 2",
            "a stale AppendEntries arrives: one entry, leaderCommit 1")
        .expect(2L)
        .got(one.node.commit());
    log.append(new Entry(4, Kind.COMMAND, "t4"));
    followers.answered(1, true, 5);
    followers.answered(2, true, 4);
    rule("a leader's commitIndex never decreases, even when the quorum grows")
        .did(
            "entry 5 is on two of three nodes, and so it's committed",
            "a fourth node joins with an empty log")
        .expect(5L)
        .got(followers.committable(0, Members.first(4), log, 4, 5));
  }

  @Test
  void removedLeader_doesNotCountItself() {
    Members members = Members.of("1 2");
    followers.answered(1, true, 4);
    rule("a leader that is no longer a member does not count toward the quorum")
        .did("leader 0 changes the members to 1 and 2", "node 1 has all four entries")
        .expect(0L)
        .got(followers.committable(0, members, log, 4, 0));
    followers.answered(2, true, 4);
    rule("the remaining members can commit without the removed leader")
        .did("node 2 has all four entries, too")
        .expect(4L)
        .got(followers.committable(0, members, log, 4, 0));
  }

  @Test
  void removedFollower_doesNotCount() {
    followers.answered(4, true, 4);
    rule("the matchIndex of a non-member does not count toward the quorum")
        .did("members 0, 1 and 2", "only the leader and node 4 have all four entries")
        .expect(0L)
        .got(followers.committable(0, Members.first(3), log, 4, 0));
  }

  @Test
  void commit_afterASnapshot_atALargeIndex() {
    long end = OneNode.LARGE;
    var entry = new Entry(4, Kind.COMMAND, "a");
    log.restore(new Snapshot(new Position(2, end), Members.first(5), ""), List.of(entry, entry));
    followers.begin(log.last());
    rule("committable never asks for the term of an entry that has been compacted")
        .did("snapshot and commitIndex at N = 2^31 + 5", "a new leader: every matchIndex is 0")
        .expect(end)
        .got(followers.committable(0, Members.first(5), log, 4, end));
    followers.answered(1, true, end + 2);
    followers.answered(3, true, end + 1);
    rule("commitIndex is the highest index that a majority stores, as a long")
        .did("matchIndex of the five members: N + 2, N + 2, 0, N + 1, 0")
        .expect(end + 1)
        .got(followers.committable(0, Members.first(5), log, 4, end));
    OneNode one = new OneNode(3, OneNode.PLAIN);
    one.gets(1, new Append(4, Position.START, List.of(entry, entry), 1L << 32));
    rule("a follower compares leaderCommit as a long")
        .did("entries 1 and 2 arrive with leaderCommit 2^32")
        .expect(2L)
        .got(one.node.commit());
  }

  @Test
  void removedLeader_doesNotRaiseTheQuorum() {
    followers.answered(1, true, 4);
    followers.answered(3, true, 4);
    rule("the quorum is a majority of the members, even if the leader is not one of them")
        .did("leader 0, members 1, 2 and 3", "nodes 1 and 3 have all four entries")
        .expect(4L)
        .got(followers.committable(0, Members.of("1 2 3"), log, 4, 0));
  }

  @Test
  void follower_keepsItsCommitIndex_whenAMessageMatchesLess() {
    OneNode one = new OneNode(3, OneNode.PLAIN);
    var entry = new Entry(1, Kind.COMMAND, "a");
    one.gets(1, new Append(1, Position.START, List.of(entry, entry, entry), 2));
    one.gets(1, new Append(1, Position.START, List.of(entry), 3));
    rule("a follower's commitIndex never decreases, even if leaderCommit is higher")
        .did(
            "three entries arrive, leaderCommit 2",
            "the leader resends only entry 1, with leaderCommit 3")
        .expect(2L)
        .got(one.node.commit());
  }

  @LargeTest
  @Test
  void whateverTheNetworkDoes_allRunTheSame() {
    committable(4);
    Simulation.of(() -> new LogScenario(LogScenario.Level.RUNS)).seeds(1, 200).run();
  }
}
