package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.FULLRESYNC;
import static dev.rediscover.replication.LinkFixture.SET_A;
import static dev.rediscover.replication.LinkFixture.T;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.ReplicaLink.State;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A replica's reconnects, timeout and heartbeats.
@Exercise(value = "4.9", points = 5)
@Step(1)
@SeeHint(1)
class ReplicaTimersTest {
  private static final LinkSettings SETTINGS = new LinkSettings(7001, "", "", 30_000, 700, 400);
  private static final String TIMES = "timeout 30000 ms, retry 700 ms, heartbeat 400 ms";
  private static final List<State> CONNECTED =
      List.of(State.PING, State.PSYNC, State.FRAME, State.SNAPSHOT, State.LOADING, State.ONLINE);

  private LinkFixture replica = new LinkFixture(SETTINGS, true);

  /// Starts over with a link that has reached this state at time t.
  private void enter(State state) {
    replica = new LinkFixture(SETTINGS, true);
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

  @Test
  void firstTick_connectsOnce() {
    var check = rule("a new link connects at its first tick, and waits in state CONNECTING");
    check.did("tick at t").expect(List.of("connect()")).got(tick(0));
    check.expect(State.CONNECTING).got(replica.link.state());
    check.did("tick at t + 5000").expect(List.of()).got(tick(5000));
  }

  @Test
  void connectionAttempt_timesOutFromItsOwnStart() {
    tick(0);
    var check =
        rule("the timeout of a connection attempt counts from the tick that made it")
            .did(TIMES, "connect() at t, without a result");
    check.did("tick at t + 30000").expect(List.of()).got(tick(30_000));
    check.did("tick at t + 30001").expect(List.of("close()")).got(tick(30_001));
    check.did("tick at t + 30701").expect(List.of("connect()")).got(tick(30_701));
    check.did("tick at t + 60701").expect(List.of()).got(tick(60_701));
  }

  @Test
  void reconnect_isImmediateOnlyAfterBeingOnline() {
    for (State state : CONNECTED) {
      enter(state);
      replica.link.closed(T + 100, "connection reset");
      var check =
          rule("a link that was ONLINE reconnects at the next tick, any other after retryMillis")
              .did(TIMES, "the link breaks in state " + state + " at t + 100");
      check.expect(List.of(), "no effect before a tick").got(replica.wire.wanted());
      long due = state == State.ONLINE ? 100 : 800;
      if (state != State.ONLINE) {
        check.did("tick at t + 799").expect(List.of()).got(tick(799));
      }
      check.did("tick at t + " + due).expect(List.of("connect()")).got(tick(due));
    }
  }

  @Test
  @SeeHint(2)
  void silentPrimary_failsTheLinkUnlessItIsLoading() {
    for (State state : CONNECTED) {
      enter(state);
      var check =
          rule("a silence longer than the timeout fails the link in every state but LOADING")
              .did(TIMES, "state " + state + ", the last bytes came at t");
      tick(30_000);
      check.did("tick at t + 30000").expect(state).got(replica.link.state());
      boolean fails = state != State.LOADING;
      // A misplaced heartbeat breaks a different rule, which has its own test.
      List<String> effects = tick(30_001).stream().filter(it -> !it.startsWith("send ")).toList();
      check.did("tick at t + 30001").expect(fails ? List.of("close()") : List.of()).got(effects);
      check.expect(fails ? State.DOWN : state).got(replica.link.state());
    }
  }

  @Test
  @SeeHint(2)
  void heartbeat_dependsOnTheState() {
    for (State state : CONNECTED) {
      enter(state);
      List<String> heartbeat =
          switch (state) {
            case ONLINE -> List.of("send REPLCONF ACK 700");
            case SNAPSHOT, LOADING -> List.of("send raw: \n");
            default -> List.of();
          };
      rule("the heartbeat is an ACK when ONLINE, a bare \\n in SNAPSHOT and LOADING, or else none")
          .did(TIMES, "state " + state + " since t", "tick at t + 1000")
          .expect(heartbeat)
          .got(tick(1000));
      var check =
          rule("a heartbeat is due ackMillis after the previous one was sent")
              .did(TIMES, "state " + state, "tick at t + 1000");
      check.did("tick at t + 1399").expect(List.of()).got(tick(1399));
      check.did("tick at t + 1400").expect(heartbeat).got(tick(1400));
      check.did("tick at t + 9000").expect(heartbeat).got(tick(9000));
      check.did("tick at t + 9001").expect(List.of()).got(tick(9001));
    }
  }

  @Test
  @SeeHint(2)
  void timers_useTheCurrentSettingsAndOffset() {
    enter(State.ONLINE);
    tick(1000);
    replica.receive(SET_A);
    var check =
        rule("each tick uses the offset and the settings of that moment")
            .did(TIMES, "ONLINE at offset 700", "SET a 1 (27 bytes) at t");
    check.did("tick at t + 2000").expect(List.of("send REPLCONF ACK 727")).got(tick(2000));
    replica.link.settings(new LinkSettings(7001, "", "", 2500, 700, 400));
    check
        .did("the timeout is set to 2500 ms", "tick at t + 3000")
        .expect(List.of("close()"))
        .got(tick(3000));
  }
}
