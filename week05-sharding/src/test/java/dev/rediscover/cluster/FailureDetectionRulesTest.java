package dev.rediscover.cluster;

import static dev.rediscover.cluster.FailoverCases.forEachView;
import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.cluster.FailoverCases.Role;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The rules of failure detection, for each role of both nodes and each health state.
@Exercise("6.7")
@Step(1)
@SeeHint(2)
class FailureDetectionRulesTest {
  @Test
  void failMessage_isHandledAlikeInEveryRole() {
    forEachView(view -> {
      FailoverFixture node = view.node();
      view.holdReportFromC();
      node.clock(700);
      node.fail(view.subject());
      view.checkHealth("FAIL", "any node accepts a FAIL about any other node");
      node.check("failedAt is the time at which the node became FAIL")
          .expect(view.health().equals("FAIL") ? 0L : 700L)
          .got(view.other().failedAt - START);
      node.check("a FAIL is not forwarded").expect(List.of()).got(node.messagesExceptPongs());
      node.check("a FAIL message leaves the reports alone").expect(1).got(view.reports());
    });
    for (Role role : Role.values()) {
      FailoverFixture node = role.fixture();
      char myself = node.map.myself.id.charAt(0);
      node.fail(myself);
      node.check("a node ignores a FAIL about itself").expect("healthy").got(node.health(myself));
    }
  }

  @Test
  void majority_turnsOnlyPfailIntoFail() {
    forEachView(view -> {
      List<String> sent = reportByMajority(view);
      boolean isSuspected = view.health().equals("PFAIL");
      view.checkHealth(
          isSuspected ? "FAIL" : view.health(), "a majority turns PFAIL, and only that, into FAIL");
      view.node()
          .check("FAIL is broadcast once, when this node goes from PFAIL to FAIL")
          .expect(isSuspected ? List.of("FAIL " + view.subject() + " to all") : List.of())
          .got(sent);
      if (!view.health().equals("FAIL")) {
        view.node().check("reports stay after they are counted").expect(3).got(view.reports());
      }
    });
  }

  @Test
  void secondFailure_isDeclaredLikeTheFirst() {
    var a = new FailoverFixture('a');
    var view = new FailoverCases.View(a, 'b', "PFAIL");
    for (long time : new long[] {0, 20_000}) {
      a.clock(time);
      a.suspected('b');
      List<String> sent = reportByMajority(view);
      a.check("each failure of a node is broadcast").expect(List.of("FAIL b to all")).got(sent);
      a.check("each failure sets failedAt").expect(time).got(a.node('b').failedAt - START);
      a.recovered('b');
    }
  }

  @Test
  void report_isWithdrawnInEveryState() {
    forEachView(view -> {
      FailoverFixture node = view.node();
      view.holdReportFromC();
      node.replica('u', 'c', 0);
      node.gossip('u', view.subject(), true);
      node.check("a replica's gossip is not a failure report").expect(1).got(view.reports());
      node.gossip('u', view.subject(), false);
      node.gossip('d', view.subject(), false);
      node.check("only its sender withdraws a report").expect(1).got(view.reports());
      node.ping(view.subject());
      node.gossip('c', view.subject(), false);
      node.check("only a PONG resets pingSentAt").expect(START).got(view.other().pingSentAt);
      node.check("healthy gossip withdraws its sender's report").expect(0).got(view.reports());
      view.checkHealth(view.health(), "healthy gossip clears neither PFAIL nor FAIL");
    });
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void pingTimeout_appliesInEveryRole() {
    for (int timeout : new int[] {100, 15_000}) {
      forEachView(view -> {
        FailoverFixture node = view.node();
        node.nodeTimeout(timeout);
        node.run("the last PONG came at -50 ms", () -> view.other().pongAt = START - 50);
        node.ping(view.subject());
        node.clock(timeout);
        node.checkPingTimeout(view.subject());
        view.checkHealth(view.health(), "nothing changes until a PING has timed out");

        String expected = view.health().equals("FAIL") ? "FAIL" : "PFAIL";
        for (long time : new long[] {timeout + 1, 11L * timeout}) {
          node.clock(time);
          node.checkPingTimeout(view.subject());
          view.checkHealth(expected, "any node marks a silent node PFAIL, unless it is FAIL");
          node.check("a timeout alone sends no FAIL")
              .expect(List.of())
              .got(node.messagesExceptPongs());
          node.check("only a PONG resets pingSentAt").expect(START).got(view.other().pingSentAt);
        }
      });
    }
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void pong_clearsTheSameFlagsInEveryRole() {
    forEachView(view -> {
      FailoverFixture node = view.node();
      boolean staysFailed = view.health().equals("FAIL") && view.other().votes();
      view.holdReportFromC();
      for (long time : new long[] {500, 1999}) {
        node.ping(view.subject());
        node.clock(time);
        node.pong(view.subject());
        view.checkHealth(
            staysFailed ? "FAIL" : "healthy",
            "a PONG clears every flag except the recent FAIL of a primary with slots");
        node.check("every PONG resets pingSentAt and sets pongAt")
            .expect(List.of(0L, time))
            .got(List.of(view.other().pingSentAt, view.other().pongAt - START));
        node.check("a PONG leaves the reports alone").expect(1).got(view.reports());
      }
      node.run(
          "a PING and its PONG follow every 500 ms, until 10,500 ms",
          () -> {
            for (long time = 2000; time <= 10_500; time += 500) {
              view.other().pingSentAt = START + time - 1;
              node.at(START + time);
              node.protocol.onPong(view.other());
            }
          });
      view.checkHealth("healthy", "FAIL is cleared at most ten node timeouts after failedAt");
    });
  }

  /// Returns the messages that this node sends while c, d and e report the subject.
  private static List<String> reportByMajority(FailoverCases.View view) {
    var sent = new ArrayList<String>();
    for (char sender : new char[] {'c', 'd', 'e'}) {
      view.node().gossip(sender, view.subject(), true);
      sent.addAll(view.node().messagesExceptPongs());
    }
    return sent;
  }
}
