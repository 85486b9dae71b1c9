package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.RaftMessage.AppendReply;
import dev.rediscover.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Nodes come and go, one at a time.
@Exercise(value = "7.9", points = 3)
@SmallTests
class MembershipTest {
  /// `-Dseeds=` runs more.
  private static final long SEEDS = Long.getLong("seeds", 200);

  private final OneNode one = new OneNode(3, OneNode.PLAIN).elected();

  private String members() {
    return one.node.log().members().text();
  }

  private MembershipTest change(String members) {
    one.step(new RaftEvent.Change(Members.of(members)));
    return this;
  }

  @Test
  void newLeader_waitsForItsFirstEntry() {
    rule("a leader accepts no membership change until its no-op entry is committed")
        .did("elected; its no-op entry isn't committed yet", "add node 3")
        .expect("0 1 2")
        .got(change("0 1 2 3").members());
  }

  @Test
  void change_countsFromTheMomentItIsInTheLog() {
    one.gets(1, new AppendReply(1, true, 1));
    rule("a configuration takes effect when it is appended, not when it is committed")
        .did("add node 3")
        .expect("0 1 2 3")
        .got(change("0 1 2 3").members());
    one.gets(1, new AppendReply(1, true, 2));
    rule("a majority of four is three")
        .did("node 1 has the entry, nodes 2 and 3 haven't")
        .expect(1L)
        .got(one.node.commit());
  }

  @Test
  void nextChange_waitsForTheOneBefore() {
    one.gets(1, new AppendReply(1, true, 1));
    rule("a membership change is refused while the previous one is uncommitted")
        .did("add node 3", "at once, add node 4")
        .expect("0 1 2 3")
        .got(change("0 1 2 3").change("0 1 2 3 4").members());
    one.gets(1, new AppendReply(1, true, 2)).gets(2, new AppendReply(1, true, 2));
    rule("a membership change is accepted once the previous one is committed")
        .did("three of four have the first change", "add node 4")
        .expect("0 1 2 3 4")
        .got(change("0 1 2 3 4").members());
  }

  @Test
  void change_doesNotWaitForCommands() {
    one.gets(1, new AppendReply(1, true, 1)).step(new RaftEvent.Propose("a"));
    rule("uncommitted commands do not block a membership change")
        .did("a command is in the log, and not committed yet", "add node 3")
        .expect("0 1 2 3")
        .got(change("0 1 2 3").members());
  }

  @Test
  void twoNodesAtOnce_areRefused() {
    one.gets(1, new AppendReply(1, true, 1));
    rule("a change may add or remove only one node: majorities of 3 and 5 need not overlap")
        .did("change 0 1 2 to 0 1 2 3 4")
        .expect("0 1 2")
        .got(change("0 1 2 3 4").members());
    rule("replacing a node is two changes, so it is refused")
        .did("replace node 2 by node 3")
        .expect("0 1 2")
        .got(change("0 1 3").members());
    rule("adding one node and removing two is refused, although the size changes by one")
        .did("change 0 1 2 to 0 3")
        .expect("0 1 2")
        .got(change("0 3").members());
    long last = one.node.log().last();
    rule("an unchanged configuration appends no entry")
        .did("change 0 1 2 to 0 1 2")
        .expect("0 new entries")
        .got(change("0 1 2").one.node.log().last() - last + " new entries");
  }

  @Test
  void lastMember_stays() {
    OneNode alone = new OneNode(1, OneNode.PLAIN).elected();
    alone.step(new RaftEvent.Change(Members.of("")));
    rule("the last member cannot be removed")
        .did("a group of one node", "remove that node")
        .expect("0")
        .got(alone.node.log().members().text());
  }

  @Test
  void leader_thatIsTakenOut_leadsUntilThatIsCommitted() {
    one.gets(1, new AppendReply(1, true, 1));
    change("1 2").one.gets(1, new AppendReply(1, true, 2));
    rule("a removed leader stays until the change commits, but does not count toward the quorum")
        .did("remove node 0, the leader", "node 1 has that entry")
        .expect("LEADER, committed 1")
        .got(one.node.election().role() + ", committed " + one.node.commit());
    one.gets(2, new AppendReply(1, true, 2));
    rule("a removed leader steps down once the change is committed")
        .did("node 2 has it, too")
        .expect("FOLLOWER, committed 2")
        .got(one.node.election().role() + ", committed " + one.node.commit());
  }

  @Test
  void anyMember_canBeAddedOrRemoved() {
    one.gets(1, new AppendReply(1, true, 1));
    change("0 1 2 1000");
    one.gets(1, new AppendReply(1, true, 2)).gets(2, new AppendReply(1, true, 2));
    rule("two configurations are compared as sets of IDs")
        .did("node 1000 is added and the change is committed", "remove node 1")
        .expect("0 2 1000")
        .got(change("0 2 1000").members());
    one.gets(2, new AppendReply(1, true, 3));
    rule("a change is refused if it adds one node and replaces another")
        .did("the removal is committed", "change 0 2 1000 to 0 3 4 1000")
        .expect("0 2 1000")
        .got(change("0 3 4 1000").members());
  }

  @Test
  void members_areRemovedOneAtATime() {
    one.gets(1, new AppendReply(1, true, 1));
    rule("a change may remove only one node: majorities of 3 and 1 need not overlap")
        .did("change 0 1 2 to 0")
        .expect("0 1 2")
        .got(change("0").members());
    change("0 1").one.gets(1, new AppendReply(1, true, 2));
    rule("a cluster may shrink to a single member")
        .did("node 2 is removed and the change is committed", "remove node 1")
        .expect("0")
        .got(change("0").members());
  }

  @Test
  void reelectedLeader_waitsForItsNewNoOp() {
    one.gets(1, new AppendReply(1, true, 1)).gets(1, new AppendReply(2, false, 1)).elected();
    rule("a leader accepts no membership change until an entry of its current term is committed")
        .did(
            "the leader of term 1 commits entry 1 and is deposed",
            "it is elected in term 3; its new no-op entry isn't committed yet",
            "add node 3")
        .expect("0 1 2")
        .got(change("0 1 2 3").members());
  }

  @LargeTest
  @Test
  @Timeout(600)
  void whoeverComesAndGoes_nothingIsLost() {
    one.gets(1, new AppendReply(1, true, 1));
    change("0 1 2 3");
    Simulation.of(() -> new RaftScenario(RaftScenario.Level.CHANGES))
        .seeds(1, SEEDS)
        .threads(SEEDS > 1_000 ? 2 : 1)
        .run();
  }
}
