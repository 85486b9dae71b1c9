package dev.rediscover.cluster;

import static dev.rediscover.cluster.FailoverFixture.TICK;
import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.sharding.Slots;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The rules of a candidate, for several ranks, node timeouts and cluster sizes, in manual and
/// automatic failovers.
@Exercise("6.7")
@Step(3)
@SeeHint(6)
class CandidateRulesTest {
  private static final boolean[] BOTH = {false, true};
  private static final int[] TIMEOUTS = {100, 1500, 5000};
  private static final String REPLICA = "replica of b";

  /// The longest delay at rank 0.
  private static final long MAX_DELAY = 1000;

  @Test
  void candidacy_followsFromEveryCombination() {
    for (String health : FailoverCases.HEALTH) {
      for (int slots : new int[] {0, 1, 10}) {
        for (boolean isManual : BOTH) {
          for (boolean isForbidden : BOTH) {
            var r = new FailoverFixture('r');
            r.replica('s', 'b', 10);
            FailoverCases.mark(r, 'b', health);
            if (slots < 10) {
              r.owns('c', 10 + slots, 19);
            }
            r.configure(isForbidden, isForbidden);
            if (isManual) {
              r.manualFailover();
            }
            r.check("a candidate's primary has slots; unless manual, it needs FAIL and permission")
                .did("isCandidate()")
                .expect(slots > 0 && (isManual || (health.equals("FAIL") && !isForbidden)))
                .got(r.protocol.isCandidate());
          }
        }
      }
    }
  }

  @Test
  void delay_dependsOnRankButNotOnTheNodeTimeout() {
    for (int timeout : TIMEOUTS) {
      for (int rank : new int[] {0, 1, 5}) {
        FailoverFixture r = candidate(timeout, rank);
        if (rank == 0) {
          r.ownOffset(10);
          r.replica('s', 'b', 5);
        }
        r.clock(3000);
        r.scheduleElection();
        r.check("a sibling is told this node's offset")
            .expectThat("a PONG to s", List.class, to -> to.contains("s"))
            .got(r.pongReceivers());
        var delays = new HashSet<Long>();
        for (int i = 0; i < 20; i++) {
          r.protocol.scheduleElection();
          long delay = r.protocol.electionStart - START - 3000;
          long base = 1000L * rank;
          r.check("the delay is 1,000 ms for each rank, plus at most 1,000 ms")
              .expectThat(
                  "a delay from " + base + " to " + (base + MAX_DELAY) + " ms",
                  Long.class,
                  millis -> millis >= base && millis <= base + MAX_DELAY)
              .got(delay);
          delays.add(delay);
        }
        r.check("one sibling is enough to make the delay partly random")
            .did("scheduleElection() 20 times")
            .expectThat("several different delays", Integer.class, count -> count > 1)
            .got(delays.size());
      }
    }
  }

  @Test
  @Step(5)
  @SeeHint(10)
  void everyRetry_waitsForItsRankAndAsksOnce() {
    for (int timeout : TIMEOUTS) {
      for (int rank : new int[] {0, 5}) {
        FailoverFixture r = candidate(timeout, rank);
        long wait = r.protocol.electionTimeout();
        long from = 1000L * rank;
        long to = from + MAX_DELAY + TICK;
        for (int election = 1; election <= 3; election++) {
          checkRequest(r, from, to);
          long asked = r.time();
          long start = r.protocol.electionStart;
          r.run(
              "c votes, and another election raises currentEpoch",
              () -> {
                r.protocol.votesReceived.add(SmallCluster.id('c'));
                r.map.currentEpoch++;
              });
          boolean hasAskedAgain = r.tickUntilRequest(asked + wait + TICK);
          r.check("a candidate asks once in each election").expect(false).got(hasAskedAgain);
          r.check("electionStart does not move until the next election")
              .expect(start - START)
              .got(r.protocol.electionStart - START);
          from = asked - TICK + 2 * wait + 1000L * rank;
          to = from + wait + MAX_DELAY + 4 * TICK;
        }
      }
    }
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void promotion_comesWithTheMajorityOfAnyCluster() {
    for (boolean isManual : BOTH) {
      for (int primaries = 3; primaries <= 8; primaries++) {
        FailoverFixture r = candidate(1000, 1);
        String voters = "acdefgh".substring(0, primaries - 1);
        if (primaries < 5) {
          r.owns('a', 10 * primaries, 49);
        }
        for (int i = 4; i < voters.length(); i++) {
          FailoverCases.addPrimary(r, voters.charAt(i));
          r.owns(voters.charAt(i), 100 + i, 100 + i);
        }
        r.owns('b', 0, 0);
        r.owns('b', Slots.COUNT - 1, Slots.COUNT - 1);
        r.suspected('c');
        long epoch = ask(r, isManual);
        for (int votes = 1; votes <= primaries / 2 + 1; votes++) {
          r.check("no minority of the " + primaries + " primaries with slots promotes a replica")
              .expect(REPLICA)
              .got(r.role('r'));
          r.authAck(voters.charAt(votes - 1), epoch);
        }
        r.check("a majority gives the winner every slot of its primary, and no other")
            .expect("primary of 0-0,10-19,16383-16383 with configEpoch " + epoch)
            .got(r.role('r'));
        r.check("every winner announces itself to all nodes")
            .expect(r.map.size() - 1)
            .got(r.pongReceivers().size(), "the number of nodes that get a PONG");
      }
    }
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void lastVote_mustArriveWithinTheElectionTimeout() {
    for (int timeout : TIMEOUTS) {
      // A manual failover is abandoned after five seconds.
      for (boolean isManual : timeout < 2500 ? BOTH : new boolean[] {false}) {
        for (boolean isLate : BOTH) {
          FailoverFixture r = candidate(timeout, 2);
          long epoch = ask(r, isManual);
          long end = r.time() + r.protocol.electionTimeout();
          r.authAck('a', epoch);
          r.clock(end - 2 * TICK);
          r.authAck('c', epoch);
          r.clock(isLate ? end + TICK : end - TICK - 1);
          r.authAck('d', epoch);
          r.check("votes count for electionTimeout() after the request, and no longer")
              .expect(isLate ? REPLICA : "primary of 10-19 with configEpoch " + epoch)
              .got(r.role('r'));
        }
      }
    }
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void secondElection_needsItsOwnMajority() {
    FailoverFixture r = FailoverFixture.candidate();
    long first = ask(r, false);
    r.authAck('a', first);
    r.authAck('c', first);
    long second = ask(r, false);
    r.authAck('d', first);
    r.authAck('e', second);
    r.authAck('a', second);
    r.check("votes of a lost election do not count").expect(REPLICA).got(r.role('r'));
    r.authAck('c', second);
    r.check("a primary that voted in a lost election counts again in the next")
        .expect("primary of 10-19 with configEpoch " + second)
        .got(r.role('r'));
  }

  @Test
  @Step(6)
  @SeeHint(12)
  void candidacy_canEndBeforeTheLastVote() {
    for (boolean hasLostSlots : BOTH) {
      FailoverFixture r = FailoverFixture.candidate();
      long epoch = ask(r, false);
      r.authAck('a', epoch);
      if (hasLostSlots) {
        r.owns('e', 10, 19);
      } else {
        r.configure(true, true);
      }
      r.authAck('c', epoch);
      r.authAck('d', epoch);
      r.check("a node ignores votes once isCandidate() is false, for whatever reason")
          .expect(REPLICA)
          .got(r.role('r'));
    }
  }

  private static FailoverFixture candidate(int timeout, int rank) {
    FailoverFixture r = FailoverFixture.candidate();
    r.nodeTimeout(timeout);
    for (int i = 0; i < rank; i++) {
      r.replica((char) ('s' + i), 'b', 10L * (i + 1));
    }
    return r;
  }

  /// Runs the timer until r asks for votes, and returns the epoch of its request.
  private static long ask(FailoverFixture r, boolean isManual) {
    if (isManual) {
      r.recovered('b');
      r.manualFailover();
      r.run("checkElection()", r.protocol::checkElection);
    } else {
      checkRequest(r, r.time(), r.time() + 3 * r.protocol.electionTimeout() + 2 * MAX_DELAY);
    }
    return r.requestEpoch;
  }

  private static void checkRequest(FailoverFixture r, long from, long to) {
    boolean hasAsked = r.tickUntilRequest(to);
    r.check("each election waits for its rank's delay, and a retry for two election timeouts too")
        .expectThat(
            "a vote request from " + from + " to " + to + " ms",
            String.class,
            _ -> hasAsked && r.time() >= from)
        .got(hasAsked ? "a vote request at " + r.time() + " ms" : "no vote request");
  }
}
