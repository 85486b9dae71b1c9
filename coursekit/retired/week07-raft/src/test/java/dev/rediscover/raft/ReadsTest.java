package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.raft.RaftMessage.AppendReply;
import dev.rediscover.raft.RaftMessage.HeartbeatReply;
import dev.rediscover.simulator.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Answers that are never old.
@Exercise(value = "7.8", points = 3)
@SmallTests
class ReadsTest {
  private static OneNode leader(boolean hasLease) {
    return new OneNode(
            3, new RaftSettings(OneNode.PATIENCE, OneNode.HEARTBEAT, 10, false, true, hasLease, 20))
        .elected();
  }

  private static RaftEvent read(long id) {
    return new RaftEvent.Read(id);
  }

  private static long round(OneNode one) {
    return one.node.election().rounds().last();
  }

  @Test
  void read_waitsUntilAMajorityHasConfirmedTheLeader() {
    OneNode one = leader(false).gets(1, new AppendReply(1, true, 1));
    long before = round(one);
    one.step(read(7));
    rule("a ReadIndex read starts one new heartbeat round")
        .did("a read arrives", "how many rounds did it start?")
        .expect(1L)
        .got(round(one) - before);
    one.gets(1, new HeartbeatReply(1, before));
    rule("a heartbeat sent before the read arrived does not confirm leadership for it")
        .did("node 1 acknowledges a heartbeat that was sent before the read arrived")
        .expect(List.of())
        .got(one.readable());
    one.gets(1, new HeartbeatReply(1, round(one)));
    rule("a read is served once a majority acknowledges a heartbeat sent after it arrived")
        .did("node 1 acknowledges a heartbeat that was sent after it")
        .expect(List.of(7L))
        .got(one.readable());
    one.step(new RaftEvent.Propose("a")).step(read(8)).gets(1, new HeartbeatReply(1, round(one)));
    rule("a read waits for commitIndex at its arrival, not for uncommitted entries")
        .did("a command is in the log, and not committed yet", "a read; a majority confirms")
        .expect(List.of(7L, 8L))
        .got(one.readable());
  }

  @Test
  void read_waitsForTheLeadersFirstEntry() {
    OneNode one = leader(false).step(read(7));
    one.gets(1, new HeartbeatReply(1, round(one)));
    rule("a new leader serves no read until its no-op entry is committed")
        .did("elected; its no-op entry isn't committed yet", "a read; a majority confirms")
        .expect(List.of())
        .got(one.readable());
    one.gets(1, new AppendReply(1, true, 1));
    rule("a waiting read is served once the no-op entry is applied")
        .did("node 1 acknowledges the no-op entry")
        .expect(List.of(7L))
        .got(one.readable());
    rule("a lease read also waits for the leader's no-op entry")
        .did("elected, with a lease; its no-op entry isn't committed yet", "a read")
        .expect(List.of())
        .got(leader(true).step(read(8)).readable());
  }

  @Test
  void lease_answersAtOnce_whileNobodyElseCanLead() {
    OneNode one = leader(true).gets(1, new AppendReply(1, true, 1));
    one.step(read(7));
    rule("a leader with a valid lease serves a read without a heartbeat round")
        .did("the node has just been elected, and its no-op entry is committed")
        .expect(List.of(7L))
        .got(one.readable());
    one.after(79).step(read(8)).after(1).step(read(9));
    rule("a lease lasts for the minimum election timeout less the drift, end excluded")
        .did("election timeout 100 ms, drift 20 %", "reads after 79 ms and after 80 ms")
        .expect(List.of(7L, 8L))
        .got(one.readable());
    OneNode hasty =
        new OneNode(3, new RaftSettings(50, OneNode.HEARTBEAT, 10, false, true, true, 20))
            .elected()
            .gets(1, new AppendReply(1, true, 1));
    rule("drift is a percentage of the election timeout: 20 % of 50 ms is 10 ms")
        .did("election timeout 50 ms, drift 20 %", "reads after 39 ms and after 40 ms")
        .expect(List.of(7L))
        .got(hasty.after(39).step(read(7)).after(1).step(read(8)).readable());
  }

  @Test
  void lease_endsWithTheWishToHandOver() {
    OneNode one = leader(true).gets(1, new AppendReply(1, true, 1));
    one.step(new RaftEvent.HandOver(1)).step(read(7));
    rule("a leader that has started a leadership transfer must not use its lease")
        .did("the leader sends TimeoutNow to node 1", "a read arrives")
        .expect(List.of())
        .got(one.readable());
  }

  @Test
  void lease_isRenewedFromWhenTheHeartbeatWasSent() {
    OneNode one = leader(true).gets(1, new AppendReply(1, true, 1)).after(20);
    long sent = round(one);
    one.after(30).gets(1, new HeartbeatReply(1, sent));
    one.after(49).step(read(7)).after(1).step(read(8));
    rule("a lease counts from when the newest acknowledged heartbeat round was sent")
        .did(
            "election timeout 100 ms, drift 20 %",
            "a round is sent 20 ms after the election and acknowledged at 50 ms",
            "read 7 at 99 ms, read 8 at 100 ms")
        .expect(List.of(7L))
        .got(one.readable());
    one.gets(1, new HeartbeatReply(1, round(one)));
    rule("after the lease has expired, a read falls back to ReadIndex")
        .did("node 1 acknowledges the newest heartbeat")
        .expect(List.of(7L, 8L))
        .got(one.readable());
  }

  @Test
  void lease_startsNoHeartbeatRound() {
    OneNode one = leader(true).gets(1, new AppendReply(1, true, 1));
    long before = round(one);
    one.step(read(7));
    rule("a read under a valid lease needs no heartbeat round")
        .did("the node has just been elected", "a read arrives", "how many rounds did it start?")
        .expect(0L)
        .got(round(one) - before);
  }

  @Test
  void lease_usesTheConfiguredDrift() {
    OneNode one =
        new OneNode(3, new RaftSettings(100, OneNode.HEARTBEAT, 10, false, true, true, 35))
            .elected()
            .gets(1, new AppendReply(1, true, 1));
    rule("a lease is shortened by settings.drift() percent")
        .did("election timeout 100 ms, drift 35 %", "read 7 after 64 ms, read 8 after 65 ms")
        .expect(List.of(7L))
        .got(one.after(64).step(read(7)).after(1).step(read(8)).readable());
  }

  @LargeTest
  @Test
  void whateverGoesWrong_noAnswerIsOld() {
    leader(false).step(read(7));
    Simulation.of(() -> new RaftScenario(RaftScenario.Level.READS)).seeds(1, 200).run();
  }
}
