package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A follower's staleness, while the test plays the leader, the engine and the clock.
@Exercise(value = "8.7", points = 3)
@SmallTests
@SeeHint(1)
class StalenessTrackerTest {
  private static final String UNKNOWN = "unknown";
  private static final long STALENESS_MAX_MILLIS = 10_000;

  private final Follower follower = new Follower(0);

  /// A tracker whose requests, engine and clock advance only when the test says so.
  private static final class Follower {
    final List<CompletableFuture<Void>> requests = new ArrayList<>();
    final Queue<Runnable> engine = new ArrayDeque<>();
    final StalenessTracker tracker;
    long nowNanos;
    Runnable whileSending = () -> {};

    Follower(long startNanos) {
      nowNanos = startNanos;
      tracker = new StalenessTracker(this::send, engine::add, () -> nowNanos);
    }

    private CompletableFuture<Void> send() {
      var request = new CompletableFuture<Void>();
      requests.add(request);
      whileSending.run();
      return request;
    }

    /// Calls `refresh`, and returns the request that it sent.
    CompletableFuture<Void> request() {
      int before = requests.size();
      var _ = tracker.refresh();
      rule("each refresh sends one ReadIndex request, even while others are unanswered")
          .did("refresh(), after " + before + " earlier requests")
          .expect(1, "new requests")
          .got(requests.size() - before);
      return requests.getLast();
    }

    void succeed(CompletableFuture<Void> request) {
      request.complete(null);
      runEngine();
    }

    void fail(CompletableFuture<Void> request) {
      request.completeExceptionally(new IOException("no leader"));
      runEngine();
    }

    void runEngine() {
      while (!engine.isEmpty()) {
        engine.remove().run();
      }
    }

    void pass(long millis) {
      nowNanos += MILLISECONDS.toNanos(millis);
    }

    /// The smallest bound that `isWithin` accepts.
    String staleness() {
      for (long bound = 0; bound <= STALENESS_MAX_MILLIS; bound++) {
        if (tracker.isWithin(bound)) {
          return bound + " ms";
        }
      }
      return UNKNOWN;
    }
  }

  @Test
  void staleness_isUnknown_untilARequestSucceeds() {
    var _ = follower.request();
    follower.runEngine();
    rule("until a request has succeeded, the data are within no bound")
        .did("refresh(), but no reply arrives", "isWithin(Long.MAX_VALUE)")
        .expect(false)
        .got(follower.tracker.isWithin(Long.MAX_VALUE));
  }

  @Test
  void staleness_countsFromTheRequest_notFromTheReply() {
    CompletableFuture<Void> request = follower.request();
    follower.pass(6_000);
    follower.succeed(request);
    var check =
        rule("staleness is the time since the successful request was sent")
            .did("refresh() at 0 ms", "the process freezes, and reads the reply at 6000 ms");
    check.expect("6000 ms", "the staleness at 6000 ms").got(follower.staleness());
    follower.pass(500);
    check.expect("6500 ms", "the staleness at 6500 ms").got(follower.staleness());
  }

  @Test
  void clock_isReadBeforeTheRequestIsSent() {
    follower.whileSending = () -> follower.pass(300);
    follower.succeed(follower.request());
    rule("the clock is read before the request is sent")
        .did("refresh() at 0 ms", "readIndex.get() returns at 300 ms, and then succeeds")
        .expect("300 ms", "the staleness at 300 ms")
        .got(follower.staleness());
  }

  @Test
  @SeeHint(2)
  void reply_counts_onlyAfterTheQueuedEntriesAreApplied() {
    for (boolean isImmediate : new boolean[] {false, true}) {
      var busy = new Follower(0);
      if (isImmediate) {
        busy.whileSending = () -> busy.requests.getLast().complete(null);
      }
      var seen = new ArrayList<String>();
      busy.engine.add(() -> seen.add(busy.staleness()));
      busy.request().complete(null);
      busy.runEngine();
      var check =
          rule("a reply counts only after the engine has applied the entries in its queue")
              .did("an entry waits in the engine's queue")
              .did(isImmediate ? "a request succeeds at once" : "a request succeeds");
      check.expect(UNKNOWN, "the staleness before the entry is applied").got(seen.getFirst());
      check.expect("0 ms", "the staleness once the queue is empty").got(busy.staleness());
    }
  }

  @Test
  @SeeHint(2)
  void failedRequest_changesNothing() {
    follower.fail(follower.request());
    var check = rule("a failed request leaves the staleness as it was").did("one fails at 0 ms");
    check.expect(UNKNOWN, "the staleness").got(follower.staleness());
    follower.succeed(follower.request());
    follower.pass(100);
    follower.fail(follower.request());
    check
        .did("one succeeds at 0 ms", "one fails at 100 ms")
        .expect("100 ms", "the staleness")
        .got(follower.staleness());
  }

  @Test
  @SeeHint(2)
  void returnedFuture_succeedsOrFailsWithTheRequest() {
    CompletableFuture<Void> first = follower.tracker.refresh();
    CompletableFuture<Void> second = follower.tracker.refresh();
    follower.runEngine();
    var check =
        rule("the future that refresh returns succeeds or fails with its own request")
            .did("refresh() twice");
    check.expect(2, "requests").got(follower.requests.size());
    check.expect("RUNNING, RUNNING").got(first.state() + ", " + second.state());
    follower.succeed(follower.requests.getFirst());
    check
        .did("the first request succeeds")
        .expect("SUCCESS, RUNNING")
        .got(first.state() + ", " + second.state());
    follower.fail(follower.requests.getLast());
    check.did("the second fails").expect("FAILED").got(second.state().name());
  }

  @Test
  @SeeHint(3)
  void overlappingRequests_keepTheirOwnTimes() {
    CompletableFuture<Void> first = follower.request();
    follower.pass(100);
    CompletableFuture<Void> second = follower.request();
    follower.pass(30);
    follower.succeed(first);
    var check =
        rule("a reply dates the data from its own request")
            .did("refresh() at 0 ms and at 100 ms", "the first succeeds at 130 ms");
    check.expect("130 ms", "the staleness").got(follower.staleness());
    follower.succeed(second);
    check.did("the second succeeds too").expect("30 ms", "the staleness").got(follower.staleness());
  }

  @Test
  @SeeHint(3)
  void lateReply_neverMakesTheDataStaler_atAnyClockValue() {
    long beforeOverflow = Long.MAX_VALUE - MILLISECONDS.toNanos(50);
    for (long start : new long[] {0, MILLISECONDS.toNanos(-3_000), beforeOverflow}) {
      var replica = new Follower(start);
      replica.succeed(replica.request());
      var check =
          rule("the latest successful request counts, whatever the clock's origin")
              .did("0 ms is the clock reading " + start, "a request succeeds at 0 ms");
      check.expect("0 ms", "the staleness").got(replica.staleness());
      replica.pass(20);
      CompletableFuture<Void> slow = replica.request();
      replica.pass(80);
      replica.succeed(replica.request());
      replica.pass(10);
      replica.succeed(slow);
      check
          .did("one sent at 100 ms succeeds, and then one sent at 20 ms")
          .expect("10 ms", "the staleness at 110 ms")
          .got(replica.staleness());
    }
  }

  @Test
  @SeeHint(3)
  void bound_isInclusive_andExactToTheNanosecond() {
    follower.succeed(follower.request());
    follower.pass(5);
    var check =
        rule("the data are within a bound if their staleness is at most that bound")
            .did("a request succeeds", "5 ms pass");
    check.expect(true, "isWithin(5)").got(follower.tracker.isWithin(5));
    check.expect(true, "isWithin(Long.MAX_VALUE)").got(follower.tracker.isWithin(Long.MAX_VALUE));
    follower.nowNanos++;
    check.did("1 ns passes").expect(false, "isWithin(5)").got(follower.tracker.isWithin(5));
  }
}
