package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.expiry.Lifetime.Outcome;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.store.Eviction;
import dev.rediscover.store.Keyspace;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Exercise("2.1")
@Step(3)
@SeeHint(6)
class LifetimeTest {
  private static final long NOW = ManualClock.START;
  private static final Slice GRAPE = Slice.of("grape");

  private final MortalKeys db = new MortalKeys();

  @Test
  void limit_noSuchKey_saysSo() {
    rule("EXPIRE on a missing key returns NO_SUCH_KEY")
        .did("EXPIRE grape 10")
        .expect(Outcome.NO_SUCH_KEY)
        .got(limit(NOW + 10_000, "NONE"));
  }

  @Test
  void limit_deadKey_isNoSuchKey() {
    db.set("grape", 100);
    db.clock.advance(101);

    rule("EXPIRE treats an expired key as missing")
        .did("SET grape … PX 100", "clock +101 ms", "EXPIRE grape 10")
        .expect(Outcome.NO_SUCH_KEY)
        .got(limit(NOW + 10_000, "NONE"));
  }

  @Test
  void limit_future_setsTheDeadline() {
    db.set("grape");
    db.changes.clear();

    rule("limit stores a deadline that is after nowMillis, if options.allow returns true")
        .did("SET grape …", "PEXPIREAT grape now+100")
        .expect(Outcome.DEADLINE_SET)
        .got(limit(NOW + 100, "NONE"));
    rule("limit stores deadlineMillis unchanged, because it is already an absolute time")
        .expect(NOW + 100)
        .got(Lifetime.deadlineMillis(db.keyspace, GRAPE));
    rule("the deadline is set through the keyspace, which notifies its listener")
        .did("SET grape …", "PEXPIREAT grape now+100", "keys reported as changed since the SET")
        .expect(List.of("grape"))
        .got(db.changes);
  }

  @Test
  void limit_isAUse() {
    db.set("grape");
    int[] uses = {0};
    db.keyspace.plugIn(
        new Eviction() {
          @Override
          public void added(int handle) {}

          @Override
          public void touched(int handle) {
            uses[0]++;
          }

          @Override
          public void removed(int handle) {}

          @Override
          public int victim() {
            return Keyspace.NONE;
          }
        });
    limit(NOW + 100, "NONE");

    rule("EXPIRE counts as exactly one access")
        .did("SET grape …", "PEXPIREAT grape now+100")
        .expect(1, "accesses")
        .got(uses[0]);
    remaining();
    rule("TTL does not count as an access").did("PTTL grape").expect(1, "accesses").got(uses[0]);

    limit(NOW + 200, "NX");
    rule("a forbidden EXPIRE counts as an access too")
        .did("PEXPIREAT grape now+100", "PEXPIREAT grape now+200 NX")
        .expect(2, "accesses")
        .got(uses[0]);
  }

  @ParameterizedTest
  @CsvSource({"0", "-1", "-1700000000001"})
  void limit_notInTheFuture_deletesAtOnce(long fromNow) {
    db.set("grape");

    rule("EXPIRE with a deadline at or before now deletes the key")
        .did("SET grape …", "PEXPIRE grape " + fromNow)
        .expect(Outcome.DELETED)
        .got(limit(NOW + fromNow, "NONE"));
    rule("EXPIRE with a past deadline removes the key with the reason DELETED")
        .expect(List.of("grape DELETED"))
        .got(db.removals);
    rule("after an EXPIRE in the past the key is gone").expect(0).got(db.keyspace.size());
  }

  @Test
  void limit_notInTheFutureOnAReplica_setsTheDeadline() {
    db.deadlines.keepTheDead(true);
    db.set("grape");

    rule("while keepsTheDead() is true, a past deadline is stored and deletes nothing")
        .did("keepTheDead(true)", "SET grape …", "PEXPIREAT grape -1")
        .expect(Outcome.DEADLINE_SET)
        .got(limit(-1, "NONE"));
    rule("while keepsTheDead() is true, an expired key stays").expect(List.of()).got(db.removals);
    rule("an expired key is hidden even if it stays").expect(null).got(db.get("grape"));

    for (long deadline : new long[] {-5, NOW - 5}) {
      int handle = db.set("grape");
      limit(deadline, "NONE");
      rule("a past deadline is stored unchanged, but a negative one is raised to 0")
          .did("keepTheDead(true)", "SET grape …", "PEXPIREAT grape " + deadline)
          .expect(Math.max(0, deadline))
          .got(db.deadlines.deadlineMillis(handle));
    }
  }

  @Test
  void limit_forbidden_leavesTheDeadline() {
    db.set("grape", 100);

    rule("EXPIRE NX returns FORBIDDEN for a key that has a TTL")
        .did("SET grape … PX 100", "PEXPIREAT grape now+900 NX")
        .expect(Outcome.FORBIDDEN)
        .got(limit(NOW + 900, "NX"));
    rule("a forbidden EXPIRE keeps the old deadline")
        .expect(NOW + 100)
        .got(Lifetime.deadlineMillis(db.keyspace, GRAPE));
  }

  @Test
  void limit_forbiddenAndDue_deletesNothing() {
    db.set("grape");

    rule("limit asks options.allow(old deadline, new deadline), in that order, "
            + "before it changes or deletes anything")
        .did("SET grape …", "EXPIRE grape -1 XX")
        .expect(Outcome.FORBIDDEN)
        .got(limit(NOW - 1000, "XX"));
    rule("a forbidden EXPIRE deletes nothing").expect("value of grape").got(db.get("grape"));
  }

  @Test
  void persist_takesTheDeadlineAway() {
    db.set("grape", 100);

    rule("PERSIST returns whether the key had a TTL")
        .did("SET grape … PX 100", "PERSIST grape")
        .expect(true)
        .got(Lifetime.persist(db.keyspace, GRAPE));
    rule("PERSIST returns false for a key without a TTL")
        .expect(false)
        .got(Lifetime.persist(db.keyspace, GRAPE));
    db.clock.advance(101);
    rule("a key does not expire after PERSIST").expect("value of grape").got(db.get("grape"));
  }

  @Test
  void remaining_noKeyNoDeadlineAndSome() {
    var check =
        rule(
            "PTTL returns -2 for a missing key, -1 for a key without a TTL, and otherwise the "
                + "remaining ms");
    check.did("PTTL grape").expect(-2L).got(remaining());
    db.set("grape");
    check.did("SET grape …", "PTTL grape").expect(-1L).got(remaining());
    limit(NOW + 100, "NONE");
    db.clock.advance(30);
    check.did("PEXPIREAT grape now+100", "clock +30 ms").expect(70L).got(remaining());
    db.clock.advance(70);
    check.did("clock +70 ms").expect(0L, "now is at the deadline").got(remaining());
    db.clock.advance(1);
    check.did("clock +1 ms").expect(-2L, "the key has expired").got(remaining());

    db.set("grape", 1L << 40);
    check.did("SET grape … PX " + (1L << 40)).expect(1L << 40).got(remaining());
  }

  @ParameterizedTest
  @CsvSource({
    "10000, 10",
    "9999, 10",
    "9500, 10",
    "9499, 9",
    "500, 1",
    "499, 0",
    "0, 0",
    "-1, -1",
    "-2, -2",
    "9223372036854775807, 9223372036854776",
  })
  @SeeHint(3)
  void toSeconds_roundsToTheNearest(long millis, long seconds) {
    rule("TTL is PTTL rounded to the nearest second; -1 and -2 are unchanged")
        .did(millis + " ms")
        .expect(seconds)
        .got(Lifetime.toSeconds(millis));
  }

  private Outcome limit(long deadlineMillis, String option) {
    ExpireOptions options =
        option.equals("NONE") ? ExpireOptions.NONE : ExpireOptions.NONE.with(Slice.of(option));
    return Lifetime.limit(db.keyspace, GRAPE, deadlineMillis, options, db.clock.getAsLong());
  }

  private long remaining() {
    return Lifetime.remainingMillis(db.keyspace, GRAPE, db.clock.getAsLong());
  }

  @Test
  void remaining_deadlinePassesAfterTheLookup_isZero() {
    db.set("grape");
    limit(NOW + 100, "NONE");
    rule("the remaining time is never negative, where it would read as -1 or -2")
        .did("PEXPIREAT grape now+100", "PTTL finds the key, with nowMillis 1 ms past the deadline")
        .expect(0L)
        .got(Lifetime.remainingMillis(db.keyspace, GRAPE, NOW + 101));
  }
}
