package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.FULLRESYNC;
import static dev.rediscover.replication.LinkFixture.KEEPALIVE;
import static dev.rediscover.replication.LinkFixture.SET_A;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Ticks.LATE_MILLIS;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.ReplicaLink.State;
import dev.rediscover.replication.Ticks.Effect;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A replica's reconnects, timeout and heartbeats.
@Exercise(value = "4.9", points = 5)
@Step(1)
@SeeHint(2)
class ReplicaTimersTest {
  private static final LinkSettings SETTINGS = new LinkSettings(7001, "", "", 30_000, 700, 400);
  private static final String TIMES = "timeout 30000 ms, retry 700 ms, heartbeat 400 ms";
  private static final List<State> CONNECTED =
      List.of(State.PING, State.PSYNC, State.FRAME, State.SNAPSHOT, State.LOADING, State.ONLINE);

  private LinkFixture replica = new LinkFixture(SETTINGS, true);
  private Ticks ticks = new Ticks(this::tick);

  /// Starts over with a link that has reached this state at time t.
  private void enter(State state) {
    replica = new LinkFixture(SETTINGS, true);
    ticks = new Ticks(this::tick);
    replica.link.connected(T);
    if (state != State.PING) {
      replica.handshake();
    }
    replica.receive(
        switch (state) {
          case FRAME -> FULLRESYNC;
          case SNAPSHOT -> FULLRESYNC + "$5\r\nRE";
          case LOADING -> FULLRESYNC + "$5\r\nREDIS";
          case ONLINE -> "+CONTINUE\r\n";
          default -> "";
        });
  }

  private List<String> tick(long after) {
    replica.link.tick(T + after);
    return replica.wire.wanted();
  }

  /// Checks that the link neither connects nor closes before this time.
  private void expectNothingBefore(long time, Check check) {
    check
        .did("ticks up to t + " + (time - 1))
        .expect(List.of())
        .got(ticks.untilConnectOrClose(time - 1));
  }

  /// Ticks until the link connects or closes, which is due at this time.
  private void expectBy(long due, String effect, Check check) {
    check
        .did("ticks up to t + " + (due + LATE_MILLIS))
        .expect(List.of(effect))
        .got(ticks.untilConnectOrClose(due + LATE_MILLIS));
  }

  @Test
  void firstTick_connectsOnce() {
    var check = rule("a new link connects within the retry delay, and waits in state CONNECTING");
    expectBy(700, "connect()", check.did(TIMES));
    check.expect(State.CONNECTING).got(replica.link.state());
    rule("a link that is CONNECTING neither connects again nor sends anything")
        .did(TIMES, "connect(), without a result", "ticks up to t + 5000")
        .expect(List.of())
        .got(Ticks.kinds(ticks.until(5000)));
  }

  @Test
  void connectionAttempt_timesOutFromItsOwnStart() {
    for (int attempt = 1; attempt <= 2; attempt++) {
      String since = (attempt == 1 ? "a new link" : "an attempt fails") + " at t + " + ticks.now();
      var retry = rule("a link that is DOWN connects within the retry delay").did(TIMES, since);
      expectBy(ticks.now() + 700, "connect()", retry);
      long start = ticks.now();
      var check =
          rule("the timeout of a connection attempt counts from the tick that made it")
              .did(TIMES, "connect() at t + " + start + ", without a result");
      expectNothingBefore(start + 30_000, check);
      expectBy(start + 30_000, "close()", check);
    }
  }

  @Test
  void reconnect_isImmediateOnlyAfterBeingOnline() {
    for (State state : CONNECTED) {
      enter(state);
      ticks.until(100);
      replica.link.closed(T + 100, "connection reset");
      var check =
          rule("a link reconnects after retryMillis, and sooner only if it was ONLINE")
              .did(TIMES, "the link breaks in state " + state + " at t + 100");
      check.expect(List.of(), "no effect before a tick").got(replica.wire.wanted());
      if (state != State.ONLINE) {
        expectNothingBefore(800, check);
      }
      expectBy(800, "connect()", check);
    }
  }

  @Test
  void silentPrimary_failsTheLinkUnlessItIsLoading() {
    for (State state : CONNECTED) {
      enter(state);
      var check =
          rule("a silence longer than the timeout fails the link in every state but LOADING")
              .did(TIMES, "state " + state + ", the last bytes came at t");
      boolean fails = state != State.LOADING;
      expectNothingBefore(fails ? 30_000 : 40_000, check);
      if (fails) {
        expectBy(30_000, "close()", check);
      }
      check.expect(fails ? State.DOWN : state).got(replica.link.state());
    }
  }

  @Test
  void heartbeat_dependsOnTheState() {
    for (State state : CONNECTED) {
      enter(state);
      List<Effect> effects = ticks.until(4000);
      String[] did = {TIMES, "state " + state + " since t", "ticks up to t + 4000"};
      boolean isOnline = state == State.ONLINE;
      rule("a heartbeat is a bare \\n, or an ACK if the link is ONLINE")
          .did(did)
          .expect(isOnline ? List.of("send REPLCONF ACK 700") : List.of(), "apart from keepalives")
          .got(withoutKeepalives(effects));
      if (isOnline) {
        var check = rule("an online replica sends an ACK every ackMillis").did(did);
        ticks.expectEvery(400, "send REPLCONF ACK 700", effects, check);
      } else if (state == State.LOADING) {
        var check = rule("a loading replica sends a bare \\n every ackMillis").did(did);
        ticks.expectEvery(400, KEEPALIVE, effects, check);
      }
      var check = rule("heartbeats come at most twice as often as ackMillis asks").did(did);
      ticks.expectNoFlood(400, effects.size(), check);
    }
  }

  private static List<String> withoutKeepalives(List<Effect> effects) {
    return Ticks.kinds(effects).stream().filter(text -> !text.equals(KEEPALIVE)).toList();
  }

  @Test
  void timers_useTheCurrentSettingsAndOffset() {
    enter(State.ONLINE);
    ticks.until(1000);
    replica.receive(SET_A);
    var check =
        rule("each tick uses the offset and the settings of that moment")
            .did(TIMES, "ONLINE at offset 700", "SET a 1 (27 bytes) at t");
    check
        .did("ticks from t + 1000 to t + 2000")
        .expect(List.of("send REPLCONF ACK 727"))
        .got(withoutKeepalives(ticks.until(2000)));
    replica.link.settings(new LinkSettings(7001, "", "", 2500, 700, 400));
    expectBy(3000, "close()", check.did("the timeout is set to 2500 ms"));
  }
}
