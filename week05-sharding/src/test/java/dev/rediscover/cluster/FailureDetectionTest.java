package dev.rediscover.cluster;

import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Failure reports, the FAIL broadcast and the ping timeout.
@Exercise(value = "6.7", points = 10)
@Step(1)
@SeeHint(2)
class FailureDetectionTest {
  private final FailoverFixture a = new FailoverFixture('a');

  @Test
  void failMessage_isAcceptedWithoutEvidence() {
    a.clock(700);
    a.fail('b');
    a.check("a FAIL message marks even a reachable node FAIL").expect("FAIL").got(a.health('b'));
    a.check("failedAt is the time at which the node was marked FAIL")
        .expect(700L)
        .got(a.node('b').failedAt - START);
    a.check("a FAIL message is not forwarded").expect(List.of()).got(a.messagesExceptPongs());

    a.suspected('r');
    a.fail('r');
    a.check("FAIL replaces PFAIL, for a replica too")
        .expect(List.of(false, true))
        .got(List.of(a.node('r').isPfail(), a.node('r').isFail()));
  }

  @Test
  void repeatedFailMessage_keepsTheFirstTime() {
    a.fail('b');
    a.clock(900);
    a.fail('b');
    a.check("a node that is already marked FAIL keeps its failedAt")
        .expect(0L)
        .got(a.node('b').failedAt - START);
  }

  @Test
  void node_neverMarksItselfFail() {
    a.fail('a');
    a.check("a node ignores a FAIL message about itself").expect("healthy").got(a.health('a'));
  }

  @Test
  void majorityOfReports_isBroadcastOnce() {
    a.suspected('b');
    a.gossip('c', 'b', true);
    a.gossip('c', 'b', true);
    a.check("two of five primaries are not a majority").expect("PFAIL").got(a.health('b'));
    a.check("FAIL is not sent without a majority").expect(List.of()).got(a.messagesExceptPongs());

    a.clock(300);
    a.gossip('d', 'b', true);
    a.check("the report that completes a majority leads to FAIL").expect("FAIL").got(a.health('b'));
    a.check("the node that sees the majority broadcasts FAIL")
        .expect(List.of("FAIL b to all"))
        .got(a.messagesExceptPongs());
    a.check("failedAt is set when this node declares the failure, too")
        .expect(300L)
        .got(a.node('b').failedAt - START);

    a.gossip('e', 'b', true);
    a.check("a failure is broadcast only once").expect(List.of()).got(a.messagesExceptPongs());
  }

  @Test
  void reports_areKeptBeforeThisNodeSuspects() {
    "cde".chars().forEach(sender -> a.gossip((char) sender, 'b', true));
    a.check("gossip alone marks a node neither PFAIL nor FAIL")
        .expect("healthy")
        .got(a.health('b'));
    a.check("a report is recorded even while this node can reach its subject")
        .expect(3)
        .got(reportsAboutB());
  }

  @Test
  void onlyPrimaries_report() {
    a.replica('s', 'c', 0);
    a.gossip('s', 'b', true);
    a.check("a replica's gossip is not a failure report").expect(0).got(reportsAboutB());

    a.gossip('c', 'b', true);
    a.check("a primary's gossip is a failure report").expect(1).got(reportsAboutB());
  }

  @Test
  void report_isRenewedAndWithdrawnByItsSender() {
    a.gossip('c', 'b', true);
    a.gossip('d', 'b', true);
    a.clock(1500);
    a.gossip('c', 'b', true);
    a.gossip('e', 'b', true);
    a.clock(2001);
    a.check("a repeated report counts from its new time").expect(2).got(reportsAboutB());

    a.suspected('b');
    a.gossip('c', 'b', false);
    a.check("healthy gossip withdraws only its sender's report").expect(1).got(reportsAboutB());
    a.check("gossip does not clear PFAIL").expect("PFAIL").got(a.health('b'));
  }

  @Test
  void replica_declaresAFailureToo() {
    var r = new FailoverFixture('r');
    r.suspected('b');
    "cde".chars().forEach(sender -> r.gossip((char) sender, 'b', true));
    r.check("a replica also collects reports and broadcasts FAIL")
        .expect(List.of("FAIL b to all"))
        .got(r.messagesExceptPongs());
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void unansweredPing_leadsToPfailAfterTheNodeTimeout() {
    for (int timeout : new int[] {1000, 15_000}) {
      var node = new FailoverFixture('a');
      node.nodeTimeout(timeout);
      node.ping('b');
      node.clock(timeout);
      node.checkPingTimeout('b');
      node.check("a silence of exactly the node timeout is tolerated")
          .expect("healthy")
          .got(node.health('b'));
      node.check("nothing is sent before the timeout").expect(List.of()).got(node.messages());

      node.clock(timeout + 1);
      node.checkPingTimeout('b');
      node.check("a longer silence means PFAIL").expect("PFAIL").got(node.health('b'));
      node.check("one node's suspicion is not announced as FAIL")
          .expect(List.of())
          .got(node.messagesExceptPongs());

      node.checkPingTimeout('b');
      node.check("a PFAIL is not announced again on every tick")
          .expect(List.of())
          .got(node.messages());
    }
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void silence_countsOnlyWhileAPingIsOutstanding() {
    a.run("b sends a message", () -> a.node('b').heardAt = START);
    a.clock(5000);
    a.checkPingTimeout('b');
    a.check("a node that owes no reply is not suspected").expect("healthy").got(a.health('b'));

    a.ping('b');
    a.clock(5500);
    a.checkPingTimeout('b');
    a.check("the silence before the PING does not count").expect("healthy").got(a.health('b'));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void otherMessage_postponesPfailByAtMostOneTimeout() {
    a.ping('r');
    a.run("r sends another message at 800 ms", () -> a.node('r').heardAt = START + 800);
    a.clock(1000);
    a.checkPingTimeout('r');
    a.check("a PING has a whole node timeout for its reply").expect("healthy").got(a.health('r'));

    // The specification counts from the PING and Redis from the last message. Both are correct.
    a.clock(1801);
    a.checkPingTimeout('r');
    a.check("another message postpones PFAIL by at most one node timeout")
        .expect("PFAIL")
        .got(a.health('r'));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void ownTimeout_canCompleteTheMajority() {
    a.ping('b');
    a.gossip('c', 'b', true);
    a.gossip('d', 'b', true);
    a.clock(1001);
    a.checkPingTimeout('b');
    if (a.messagesExceptPongs().isEmpty()) {
      // Redis counts only when a report arrives.
      a.gossip('d', 'b', true);
    }
    a.check("a majority that includes this node leads to FAIL, at the latest with the next report")
        .expect(List.of("FAIL b to all"))
        .got(a.messagesExceptPongs());

    a.checkPingTimeout('b');
    a.check("a node that is marked FAIL is not suspected again")
        .expect(List.of(false, List.of()))
        .got(List.of(a.node('b').isPfail(), a.messagesExceptPongs()));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void pong_endsTheWaitAndClearsPfail() {
    a.ping('b');
    a.gossip('c', 'b', true);
    a.suspected('b');
    a.run("b has recovered from a FAIL at 0 ms", () -> a.node('b').failedAt = START);
    a.clock(1200);
    a.pong('b');
    a.check("a PONG clears PFAIL at once").expect("healthy").got(a.health('b'));
    a.check("a PONG leaves the reports of other nodes alone").expect(1).got(reportsAboutB());
    checkReplyRecorded(a, 'b', 1200);

    a.ping('c');
    a.pong('c');
    checkReplyRecorded(a, 'c', 1200);
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void failedPrimary_staysFailedForTwoNodeTimeouts() {
    for (int timeout : new int[] {100, 15_000}) {
      var node = new FailoverFixture('a');
      node.nodeTimeout(timeout);
      node.ping('b');
      node.failed('b', 0);
      node.clock(2L * timeout - 1);
      node.pong('b');
      node.check("a primary with slots stays FAIL for at least two node timeouts")
          .expect("FAIL")
          .got(node.health('b'));
      checkReplyRecorded(node, 'b', 2L * timeout - 1);

      node.clock(10L * timeout + 1);
      node.pong('b');
      node.check("after ten node timeouts at most, a PONG clears FAIL")
          .expect("healthy")
          .got(node.health('b'));
    }
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void failedNodeWithoutSlots_recoversAtOnce() {
    a.owns('c', 10, 19);
    for (char name : new char[] {'r', 'b'}) {
      a.failed(name, 0);
      a.pong(name);
      a.check("a PONG clears the FAIL of a replica, or of a primary without slots, at once")
          .expect("healthy")
          .got(a.health(name));
    }
  }

  private static void checkReplyRecorded(FailoverFixture node, char name, long millis) {
    node.check("every PONG resets pingSentAt to 0").expect(0L).got(node.node(name).pingSentAt);
    node.check("every PONG sets pongAt").expect(millis).got(node.node(name).pongAt - START);
  }

  private int reportsAboutB() {
    return a.protocol.detector.reports(a.node('b'));
  }
}
