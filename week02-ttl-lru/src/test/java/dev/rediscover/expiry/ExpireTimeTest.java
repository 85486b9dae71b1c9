package dev.rediscover.expiry;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.ManualClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Exercise("2.1")
@Step(2)
@SmallTests
@SeeHint(3)
class ExpireTimeTest {
  private static final long NOW = ManualClock.START;

  @ParameterizedTest
  @CsvSource({
    "IN_SECONDS, 10, 1700000010000",
    "IN_MILLIS, 10, 1700000000010",
    "AT_SECOND, 1700000010, 1700000010000",
    "AT_MILLI, 1700000000010, 1700000000010",
    "IN_SECONDS, -1, 1699999999000",
    "IN_MILLIS, 0, 1700000000000",
    "AT_SECOND, -5, -5000",
  })
  void deadline_ofEachForm(ExpireTime form, long amount, long expected) {
    rule("deadlineMillis multiplies the amount, of either sign, by unitMillis, and "
            + "adds nowMillis only if fromNow is set")
        .did(form + " " + amount, "now " + NOW)
        .expect(expected)
        .got(form.deadlineMillis(amount, NOW, "expire"));

    if (amount > 0) {
      rule("SET converts a positive amount as EXPIRE does")
          .did("SET k v with " + form + " " + amount, "now " + NOW)
          .expect(expected)
          .got(form.deadlineMillisOfSet(amount, NOW, "set"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "IN_SECONDS, 9223372036854775807",
    "IN_SECONDS, 9223372036854776",
    "IN_SECONDS, -9223372036854776",
    "IN_SECONDS, 9223372036854775",
    "IN_SECONDS, -9223372036854775808",
    "AT_SECOND, 9223372036854776",
    "IN_MILLIS, 9223372036854775807",
  })
  void deadline_doesNotFit_isRefused(ExpireTime form, long amount) {
    rule("a deadline that overflows a long is an error")
        .did(form + " " + amount, "now " + NOW)
        .expectThrown(ExpiryException.class, "ERR invalid expire time in 'expire' command")
        .by(() -> form.deadlineMillis(amount, NOW, "expire"));
  }

  @Test
  void deadline_justFits_isTaken() {
    rule("Long.MAX_VALUE is a valid deadline")
        .did("PEXPIREAT k 9223372036854775807")
        .expect(Long.MAX_VALUE)
        .got(ExpireTime.AT_MILLI.deadlineMillis(Long.MAX_VALUE, NOW, "pexpireat"));
    rule("the largest number of seconds that fits is accepted")
        .did("EXPIREAT k 9223372036854775")
        .expect(9223372036854775000L)
        .got(ExpireTime.AT_SECOND.deadlineMillis(9223372036854775L, NOW, "expireat"));
    rule("the smallest number of seconds that fits is accepted")
        .did("EXPIREAT k -9223372036854775")
        .expect(-9223372036854775000L)
        .got(ExpireTime.AT_SECOND.deadlineMillis(-9223372036854775L, NOW, "expireat"));
    rule("a relative time may bring the deadline to exactly Long.MAX_VALUE")
        .did("PEXPIRE k " + (Long.MAX_VALUE - NOW), "now " + NOW)
        .expect(Long.MAX_VALUE)
        .got(ExpireTime.IN_MILLIS.deadlineMillis(Long.MAX_VALUE - NOW, NOW, "pexpire"));
  }

  @ParameterizedTest
  @CsvSource({"IN_SECONDS, 0", "IN_SECONDS, -1", "AT_MILLI, 0", "IN_MILLIS, -9223372036854775808"})
  void deadlineOfSet_notAboveZero_isRefused(ExpireTime form, long amount) {
    rule("SET rejects an expire time of 0 or less")
        .did("SET k v with " + form + " " + amount)
        .expectThrown(ExpiryException.class, "ERR invalid expire time in 'set' command")
        .by(() -> form.deadlineMillisOfSet(amount, NOW, "set"));
  }

  @Test
  void deadlineOfSet_doesNotFit_isRefused() {
    rule("SET rejects a deadline that overflows a long")
        .did("SETEX k 9223372036854775807 v")
        .expectThrown(ExpiryException.class, "ERR invalid expire time in 'setex' command")
        .by(() -> ExpireTime.IN_SECONDS.deadlineMillisOfSet(Long.MAX_VALUE, NOW, "setex"));

    rule("SET rejects a deadline that overflows when the current time is added")
        .did("PSETEX k 9223372036854775807 v")
        .expectThrown(ExpiryException.class, "ERR invalid expire time in 'psetex' command")
        .by(() -> ExpireTime.IN_MILLIS.deadlineMillisOfSet(Long.MAX_VALUE, NOW, "psetex"));
  }

  @Test
  void deadlineOfSet_past_isTaken() {
    rule("SET accepts a positive absolute time in the past")
        .did("SET k v PXAT 1")
        .expect(1L)
        .got(ExpireTime.AT_MILLI.deadlineMillisOfSet(1, NOW, "set"));
  }
}
