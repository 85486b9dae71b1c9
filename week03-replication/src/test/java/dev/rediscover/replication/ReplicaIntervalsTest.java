package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.FULLRESYNC;
import static dev.rediscover.replication.LinkFixture.KEEPALIVE;
import static dev.rediscover.replication.LinkFixture.SET_A;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Ticks.LATE_MILLIS;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.ReplicaLink.State;
import dev.rediscover.replication.Ticks.Effect;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/// A replica's timers with other settings, with traffic, and over several connections.
@Exercise("4.9")
@Step(1)
@SeeHint(2)
class ReplicaIntervalsTest {
  /// Each interval is the shortest once and the longest once. None is a multiple of a tick.
  private static final List<LinkSettings> SETTINGS =
      List.of(settings(9010, 2030, 610), settings(2030, 610, 9010), settings(610, 9010, 2030));

  /// An interval that does not fit into an `int`.
  private static final long WEEKS = 3_000_000_000L;

  private static final List<State> WITH_TIMEOUT =
      List.copyOf(EnumSet.complementOf(EnumSet.of(State.DOWN, State.AUTH, State.LOADING)));

  private LinkFixture replica;
  private LinkSettings current;
  private long now;

  private static LinkSettings settings(long timeout, long retry, long ack) {
    return new LinkSettings(7001, "", "", timeout, retry, ack);
  }

  private String times() {
    return String.format(
        Locale.ROOT,
        "timeout %d ms, retry %d ms, heartbeat %d ms",
        current.timeoutMillis(),
        current.retryMillis(),
        current.ackMillis());
  }

  private void start(LinkSettings settings, boolean hasHistory) {
    replica = new LinkFixture(settings, hasHistory);
    current = settings;
    now = T;
  }

  private void change(LinkSettings settings) {
    current = settings;
    replica.link.settings(settings);
  }

  /// Ticks that count from the present. The action runs before each, with that tick's time.
  private Ticks ticks(LongConsumer action) {
    long since = now;
    return new Ticks(after -> {
      now = since + after;
      action.accept(after);
      replica.link.tick(now);
      return replica.wire.wanted();
    });
  }

  private Ticks ticks() {
    return ticks(_ -> {});
  }

  private void receive(String text) {
    replica.link.received(now, Slice.of(text));
  }

  /// Lets a link that is DOWN connect, and takes it to this state.
  private void enter(State state) {
    if (replica.link.state() == State.DOWN) {
      rule("a link that is DOWN connects within the retry delay")
          .did(times())
          .expect(List.of("connect()"))
          .got(ticks().untilConnectOrClose(current.retryMillis() + LATE_MILLIS));
    }
    if (state != State.CONNECTING) {
      replica.link.connected(now);
    }
    String reply = state == State.ONLINE ? "+CONTINUE\r\n" : FULLRESYNC;
    for (String text : List.of("+PONG\r\n", "+OK\r\n", "+OK\r\n", reply, "$999\r\n")) {
      if (replica.link.state() != state) {
        receive(text);
      }
    }
    if (state == State.LOADING) {
      receive("x".repeat(999));
    }
    replica.wire.wanted();
  }

  /// Checks that the link next connects or closes within this period from the present.
  private void expectBetween(long earliest, long due, String effect, Check check) {
    Ticks ticks = ticks();
    check.expect(List.of(), "for " + earliest + " ms").got(ticks.untilConnectOrClose(earliest - 1));
    check
        .expect(List.of(effect), "after " + due + " ms")
        .got(ticks.untilConnectOrClose(due + LATE_MILLIS));
  }

  private void expectTimeout(String... did) {
    long timeout = current.timeoutMillis();
    var check = rule("the link fails once the primary has been silent for the current timeout");
    expectBetween(timeout, timeout, "close()", check.did(times()).did(did));
  }

  private void expectRetry(boolean wasOnline, String... did) {
    long retry = current.retryMillis();
    var check = rule("a link reconnects after retryMillis, and sooner only if it was just ONLINE");
    expectBetween(wasOnline ? 0 : retry, retry, "connect()", check.did(times()).did(did));
  }

  /// Checks the heartbeats of a link that is ONLINE or LOADING for five periods.
  private void expectHeartbeats(Ticks ticks, String... did) {
    long period = current.ackMillis();
    boolean isOnline = replica.link.isOnline();
    var check =
        rule("a replica that is ONLINE or LOADING sends its heartbeat every ackMillis")
            .did(times(), "state " + replica.link.state())
            .did(did);
    List<Effect> beats =
        ticks.until(5 * period).stream()
            .filter(it -> it.text().startsWith(isOnline ? "send REPLCONF ACK" : KEEPALIVE))
            .map(it -> new Effect(it.time(), "heartbeat"))
            .toList();
    ticks.expectEvery(period, "heartbeat", beats, check);
    ticks.expectNoFlood(period, beats.size(), check);
  }

  @Test
  void timeoutAndRetry_keepTheirOwnIntervals_onEveryConnection() {
    for (LinkSettings settings : SETTINGS) {
      start(settings, true);
      // The second round follows a link that was online.
      for (int round = 0; round < 2; round++) {
        String past = round == 0 ? "the link has never been ONLINE" : "an earlier link was ONLINE";
        for (State state : WITH_TIMEOUT) {
          enter(state);
          expectTimeout(past, "silence in state " + state);
          expectRetry(state == State.ONLINE, past, "a timeout in state " + state);
          expectTimeout("a timeout in state " + state, "the next attempt gets no result");
          expectRetry(false, "a timeout in state " + state, "the next attempt times out too");
        }
      }
    }
  }

  @Test
  void everyFailure_waitsForTheCurrentRetryDelay() {
    for (boolean hasHistory : new boolean[] {true, false}) {
      start(settings(30_000, 1000, 400), hasHistory);
      String history = "a replica with hasHistory = " + hasHistory;
      for (long retry : new long[] {1000, 3010, 310}) {
        enter(State.CONNECTING);
        change(settings(30_000, retry, 400));
        ticks().until(2000);
        replica.link.closed(now, "connection refused");
        expectRetry(false, history, "an attempt fails after 2000 ms");
        enter(State.PSYNC);
        receive("-LOADING\r\n");
        replica.wire.wanted();
        expectRetry(false, history, "the primary refuses PSYNC");
        enter(State.LOADING);
        replica.link.loaded(now, false);
        replica.wire.wanted();
        expectRetry(false, history, "a snapshot cannot be loaded");
      }
    }
  }

  @Test
  void changedTimeout_appliesInEveryState() {
    for (State state : WITH_TIMEOUT) {
      for (long timeout : new long[] {1010, 6010}) {
        start(settings(3000, 700, 400), true);
        enter(state);
        ticks().until(500);
        change(settings(timeout, 700, 400));
        var check =
            rule("a changed timeout applies to the silence that has already begun")
                .did("timeout 3000 ms", "500 ms of silence in state " + state)
                .did("the timeout is set to " + timeout + " ms");
        expectBetween(timeout - 500, timeout - 500, "close()", check);
      }
    }
  }

  @Test
  void anyByte_restartsTheTimeout() {
    for (State state : List.of(State.PSYNC, State.FRAME, State.SNAPSHOT, State.ONLINE)) {
      start(settings(2030, 700, 400), true);
      enter(state);
      String did = "state " + state + ", and one byte arrives every 1000 ms for 8000 ms";
      String bytes = state == State.ONLINE ? SET_A : "\n".repeat(8);
      for (int i = 0; i < 8; i++) {
        rule("a link stays up as long as bytes arrive, however slowly")
            .did(times(), did)
            .expect(List.of())
            .got(ticks().untilConnectOrClose(1000));
        receive(bytes.substring(i, i + 1));
        replica.wire.wanted();
      }
      expectTimeout(did, "then silence");
    }
  }

  @Test
  void loadOfAnyLength_neitherTimesOutNorStopsTheHeartbeats() {
    for (boolean hasHistory : new boolean[] {true, false}) {
      start(settings(2030, 700, 310), hasHistory);
      enter(State.LOADING);
      String did = "a replica with hasHistory = " + hasHistory + " loads for over 20000 ms";
      rule("silence proves nothing while the replica loads")
          .did(times(), did)
          .expect(List.of())
          .got(ticks().untilConnectOrClose(20_000));
      expectHeartbeats(ticks(), did);
      replica.link.loaded(now, true);
      replica.wire.wanted();
      expectHeartbeats(ticks(), did, "the load succeeds");
      receive(SET_A);
      replica.wire.wanted();
      expectTimeout(did, "the load succeeds", "one command, and then silence");
    }
  }

  @Test
  void heartbeats_followTheCurrentAckMillisOnly() {
    for (State state : List.of(State.ONLINE, State.LOADING)) {
      for (long retry : new long[] {110, 9010}) {
        start(settings(WEEKS, retry, 610), true);
        enter(state);
        expectHeartbeats(ticks());
        for (long period : new long[] {3010, 310}) {
          long old = current.ackMillis();
          change(settings(WEEKS, retry, period));
          // The heartbeat that is already scheduled may keep its time.
          ticks().until(old);
          expectHeartbeats(ticks(), "ackMillis was " + old + " ms before");
        }
      }
    }
  }

  @Test
  void acks_continueUnderTraffic_andAfterAReconnect() {
    start(settings(30_000, 5010, 610), true);
    for (String connection : List.of("the first connection", "a later connection")) {
      enter(State.ONLINE);
      expectHeartbeats(ticks(_ -> receive(SET_A)), connection, "a command before every tick");
      expectHeartbeats(ticks(), connection, "the commands stop");
      replica.link.closed(now, "connection reset");
      rule("nothing can be sent until a connection is made")
          .did(times(), "an ONLINE link breaks", "ticks for 20000 ms, without a new connection")
          .expect(List.of("connect()"))
          .got(ticks().until(20_000).stream().map(Effect::text).distinct().toList());
    }
  }
}
