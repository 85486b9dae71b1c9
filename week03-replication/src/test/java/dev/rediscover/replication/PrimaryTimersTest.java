package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.persistence.RespTranscript;
import dev.rediscover.replication.Replica.State;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A primary's heartbeats, and the replicas that it disconnects.
@Exercise("4.9")
@Step(2)
@SeeHint(4)
class PrimaryTimersTest {
  private static final long NEVER = Long.MAX_VALUE;
  private static final String TIMEOUT = "timeout 30000 ms";

  private final WriteStream stream = new WriteStream(id('a'), 1000);
  private final Wire wire = new Wire();
  private final Primary primary =
      StandIns.requireProtocol(new Primary(stream, settings(NEVER, 0), wire, wire::newMark));

  PrimaryTimersTest() {
    stream.restart(id('a'), START);
    primary.tick(T);
  }

  private static PrimarySettings settings(long pingMillis, long unsentBytesMax) {
    return new PrimarySettings(pingMillis, 30_000, NEVER / 2, unsentBytesMax);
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
    primary.tick(T + after);
    return wire.wanted();
  }

  private List<String> streamed() {
    return RespTranscript.of(Wire.text(stream.backlog().read(START, new Slice())));
  }

  private void write(long bytes) {
    stream.backlog().append(Slice.of(new byte[Math.toIntExact(bytes)]));
  }

  /// Checks whether a tick disconnects and removes replica 7, and then removes it in any case.
  private void expectDrop(boolean dropped, long after, String rule, String... did) {
    var check = rule(rule).did(did).did("tick at t + " + after);
    check.expect(dropped ? List.of("close(7)") : List.of()).got(tick(after));
    check.expect(dropped ? 0 : 1, "replicas").got(primary.replicas().size());
    primary.closed(7);
  }

  @Test
  @SeeHint(3)
  void heartbeat_isOnePingInTheStream_andANewlineForWaitingReplicas() {
    primary.settings(settings(4000, 0));
    add(4, State.HANDSHAKE);
    add(5, State.WAITS);
    add(6, State.SNAPSHOT);
    add(7, State.LOADS);
    add(8, State.ONLINE);
    add(9, State.WAITS);
    String[] did = {
      "ping period 4000 ms, the last at t",
      "5 and 9 are in WAITS, and one replica is in each other state",
      "tick at t + 4000"
    };
    rule("only the replicas in WAITS are sent a heartbeat directly, as a bare \\n")
        .did(did)
        .expect(List.of("send to 5: \n", "send to 9: \n"))
        .got(tick(4000));
    rule("a heartbeat adds one PING to the stream, which all replicas share")
        .did(did)
        .expect(List.of("PING"))
        .got(streamed());
  }

  @Test
  @SeeHint(3)
  void heartbeat_isDueOnePeriodAfterTheLast() {
    primary.settings(settings(4000, 0));
    add(7, State.WAITS);
    var check =
        rule("a heartbeat is due pingMillis after the previous one was sent")
            .did("ping period 4000 ms, the last at t", "7 is in WAITS");
    int pings = 0;
    for (long after : new long[] {3999, 4000, 7999, 20_000, 20_001}) {
      boolean due = after % 4000 == 0;
      pings += due ? 1 : 0;
      check
          .did("tick at t + " + after)
          .expect(due ? List.of("send to 7: \n") : List.of())
          .got(tick(after));
      check.expect(pings, "PINGs in the stream").got(streamed().size());
    }
  }

  @Test
  @SeeHint(3)
  void nodeThatForwardsAStream_addsNoPing() {
    add(7, State.ONLINE);
    tick(20_000);
    rule("with a ping period of Long.MAX_VALUE, no PING is ever due")
        .did("a replica with a sub-replica", "tick at t + 20000")
        .expect(List.of())
        .got(streamed());
  }

  @Test
  void timeout_appliesOnlyWhileLoadingOrOnline() {
    String rule = "a replica in LOADS or ONLINE is dropped once its lag exceeds the timeout";
    for (State state : State.values()) {
      String did = "7 is in state " + state + ", with ackedMillis = t";
      add(7, state);
      expectDrop(false, 30_000, rule, TIMEOUT, did);
      add(7, state);
      expectDrop(state == State.LOADS || state == State.ONLINE, 30_001, rule, TIMEOUT, did);
    }
  }

  @Test
  void replicaThatNeverAcknowledges_hasNoTimeout() {
    for (State state : List.of(State.LOADS, State.ONLINE)) {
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
      Replica replica = add(7, state);
      primary.heard(T + 5000, 7);
      var check =
          rule("a keepalive moves ackedMillis forward, and only in state LOADS")
              .did("7 is in state " + state + ", with ackedMillis = t", "a keepalive at t + 5000");
      long expected = state == State.LOADS ? 5000 : 0;
      check.expect(expected, "ackedMillis - t").got(replica.ackedMillis - T);
      primary.heard(T + 2000, 7);
      check
          .did("a keepalive that came at t + 2000")
          .expect(expected, "ackedMillis - t")
          .got(replica.ackedMillis - T);
      check.expect(state).got(replica.state());
      primary.closed(7);
    }
  }

  @Test
  void outputBufferLimit_appliesToEveryReplicaThatPinsTheBacklog() {
    primary.settings(settings(NEVER, 5000));
    String rule = "a replica from SNAPSHOT on is dropped once its unsent bytes exceed the limit";
    for (State state : State.values()) {
      for (int unsent = 5000; unsent <= 5001; unsent++) {
        Replica replica = add(7, state);
        replica.isSilent = true;
        write(unsent);
        String did =
            "replica 7 is in state " + state + ", with isSilent, acked = 0, sent = " + replica.sent;
        boolean dropped = replica.reads() && unsent > 5000;
        expectDrop(dropped, 1, rule, "a limit of 5000 bytes", did, unsent + " bytes are written");
      }
    }
  }

  @Test
  void outputBufferLimit_isOffAtZero_andNeverBelowTheCapacity() {
    for (long limit : new long[] {0, 100}) {
      primary.settings(settings(NEVER, limit));
      for (int unsent = 1000; unsent <= 1001; unsent++) {
        add(7, State.ONLINE);
        write(unsent);
        expectDrop(
            limit > 0 && unsent > 1000,
            1,
            "a limit of 0 is no limit, and any other is raised to the backlog's capacity",
            "a limit of " + limit + " bytes, a capacity of 1000",
            "7 is ONLINE with " + unsent + " unsent bytes");
      }
    }
  }

  @Test
  void replicaThatBreaksBothRules_isDroppedOnce() {
    primary.settings(settings(NEVER, 5000));
    add(7, State.ONLINE);
    write(3L * Backlog.BLOCK_BYTES);
    String[] did = {TIMEOUT, "a limit of 5000 bytes", "7 is ONLINE with three unsent blocks"};
    expectDrop(true, 30_001, "a replica is dropped at most once", did);
  }
}
