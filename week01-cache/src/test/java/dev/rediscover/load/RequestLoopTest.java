package dev.rediscover.load;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SmallTests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Exercise("1.8")
@SmallTests
class RequestLoopTest {
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  private final VirtualClock clock = new VirtualClock();
  private final LatencyHistogram latencies = new LatencyHistogram();
  private final List<Long> sentAt = new ArrayList<>();

  private RequestLoop loop(long serviceNanos) {
    return new RequestLoop(
        clock,
        () -> {
          sentAt.add(clock.now());
          clock.pass(serviceNanos);
        },
        latencies);
  }

  @Test
  void runClosed_eachRequest_followsTheReplyBefore() throws IOException {
    loop(100 * MICRO).runClosed(3);
    rule("a closed loop sends each request as soon as the previous reply arrives")
        .did("3 requests, each answered in 100 us")
        .expect(List.of(0L, 100 * MICRO, 200 * MICRO), "ns at which each was sent")
        .got(sentAt);
    rule("latency is the time from the request to its reply")
        .did("3 requests, each answered in 100 us")
        .expect("3 of at most " + 100 * MICRO + " ns")
        .got(latencies.count() + " of at most " + latencies.max() + " ns");
  }

  @Test
  void runAtRate_quickServer_sendsWhenDue() throws IOException {
    loop(100 * MICRO).runAtRate(3, 5 * MILLI, MILLI);
    rule("a request is sent when it is due, not before")
        .did("3 requests, due at 5, 6 and 7 ms, each answered in 100 us")
        .expect(List.of(5 * MILLI, 6 * MILLI, 7 * MILLI), "ns at which each was sent")
        .got(sentAt);
    rule("when the server keeps up, latency is the time from the request to its reply")
        .did("3 requests, due at 5, 6 and 7 ms, each answered in 100 us")
        .expect("3 of at most " + 100 * MICRO + " ns")
        .got(latencies.count() + " of at most " + latencies.max() + " ns");
  }

  @Test
  void runAtRate_slowServer_countsTheWaitFromWhenItWasDue() throws IOException {
    loop(3 * MILLI).runAtRate(3, 0, MILLI);
    rule("an overdue request is sent immediately")
        .did("3 requests, due at 0, 1 and 2 ms, each answered in 3 ms")
        .expect(List.of(0L, 3 * MILLI, 6 * MILLI), "ns at which each was sent")
        .got(sentAt);
    rule("an open loop measures latency from when the request was due, not from when it "
            + "was sent")
        .did("3 requests, due at 0, 1 and 2 ms, answered at 3, 6 and 9 ms")
        .expect(7 * MILLI, "ns: the latency of the last one")
        .got(latencies.max());
    loop(3 * MILLI).runAtRate(1, 0, MILLI);
    rule("an open loop that starts late still measures from firstNanos")
        .did("it is 9 ms", "1 request, due at 0 ms, answered in 3 ms")
        .expect(12 * MILLI, "ns of latency")
        .got(latencies.max());
  }

  @Test
  void loops_largeClockAndLongRequests_measureInLongs() throws IOException {
    long start = 1L << 60;
    clock.pass(start);
    var check = rule("a latency is a difference of two clock readings, and needs a long");
    loop(5_000 * MILLI).runClosed(1);
    check
        .did("the clock is at 2^60 ns", "closed loop: 1 request, answered in 5 s")
        .expect(5_000 * MILLI, "ns")
        .got(latencies.max());
    loop(6_000 * MILLI).runAtRate(1, clock.now() + MILLI, MILLI);
    check
        .did("open loop: 1 request, answered in 6 s")
        .expect(6_000 * MILLI, "ns")
        .got(latencies.max());
  }

  @Test
  void loops_requestFails_throwAndRecordNothing() {
    var failing =
        new RequestLoop(
            clock,
            () -> {
              throw new IOException("connection reset");
            },
            latencies);
    var check = rule("an IOException propagates, and the failed request is not recorded");
    check
        .did("closed loop: the request fails")
        .expectThrown(IOException.class)
        .by(() -> {
          failing.runClosed(1);
          return "no exception";
        });
    check
        .did("open loop: the request fails")
        .expectThrown(IOException.class)
        .by(() -> {
          failing.runAtRate(1, 0, MILLI);
          return "no exception";
        });
    check.expect(0L, "samples").got(latencies.count());
  }

  @Test
  void stall_measuredBothWays_onlyTheRateShowsIt() throws IOException {
    LatencyHistogram closed = CoordinatedOmission.closedLoop();
    rule("a closed loop records a stall as a single slow request")
        .did("10,000 requests, answered in 100 us", "one stall of 100 ms")
        .expectThat(
            "100,000 to 101,000 ns", Long.class, got -> got >= 100 * MICRO && got < 101 * MICRO)
        .measured(closed.percentile(99.9), "ns: p99.9");
    LatencyHistogram atARate = CoordinatedOmission.atARate();
    rule("an open loop charges a stall to every request that was due during it")
        .did("10,000 requests, one due each ms, answered in 100 us", "one stall of 100 ms")
        .expectThat(
            "85,000,000 to 100,000,000 ns",
            Long.class,
            got -> got > 85 * MILLI && got < 100 * MILLI)
        .measured(atARate.percentile(99.9), "ns: p99.9");
  }

  @Test
  void runAtRate_anyInterval_keepsTheExactSchedule() throws IOException {
    for (long interval : new long[] {1, 333_333, 5_000 * MILLI + 1}) {
      sentAt.clear();
      long first = clock.now() + 7;
      loop(0).runAtRate(3, first, interval);
      rule("a request is sent when it is due, not before")
          .did("3 requests, due every " + interval + " ns from " + first + " ns")
          .expect(List.of(first, first + interval, first + 2 * interval))
          .got(sentAt);
    }
  }
}
