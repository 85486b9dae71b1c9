package dev.rediscover.cluster;

import static dev.rediscover.cluster.SmallCluster.START;

import dev.rediscover.cluster.FailoverCases.Role;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Which requests get a vote, for each kind of voter and request, and after earlier votes.
@Exercise("6.7")
@Step(4)
@SeeHint(8)
class VoterRulesTest {
  private record Request(char candidate, long epoch, long configEpoch, boolean isForced) {}

  @Test
  void everyRequest_needsAllThreeRules() {
    for (Role role : Role.values()) {
      for (String health : FailoverCases.HEALTH) {
        for (boolean isForced : new boolean[] {false, true}) {
          for (long configEpoch = 1; configEpoch <= 3; configEpoch++) {
            FailoverFixture voter = role.fixture();
            voter.replica('s', 'b', 0);
            FailoverCases.mark(voter, 'b', health);
            boolean mayWin = isForced || health.equals("FAIL");
            check(
                voter,
                new Request('s', 9, configEpoch, isForced),
                role == Role.PRIMARY && mayWin && configEpoch >= 2,
                "a request, forced or not, gets a vote exactly if the three rules of 6.6 allow it");
          }
        }
      }
    }
    check(
        new FailoverFixture('b'),
        new Request('r', 6, 2, true),
        true,
        "in a manual failover, the candidate's own primary votes too");
  }

  @Test
  void laterRequests_dependOnTheRecordedVote() {
    for (boolean isForced : new boolean[] {false, true}) {
      var a = new FailoverFixture('a');
      a.replica('s', 'b', 0);
      a.replica('u', 'c', 0);
      a.failed('b', 0);
      a.failed('c', 0);
      check(a, new Request('r', 6, 2, isForced), true, "the first request gets a vote");
      a.clock(500);
      check(a, new Request('r', 6, 2, isForced), false, "a primary votes once per epoch");
      check(a, new Request('u', 6, 3, isForced), false, "a primary votes once per epoch");
      check(a, new Request('s', 7, 2, isForced), false, "a sibling waits two node timeouts");
      check(a, new Request('u', 7, 3, isForced), true, "another shard's replica need not wait");
      a.clock(2001);
      check(a, new Request('s', 9, 2, isForced), true, "the wait ends after two node timeouts");
    }
  }

  private static void check(FailoverFixture voter, Request request, boolean isDue, String rule) {
    ClusterNode candidate = voter.node(request.candidate());
    ClusterNode primary = candidate.primary;
    List<Long> before = List.of(voter.map.votedEpoch, primary.votedAt);
    var header =
        new BusMessage.Header(
            candidate.id,
            request.epoch(),
            request.configEpoch(),
            0,
            primary.slots.copy(),
            primary.id,
            "",
            1,
            2,
            2,
            true,
            request.isForced() ? BusMessage.FORCED : 0);
    voter.map.currentEpoch = request.epoch();
    voter.run(
        "onFailoverAuthRequest: " + request,
        () -> voter.protocol.onFailoverAuthRequest(candidate, header));

    String vote = "FAILOVER_AUTH_ACK (epoch " + request.epoch() + ") to " + request.candidate();
    // An UPDATE would only help a stale candidate to catch up.
    voter
        .check(rule)
        .expect(isDue ? List.of(vote) : List.of())
        .got(voter.messagesExceptPongs().stream().filter(m -> !m.startsWith("UPDATE")).toList());
    voter
        .check("every vote sets votedEpoch and votedAt, and a refusal changes neither")
        .expect(isDue ? List.of(request.epoch(), START + voter.time()) : before)
        .got(List.of(voter.map.votedEpoch, primary.votedAt));
    if (isDue) {
      voter.check("every vote is saved").expect(true).got(voter.isSaved);
    }
  }
}
