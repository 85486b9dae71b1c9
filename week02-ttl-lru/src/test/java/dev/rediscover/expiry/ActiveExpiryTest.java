package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.Step;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Exercise(value = "2.2", points = 2)
@Step(1)
class ActiveExpiryTest {
  private final MortalKeys db = new MortalKeys();
  private final ActiveExpiry expiry =
      new ActiveExpiry(db.keyspace, db.deadlines, new Random(2), ExpiryTuning.DEFAULT);

  @Test
  void sweep_deadKeysThatNobodyReads_areRemoved() {
    db.setMany("expired", 5_000, 100);
    db.setMany("alive", 5_000, 10_000);
    long before = db.keyspace.usedBytes();
    db.clock.advance(101);
    for (int i = 0; i < 300; i++) {
      expiry.sweep(FakeNanos.forEver());
    }

    rule("repeated sweeps remove expired keys until about 10 % or fewer remain")
        .did("5,000 keys with PX 100, 5,000 with PX 10000", "clock +101 ms", "300 sweeps")
        .expectThat("5,000 to 5,900 keys left", Integer.class, n -> n >= 5_000 && n <= 5_900)
        .got(db.keyspace.size());
    rule("removing expired keys frees their memory")
        .expectThat("less than 80 % of " + before + " bytes", Long.class, n -> n < before * 8 / 10)
        .got(db.keyspace.usedBytes());
    db.deadlines.checkInvariants();
  }

  @Test
  void sweep_deadKeys_areRemovedAsExpired() {
    db.set("grape", 100);
    db.clock.advance(101);
    int removed = expiry.sweep(FakeNanos.forEver());

    rule("a sweep removes keys with the reason EXPIRED")
        .did("SET grape … PX 100", "clock +101 ms", "sweep")
        .holds(() -> assertThat(db.removals).containsExactly("grape EXPIRED"));
    rule("sweep returns the number of keys removed").expect(1).got(removed);
  }

  @Test
  void sweep_liveKeys_stay() {
    db.setMany("alive", 1_000, 100);
    db.clock.advance(100);
    for (int i = 0; i < 100; i++) {
      expiry.sweep(FakeNanos.forEver());
    }

    rule("a sweep removes no live key")
        .did("1,000 keys with PX 100", "clock +100 ms", "100 sweeps")
        .expect(1_000)
        .got(db.keyspace.size());
  }

  @Test
  void sweep_noMoreThanARoundOfKeys_looksAtAll() {
    db.setMany("alive", 10, 10_000);
    db.setMany("expired", 9, 100);
    db.setMany("more", 1, 10_000);
    db.clock.advance(101);
    int removed = expiry.sweep(FakeNanos.forEver());

    rule("with 20 keys or fewer, a round checks each key exactly once")
        .did("20 keys with a deadline, 9 of them expired", "one sweep")
        .expect(11)
        .got(db.deadlines.size());
    rule("sweep returns the number of keys removed, not the number sampled")
        .did("20 keys with a deadline, 9 of them expired", "one sweep")
        .expect(9)
        .got(removed);
  }

  @Test
  void sweep_fewDead_looksAtOneRoundOnly() {
    db.setMany("alive", 100_000, 10_000);
    db.clockReads = 0;
    expiry.sweep(FakeNanos.forEver());

    rule("a sweep stops after one round of 20 samples if none has expired")
        .did("100,000 live keys with a deadline", "one sweep")
        .expectThat("at most 20 calls of isDead", Integer.class, n -> n <= 20)
        .got(db.clockReads);
  }

  @ParameterizedTest
  @CsvSource({"2, 20", "3, 37"})
  void sweep_goesOnWhileMoreThanTenPercentAreDead(int dead, int looks) {
    db.setMany("expired", dead, 100);
    db.setMany("alive", 20 - dead, 10_000);
    db.clock.advance(101);
    db.clockReads = 0;
    expiry.sweep(FakeNanos.forEver());

    rule("a sweep continues only while more than 10 % of a round's samples had expired")
        .did(dead + " expired keys of 20", "one sweep")
        .expect(looks, looks == 20 ? "10 % is not more" : "20, then the 17 that are left")
        .measured(db.clockReads, "calls of isDead");
  }

  @Test
  void sweep_manyDead_stopsWhenTheBudgetIsSpent() {
    db.setMany("expired", 100_000, 100);
    db.clock.advance(101);
    int removed = expiry.sweep(FakeNanos.looks(10));

    rule("a sweep stops when its time budget is spent")
        .did("100,000 expired keys", "a sweep with time for 10 rounds")
        .expectThat("1 to 200 keys removed", Integer.class, n -> n >= 1 && n <= 200)
        .got(removed);
    rule("sweep returns the number of keys removed")
        .expect(100_000 - removed)
        .got(db.keyspace.size());
  }

  @Test
  void sweep_everyKeyDead_ends() {
    db.setMany("expired", 1_000, 100);
    db.clock.advance(101);
    expiry.sweep(FakeNanos.forEver());

    rule("with enough budget, a sweep removes every expired key and terminates")
        .did("1,000 expired keys", "one sweep without a time limit")
        .expect(0)
        .got(db.keyspace.size());
  }

  @Test
  void sweep_replica_removesNothing() {
    db.setMany("expired", 100, 100);
    db.deadlines.keepTheDead(true);
    db.clock.advance(101);

    rule("while keepsTheDead() is true, a sweep removes nothing")
        .did("keepTheDead(true)", "100 expired keys", "one sweep")
        .expect(0)
        .got(expiry.sweep(FakeNanos.forEver()));
    rule("while keepsTheDead() is true, expired keys stay").expect(100).got(db.keyspace.size());
  }

  @Test
  void stalePercent_followsWhatWasFound() {
    db.setMany("expired", 10_000, 100);
    db.setMany("alive", 10_000, 10_000);
    db.clock.advance(101);
    for (int i = 0; i < 60; i++) {
      // Time for one round: the mixture hardly changes.
      expiry.sweep(FakeNanos.looks(0));
    }

    rule("every sweep runs at least one round and passes its result to remember")
        .did(
            "20,000 keys with a deadline, half of them expired",
            "60 sweeps, budget 0: a round each")
        .expectThat("25 to 65 %", Double.class, percent -> percent >= 25 && percent <= 65)
        .got(expiry.stalePercent());
  }

  @Test
  void sweep_ofASmallSample_comparesItsExactShare() {
    db.setMany("expired", 2, 100);
    db.setMany("alive", 17, 10_000);
    db.clock.advance(101);
    db.clockReads = 0;
    expiry.sweep(FakeNanos.forEver());

    rule("the expired share is that of the keys actually sampled, without rounding")
        .did("2 expired keys of 19, which is 10.5 %", "one sweep")
        .expect(19 + 17, "two rounds")
        .measured(db.clockReads, "calls of isDead");
    rule("every round passes its own result to remember, even if it removed nothing")
        .did("a round with 2 expired keys of 19", "a round with 0 of 17", "stalePercent()")
        .expectThat("0.5", Double.class, percent -> Math.abs(percent - 0.5) < 1e-9)
        .got(expiry.stalePercent());
  }

  @Test
  void sweep_withAnotherTuning_usesItsNumbers() {
    db.setMany("expired", 100, 100);
    db.clock.advance(101);
    var tuned =
        new ActiveExpiry(db.keyspace, db.deadlines, new Random(2), new ExpiryTuning(7, 100, 1, 1));

    rule("the sample size and the threshold come from tuning")
        .did("keysPerRound 7, staleMaxPercent 100", "100 expired keys", "one sweep")
        .expect(7, "keys removed, in one round")
        .got(tuned.sweep(FakeNanos.forEver()));
  }

  @Test
  void sweep_oneRoundOverAllKeys_findsEveryExpiredKey() {
    db.setMany("first", 5, 100);
    db.setMany("alive", 10, 10_000);
    db.setMany("last", 5, 100);
    db.clock.advance(101);

    rule("with 20 keys or fewer, one round checks them all, although removals reorder the list")
        .did(
            "5 expired keys, 10 live keys, 5 expired keys", "a sweep whose budget is already spent")
        .expect(10, "keys removed")
        .got(expiry.sweep(FakeNanos.looks(0)));
  }

  @Test
  void sweep_atAnyRoundSizeAndThreshold_continuesOnlyAboveIt() {
    for (int percent : new int[] {0, 2, 50}) {
      for (int extra = 0; extra <= 1; extra++) {
        int expired = percent / 2 + extra;
        var keys = new MortalKeys();
        keys.setMany("expired", expired, 100);
        keys.setMany("alive", 50 - expired, 10_000);
        keys.clock.advance(101);
        keys.clockReads = 0;
        var tuning = new ExpiryTuning(50, percent, 1, 1);
        var tuned = new ActiveExpiry(keys.keyspace, keys.deadlines, new Random(2), tuning);
        var check = rule("the sample size and the threshold come from tuning");
        check.did("keysPerRound 50, staleMaxPercent " + percent, expired + " expired keys of 50");
        check.expect(expired, "keys removed").got(tuned.sweep(FakeNanos.forEver()));
        check.expect(50 + extra * (50 - expired), "calls of isDead").got(keys.clockReads);
      }
    }
  }
}
