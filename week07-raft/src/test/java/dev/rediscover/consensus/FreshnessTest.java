package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How old an answer may be, and who gives it.
@Exercise(value = "8.7", points = 3)
@SmallTests
@SeeHint(1)
class FreshnessTest {
  private final CopyAge age = new CopyAge();

  @Test
  void copy_isAsNewAsTheMessageWhoseEntriesItHas() {
    rule("staleness is UNKNOWN until the replica has caught up with a ReadIndex reply")
        .did("no reply yet")
        .expect(CopyAge.UNKNOWN)
        .got(age.millis(1_000));
    age.heard(1_000, 40);
    age.applied(39);
    rule("a reply counts only once its commitIndex has been applied")
        .did("the request sent at 1000 returns commitIndex 40", "39 of them are applied")
        .expect(CopyAge.UNKNOWN)
        .got(age.millis(1_010));
    age.applied(40);
    rule("staleness is measured from the request whose reply the replica has caught up with")
        .did("the 40th is applied", "staleness at 1050?")
        .expect(50L)
        .got(age.millis(1_050));
  }

  @Test
  @SeeHint(2)
  void busyLeader_doesNotMakeTheCopyLookOld() {
    age.heard(1_000, 40);
    age.applied(38);
    age.heard(1_100, 60);
    age.applied(45);
    rule("a newer reply must not replace the pending one")
        .did(
            "the request sent at 1000 returns commitIndex 40; 38 are applied",
            "the request sent at 1100 returns 60; 45 are applied",
            "staleness at 1120?")
        .expect(120L)
        .got(age.millis(1_120));
    age.heard(1_200, 61);
    age.applied(61);
    rule("once the pending reply is resolved, the next one is recorded")
        .did("the request sent at 1200 returns 61; all are applied")
        .expect(20L)
        .got(age.millis(1_220));
  }

  @Test
  void silence_makesTheCopyOlder() {
    age.heard(1_000, 40);
    age.applied(40);
    age.applied(41);
    rule("without replies, staleness grows with the clock")
        .did("at 1000, 40 entries are committed and applied", "no reply until 9000")
        .expect(8_000L)
        .got(age.millis(9_000));
  }

  @Test
  @SeeHint(3)
  void leader_asksBeforeItAnswers() {
    rule("a leader always confirms its leadership, even for a client that accepts stale reads")
        .did("the node is the leader; the client's bound is 1000 ms")
        .expect(ReadWay.CONFIRM)
        .got(ReadWay.of(true, 1_000, 0));
  }

  @Test
  @SeeHint(3)
  void follower_answersWithinTheBound() {
    rule("a follower serves a stale read if its staleness is at most the bound")
        .did("bound 1000 ms, staleness 1000 ms")
        .expect(ReadWay.ANSWER)
        .got(ReadWay.of(false, 1_000, 1_000));
    rule("a follower redirects if its staleness exceeds the bound")
        .did("bound 1000 ms, staleness 1001 ms")
        .expect(ReadWay.REDIRECT)
        .got(ReadWay.of(false, 1_000, 1_001));
    rule("a follower redirects a linearizable read")
        .did("bound -1, staleness 0 ms")
        .expect(ReadWay.REDIRECT)
        .got(ReadWay.of(false, -1, 0));
  }

  @Test
  @SeeHint(2)
  void clockAndIndex_mayBeAnyLong() {
    long index = (1L << 31) + 5;
    for (long start : new long[] {0, -5_000_000_000L, 5_000_000_000L}) {
      var replica = new CopyAge();
      replica.heard(start, index);
      replica.applied(5);
      rule("a reply counts only once its commitIndex, a long, has been applied")
          .did("a reply with commitIndex 2^31 + 5", "index 5 is applied")
          .expect(CopyAge.UNKNOWN)
          .got(replica.millis(start + 10));
      replica.applied(index);
      rule("a monotonic clock may read zero or less, and staleness is a long")
          .did("the request was sent at " + start + " and its reply is applied", "2^32 ms later")
          .expect(1L << 32)
          .got(replica.millis(start + (1L << 32)));
    }
  }

  @Test
  @SeeHint(3)
  void extremeBounds_followTheSameRules() {
    rule("a follower whose staleness is UNKNOWN redirects")
        .did("bound 1000 ms, staleness UNKNOWN")
        .expect(ReadWay.REDIRECT)
        .got(ReadWay.of(false, 1_000, CopyAge.UNKNOWN));
    rule("only a negative bound asks for a linearizable read")
        .did("a follower, bound 0 ms, staleness 0 ms")
        .expect(ReadWay.ANSWER)
        .got(ReadWay.of(false, 0, 0));
    rule("a leader serves a linearizable read by confirming its leadership")
        .did("the node is the leader, bound -1")
        .expect(ReadWay.CONFIRM)
        .got(ReadWay.of(true, -1, 0));
  }

  @Test
  @SeeHint(2)
  void idleLeader_keepsTheReplicaFresh() {
    for (long at = 1_000; at <= 3_000; at += 1_000) {
      age.heard(at, 40);
      age.applied(40);
    }
    rule("a reply refreshes the replica even if its commitIndex has not changed")
        .did("requests at 1000, 2000 and 3000 all return commitIndex 40", "staleness at 3050?")
        .expect(50L)
        .got(age.millis(3_050));
  }

  @Test
  @SeeHint(2)
  void pendingReply_keepsThePreviousFreshness_atAnyClockValue() {
    for (long t : new long[] {1_000, -100, -5_000}) {
      var replica = new CopyAge();
      var check =
          rule(
              "staleness counts from the last resolved request, and replies that arrive while one is pending are ignored");
      // Columns: request time after t, commitIndex, applied index, staleness.
      for (long[] row :
          new long[][] {
            {0, 0, 0, 10},
            {100, 60, 45, 110},
            {200, 60, 45, 210},
            {300, 61, 60, 210},
            {400, 59, 60, 10}
          }) {
        long sent = t + row[0];
        replica.heard(sent, row[1]);
        replica.applied(row[2]);
        check
            .did("heard(" + sent + ", " + row[1] + ")", "applied(" + row[2] + ")")
            .expect(row[3], "the staleness at " + (sent + 10))
            .got(replica.millis(sent + 10));
      }
    }
  }

  @Test
  @SeeHint(3)
  void leader_confirms_whateverItsStaleness() {
    for (long staleness : new long[] {1_001, CopyAge.UNKNOWN}) {
      rule("a leader always confirms its leadership")
          .did("the node is the leader, bound 1000 ms, staleness " + staleness)
          .expect(ReadWay.CONFIRM)
          .got(ReadWay.of(true, 1_000, staleness));
    }
  }

  @Test
  @SeeHint(2)
  void secondReply_countsExactlyIfNoneIsPending() {
    for (boolean isPending : new boolean[] {false, true}) {
      for (long committed : new long[] {-1, 0, 39, 40, 41}) {
        var replica = new CopyAge();
        long applied = isPending ? 39 : 40;
        replica.heard(1_000, 40);
        replica.applied(applied);
        replica.heard(1_001, committed);
        replica.applied(applied);
        var check =
            rule("a reply is ignored while another is pending, and otherwise counts, whatever its commitIndex")
                .did("heard(1000, 40)", "applied(" + applied + ")")
                .did("heard(1001, " + committed + ")", "applied(" + applied + ")");
        if (isPending) {
          check.expect(CopyAge.UNKNOWN).got(replica.millis(1_001));
        }
        replica.applied(41);
        check
            .did("applied(41)")
            .expect(isPending ? 1L : 0L, "the staleness at 1001")
            .got(replica.millis(1_001));
      }
    }
  }

  @Test
  @SeeHint(3)
  void everyBoundAndStaleness_isRoutedByTheSameRule() {
    for (long bound : new long[] {-500, -1, 0, 1, 1L << 32, Long.MAX_VALUE - 1}) {
      for (long staleness : new long[] {0, 1, 2, 1L << 32, CopyAge.UNKNOWN}) {
        rule("a leader confirms, and a follower answers only within the bound")
            .did("bound " + bound + ", staleness " + staleness, "ask a leader, then a follower")
            .expect(List.of(ReadWay.CONFIRM, staleness > bound ? ReadWay.REDIRECT : ReadWay.ANSWER))
            .got(List.of(ReadWay.of(true, bound, staleness), ReadWay.of(false, bound, staleness)));
      }
    }
  }

  @Test
  @SeeHint(2)
  void pendingReply_isKept_howeverFarTheReplicaLags() {
    for (long lag : new long[] {2, 60_000, 1L << 32, 1L << 60}) {
      var replica = new CopyAge();
      replica.heard(0, lag);
      replica.applied(0);
      replica.heard(lag, 2 * lag);
      replica.applied(lag - 1);
      var check =
          rule("a reply stays pending until its commitIndex is applied, however long that takes")
              .did("heard(0, " + lag + ")", "applied(0)")
              .did("heard(" + lag + ", " + 2 * lag + ")", "applied(" + (lag - 1) + ")");
      check.expect(CopyAge.UNKNOWN).got(replica.millis(lag));
      replica.applied(lag);
      check
          .did("applied(" + lag + ")")
          .expect(lag, "the staleness at " + lag)
          .got(replica.millis(lag));
    }
  }
}
