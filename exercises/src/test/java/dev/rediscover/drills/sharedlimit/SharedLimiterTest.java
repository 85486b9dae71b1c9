package dev.rediscover.drills.sharedlimit;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Servers that borrow, and a bank that counts.
@Exercise(value = "shared-limiter", points = 2)
@SmallTests
class SharedLimiterTest {
  private long now = 1_700_000_000_000L;
  private final Money money = new Money();

  /// Ten tokens at a time, a pause of 100 ms.
  private final SharedLimiter limiter = new SharedLimiter(money, 10, 100, () -> now);

  /// A bank whose tokens the test counts.
  private static final class Money implements SharedLimiter.Bank {
    int left = 1_000;
    int trips;
    boolean isGone;

    @Override
    public int borrow(int wanted) throws IOException {
      trips++;
      if (isGone) {
        throw new IOException("the bank is unreachable");
      }
      int given = Math.min(wanted, left);
      left -= given;
      return given;
    }
  }

  private static int yes(SharedLimiter limiter, int times) {
    int count = 0;
    for (int i = 0; i < times; i++) {
      count += limiter.tryTake() ? 1 : 0;
    }
    return count;
  }

  @Test
  void tokens_areBorrowedTogether() {
    var check =
        rule("the limiter borrows one batch at a time, and only when it has no tokens")
            .did("batches of 10");
    check.did("take 30 times").expect(30, "requests allowed").got(yes(limiter, 30));
    check.expect(3, "round trips").got(money.trips);
    check.expect(970, "tokens of 1,000 left in the bank").got(money.left);
  }

  @Test
  @DisplayName("empty bank: the limiter backs off")
  void bank_thatIsEmpty_isLeftInPeace() {
    money.left = 4;
    var check = rule("the limiter spends only granted tokens, and backs off after a grant of 0");
    check.did("the bank has 4 tokens", "take 50 times").expect(4, "requests allowed");
    check.got(yes(limiter, 50));
    check.expect(2, "round trips").got(money.trips);
    money.left = 10;
    now += 99;
    check.did("the bank gets 10 more", "clock +99 ms", "take").expect(0).got(yes(limiter, 1));
    now += 1;
    check.did("clock +1 ms", "take").expect(1).got(yes(limiter, 1));
  }

  @Test
  @DisplayName("unreachable bank: the limiter fails closed")
  void bank_thatIsGone_meansNo() {
    money.isGone = true;
    var check = rule("if the bank is unreachable, the limiter fails closed and backs off");
    check.did("the bank can't be reached", "take 50 times").expect(0).got(yes(limiter, 50));
    check.expect(1, "round trips").got(money.trips);
    money.isGone = false;
    now += 100;
    check.did("the bank recovers", "clock +100 ms", "take").expect(1).got(yes(limiter, 1));
  }

  @Test
  @DisplayName("unused tokens: expire")
  void tokens_thatWereNotUsed_getOld() {
    yes(limiter, 1);
    now += 100;
    money.left = 0;
    rule("borrowed tokens expire after pauseMillis")
        .did("take", "clock +100 ms", "the bank is empty", "take")
        .expect(0, "the remaining 9 have expired")
        .got(yes(limiter, 1));
  }

  @Test
  void tokens_expireAFixedTimeAfterTheBorrow() {
    for (long start : new long[] {0, (1L << 31) - 1, 1_700_000_000_000L}) {
      for (long pause : new long[] {100, 1L << 32}) {
        now = start;
        var bank = new Money();
        bank.left = 10;
        var server = new SharedLimiter(bank, 10, pause, () -> now);
        var check = rule("a batch is valid for pauseMillis after the borrow, however it is used");
        check.did("the clock at " + start, "a pause of " + pause + " ms", "the bank has 10 tokens");
        check.did("take").expect(true).got(server.tryTake());
        now += pause - 1;
        check.did("clock +" + (pause - 1) + " ms", "take").expect(true).got(server.tryTake());
        now += 1;
        check.did("clock +1 ms", "take").expect(false).got(server.tryTake());
      }
    }
  }

  @Test
  void expiredTokens_areNotAddedToTheNextBatch() {
    money.left = 13;
    yes(limiter, 1);
    now += 100;
    rule("a new batch does not revive expired tokens")
        .did("the bank has 13 tokens", "take", "clock +100 ms", "take 50 times")
        .expect(3, "requests allowed")
        .got(yes(limiter, 50));
  }

  @Test
  void backoff_afterAFailure_isNotExtendedByRequests() {
    yes(limiter, 1);
    now += 100;
    money.isGone = true;
    var check = rule("after a failed borrow, requests are denied for exactly pauseMillis");
    check.did("take", "clock +100 ms", "the bank is unreachable", "take 5 times");
    check.expect(0, "requests allowed").got(yes(limiter, 5));
    money.isGone = false;
    now += 99;
    check.did("the bank recovers", "clock +99 ms", "take").expect(false).got(limiter.tryTake());
    now += 1;
    check.did("clock +1 ms", "take").expect(true).got(limiter.tryTake());
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void tryTake_costsTheSameWithALargeBatch() {
    Growth.CONSTANT.check(
        "tryTake takes O(1) time",
        "a batch of n tokens, n requests",
        n -> {
          var batched = new SharedLimiter(wanted -> wanted, n, 1_000, () -> 0);
          return _ -> batched.tryTake();
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void tryTake_asTimePasses_costsTheSameWithALargeBatch() {
    Growth.CONSTANT.check(
        "tryTake takes O(1) time when the clock moves",
        "a batch of n tokens that last a day, n times: clock +1 s, a request",
        n -> {
          var batched = new SharedLimiter(wanted -> wanted, n, 86_400_000, () -> now);
          return _ -> {
            now += 1_000;
            batched.tryTake();
          };
        });
  }

  @Property(tries = 300, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void allServersTogether_keepTheLimit(@ForAll("requests") List<Integer> requests) {
    var shared = new Money();
    shared.left = 60;
    var servers = new ArrayList<SharedLimiter>();
    for (int i = 0; i < 4; i++) {
      servers.add(new SharedLimiter(shared, 7, 100, () -> now));
    }
    int yes = 0;
    for (int server : requests) {
      yes += servers.get(server).tryTake() ? 1 : 0;
      now += 1;
    }
    rule("all servers together never allow more requests than the bank has granted")
        .did("4 servers, a bank with 60 tokens", "requests to the servers " + requests)
        .expectThat("at most 60", Integer.class, count -> count <= 60)
        .measured(yes, "requests allowed");
  }

  @Provide
  Arbitrary<List<Integer>> requests() {
    return Arbitraries.integers().between(0, 3).list().ofSize(150);
  }
}
