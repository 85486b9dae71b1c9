package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The majority check of the leader a, in term 300.
@Exercise(value = "8.4", points = 3)
@Step(2)
@SeeHint(2)
@SmallTests
class TermCheckTest {
  private static final String CONFIRMED = "confirmed";
  private static final String FAILED = "fails with IOException";

  /// Reports events such as `b 300` or `b fails`. Only the last one may decide the check.
  private static void expect(String rule, String members, String outcome, String... events) {
    var termCheck = new TermCheck(300, Set.of(members.split(" ")));
    var check = rule(rule).did("term 300, members " + members);
    for (int i = 0; i < events.length; i++) {
      String[] words = events[i].split(" ", 2);
      if (words[1].equals("fails")) {
        check.did(words[0] + " is unreachable");
        termCheck.onFailure(words[0]);
      } else {
        check.did(words[0] + " reports term " + words[1]);
        termCheck.onReply(words[0], Long.parseLong(words[1]));
      }
      check
          .expect(i == events.length - 1 ? outcome : "pending")
          .got(ScriptedMember.outcome(termCheck.result()));
    }
  }

  @Test
  void majority_confirmsAtOnce() {
    String rule = "the check succeeds as soon as more than half of the members confirm";
    expect(rule, "a b c", CONFIRMED, "a 300", "c 300");
    expect(rule, "a b c", CONFIRMED, "b 300", "c 300");
    expect(rule, "a", CONFIRMED, "a 300");
    expect(rule, "a b c d", CONFIRMED, "a 300", "b 300", "d 300");
    expect(rule, "a b c d e", CONFIRMED, "a 300", "b fails", "c fails", "d 300", "e 300");
  }

  @Test
  void lowerTerm_confirmsToo() {
    String rule = "a member in a lower term confirms, because it has elected no newer leader";
    expect(rule, "a b c", CONFIRMED, "a 300", "b 299");
  }

  @Test
  void higherTerm_failsAtOnce() {
    String rule = "a member in a higher term fails the check at once";
    expect(rule, "a b c", FAILED, "a 300", "b 301");
    expect(rule, "a b c d e", FAILED, "a 301");
  }

  @Test
  void unreachableMajority_failsAtOnce() {
    String rule = "the check fails as soon as the reachable members cannot form a majority";
    expect(rule, "a b c", FAILED, "a 300", "b fails", "c fails");
    expect(rule, "a b c", FAILED, "b fails", "c fails");
    expect(rule, "a b c d", FAILED, "a 300", "b fails", "c fails");
  }

  @Test
  void member_countsOnce() {
    String rule = "a member counts once, however often it is reported";
    expect(rule, "a b c", CONFIRMED, "a 300", "a 300", "b 300");
    expect(rule, "a b c", FAILED, "b fails", "b fails", "c fails");
  }

  @Test
  void otherServers_areIgnored() {
    String rule = "a server that is not among the members does not count";
    expect(rule, "a b c", CONFIRMED, "a 300", "x 300", "y 301", "b 300");
    expect(rule, "a b c", FAILED, "b fails", "x fails", "c fails");
  }
}
