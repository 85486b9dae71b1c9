package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Ticks.LATE_MILLIS;
import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.persistence.RespTranscript;
import dev.rediscover.replication.Replica.State;
import dev.rediscover.replication.Ticks.Effect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A primary's heartbeats, and the replicas that it disconnects.
@Exercise("4.9")
@Step(2)
@SeeHint(4)
class PrimaryTimersTest {
  private static final long NEVER = Long.MAX_VALUE;
  private static final String TIMEOUT = "timeout 30000 ms";
  private static final String PING = "send to the stream";

  private final Wire wire = new Wire();
  private WriteStream stream;
  private Primary primary;
  private Ticks ticks;

  /// Starts over at time t, with a primary that has no replicas.
  private void start(long pingMillis, long unsentBytesMax) {
    stream = new WriteStream(id('a'), 1000);
    stream.restart(id('a'), START);
    var defaults = PrimarySettings.DEFAULT;
    primary = new Primary(stream, defaults, wire, wire::newMark);
    primary.tick(T);
    primary.settings(new PrimarySettings(pingMillis, 30_000, NEVER / 2, unsentBytesMax));
    ticks = new Ticks(this::tick);
  }

  /// The backlog is large enough for a flood of PINGs, so that a failure screen can show it.
  private void startWithPingPeriod(long millis) {
    start(millis, 0);
    stream.backlogBytes(1 << 20);
  }

  /// Adds a replica that has been in this state since t, and has been sent everything.
  private Replica add(int number, State state) {
    Replica replica = primary.replica(T, number);
    replica.state = state;
    replica.waitsSinceMillis = T;
    replica.sent = replica.reads() ? stream.offset() : 0;
    return replica;
  }

  private List<String> tick(long after) {
    long offset = stream.offset();
    primary.tick(T + after);
    var effects = new ArrayList<>(wire.wanted());
    if (stream.offset() > offset) {
      effects.add(PING);
    }
    return effects;
  }

  private List<String> streamed() {
    var text = new StringBuilder();
    while (START + text.length() < stream.offset()) {
      text.append(Wire.text(stream.backlog().read(START + text.length(), new Slice())));
    }
    return RespTranscript.of(text.toString());
  }

  private void write(long bytes) {
    stream.backlog().append(Slice.of(new byte[Math.toIntExact(bytes)]));
  }

  /// Checks whether the ticks up to this time disconnect and remove replica 7.
  private void expectDrop(boolean dropped, long end, String rule, String... did) {
    var check = rule(rule).did(did).did("ticks up to t + " + end);
    check.expect(dropped ? List.of("close(7)") : List.of()).got(ticks.untilConnectOrClose(end));
    check.expect(dropped ? 0 : 1, "replicas").got(primary.replicas().size());
  }

  @Test
  void heartbeat_isOnePingInTheStream_andANewlineForWaitingReplicas() {
    startWithPingPeriod(4000);
    add(4, State.HANDSHAKE);
    add(5, State.WAITS);
    add(6, State.SNAPSHOT);
    add(7, State.LOADS);
    add(8, State.ONLINE);
    add(9, State.WAITS);
    String[] did = {
      "ping period 4000 ms, the last at t",
      "4 is in HANDSHAKE, 5 and 9 in WAITS, 6 in SNAPSHOT, 7 in LOADS and 8 ONLINE",
      "ticks up to t + " + (4000 + LATE_MILLIS)
    };
    var direct = new ArrayList<>(Ticks.kinds(ticks.until(4000 + LATE_MILLIS)));
    direct.removeAll(List.of(PING, "send to 4: \n"));
    rule("replicas in WAITS are sent a bare \\n, which would corrupt a snapshot or the stream")
        .did(did)
        .expect(List.of("send to 5: \n", "send to 9: \n"))
        .got(direct);
    var check = rule("a heartbeat adds one PING to the stream, which all replicas share").did(did);
    check.expect(List.of("PING")).got(streamed().stream().distinct().toList());
    ticks.expectNoFlood(4000, streamed().size(), check);
  }

  @Test
  void keepalive_withoutAnOnlineReplica_keepsItsPeriod() {
    startWithPingPeriod(4000);
    add(7, State.WAITS);
    List<Effect> effects = ticks.until(20_000);
    String keepalive = "send to 7: \n";
    var check =
        rule("a replica in WAITS gets a bare \\n every pingMillis, even if none is online")
            .did("ping period 4000 ms, the last at t", "7 is in WAITS", "ticks up to t + 20000");
    ticks.expectEvery(4000, keepalive, effects, check);
    // Redis sends these keepalives once a second, whatever the ping period.
    ticks.expectNoFlood(
        1000, effects.stream().filter(effect -> effect.text().equals(keepalive)).count(), check);
  }

  @Test
  void heartbeat_isDueOnePeriodAfterTheLast() {
    startWithPingPeriod(4000);
    add(7, State.WAITS);
    add(8, State.ONLINE);
    List<Effect> effects = ticks.until(20_000);
    String[] did = {
      "ping period 4000 ms, the last at t", "7 is in WAITS, 8 is ONLINE", "ticks up to t + 20000"
    };
    ticks.expectEvery(
        4000, PING, effects, rule("the stream gets a PING every pingMillis").did(did));
    var waiting = rule("a replica in WAITS gets a bare \\n at least every pingMillis").did(did);
    ticks.expectEvery(4000, "send to 7: \n", effects, waiting);
    var flood = rule("PINGs come at most twice as often as pingMillis asks").did(did);
    ticks.expectNoFlood(4000, streamed().size(), flood);
  }

  @Test
  void nodeThatForwardsAStream_addsNoPing() {
    startWithPingPeriod(NEVER);
    add(7, State.ONLINE);
    ticks.until(20_000);
    rule("with a ping period of Long.MAX_VALUE, no PING is ever due")
        .did("a replica with a sub-replica", "ticks up to t + 20000")
        .expect(List.of())
        .got(streamed());
  }

  @Test
  void timeout_appliesOnlyWhileLoadingOrOnline() {
    String rule = "a replica in LOADS or ONLINE is dropped once its lag exceeds the timeout";
    for (State state : State.values()) {
      String did = "7 is in state " + state + ", with ackedMillis = t";
      start(NEVER, 0);
      add(7, state);
      expectDrop(false, 29_999, rule, TIMEOUT, did);
      // A stalled handshake may time out on either side.
      if (state != State.HANDSHAKE) {
        boolean dropped = state == State.LOADS || state == State.ONLINE;
        expectDrop(dropped, 30_000 + LATE_MILLIS, rule, TIMEOUT, did);
      }
    }
  }

  @Test
  void replicaThatNeverAcknowledges_hasNoTimeout() {
    for (State state : List.of(State.LOADS, State.ONLINE)) {
      start(NEVER, 0);
      add(7, state).isSilent = true;
      expectDrop(
          false,
          90_000,
          "a replica with isSilent never times out",
          TIMEOUT,
          "7 is in state " + state + ", with isSilent");
    }
  }

  @Test
  void keepalive_restartsTheTimeoutOnlyWhileLoading() {
    for (State state : State.values()) {
      start(NEVER, 0);
      Replica replica = add(7, state);
      primary.heard(T + 5000, 7);
      var check =
          rule("a keepalive moves ackedMillis forward in LOADS, but not in ONLINE, and never back")
              .did("7 is in state " + state + ", with ackedMillis = t", "a keepalive at t + 5000");
      // No timeout runs in the other states, so the time does not matter there.
      if (state == State.LOADS || state == State.ONLINE) {
        long expected = state == State.LOADS ? 5000 : 0;
        check.expect(expected, "ackedMillis - t").got(replica.ackedMillis - T);
        primary.heard(T + 2000, 7);
        check
            .did("a keepalive that came at t + 2000")
            .expect(expected, "ackedMillis - t")
            .got(replica.ackedMillis - T);
      }
      rule("a keepalive does not change a replica's state").expect(state).got(replica.state());
    }
  }

  @Test
  void outputBufferLimit_appliesToEveryReplicaThatPinsTheBacklog() {
    String rule = "a replica from SNAPSHOT on is dropped once its unsent bytes exceed the limit";
    for (State state : State.values()) {
      for (int unsent : new int[] {4999, 5001}) {
        start(NEVER, 5000);
        Replica replica = add(7, state);
        replica.isSilent = true;
        write(unsent);
        expectDrop(
            replica.reads() && unsent > 5000,
            LATE_MILLIS,
            rule,
            "a limit of 5000 bytes",
            "replica 7 is in state " + state + ", with isSilent, acked = 0, sent = " + replica.sent,
            unsent + " bytes are written");
      }
    }
  }

  @Test
  void outputBufferLimit_isOffAtZero_andNeverBelowTheCapacity() {
    for (long limit : new long[] {0, 100}) {
      for (int unsent : new int[] {999, 1001}) {
        start(NEVER, limit);
        add(7, State.ONLINE);
        write(unsent);
        expectDrop(
            limit > 0 && unsent > 1000,
            LATE_MILLIS,
            "a limit of 0 is no limit, and any other is raised to the backlog's capacity",
            "a limit of " + limit + " bytes, a capacity of 1000",
            "7 is ONLINE with " + unsent + " unsent bytes");
      }
    }
  }

  @Test
  void replicaThatBreaksBothRules_isDroppedOnce() {
    start(NEVER, 5000);
    add(7, State.ONLINE).ackedMillis = T - 31_000;
    write(3L * Backlog.BLOCK_BYTES);
    String[] did = {
      TIMEOUT, "a limit of 5000 bytes", "7 is ONLINE with a lag of 31 s and three unsent blocks"
    };
    expectDrop(true, LATE_MILLIS, "a replica is dropped at most once", did);
  }
}
