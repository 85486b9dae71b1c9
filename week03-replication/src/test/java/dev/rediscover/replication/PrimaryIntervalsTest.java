package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.PrimaryFixture.PING;
import static dev.rediscover.replication.Ticks.LATE_MILLIS;

import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.Replica.State;
import dev.rediscover.replication.Ticks.Effect;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A primary's timers and its limit with other settings, and with several replicas.
@Exercise("4.9")
@Step(2)
@SeeHint(4)
class PrimaryIntervalsTest {
  private static final long NEVER = Long.MAX_VALUE;

  /// An interval that does not fit into an `int`.
  private static final long WEEKS = 3_000_000_000L;

  private static final List<State> READING = List.of(State.SNAPSHOT, State.LOADS, State.ONLINE);
  private static final String LIMIT = "a replica is dropped once its unsent bytes exceed the limit";

  private PrimaryFixture node;
  private long now;

  private static PrimarySettings settings(long ping, long timeout, long limit) {
    return new PrimarySettings(ping, timeout, NEVER / 2, limit);
  }

  private void start(long ping, long timeout, long limit) {
    node = new PrimaryFixture(settings(ping, timeout, limit), START);
    now = 0;
  }

  /// Ticks that count from the present. The action runs before each.
  private Ticks ticks(Runnable action) {
    long since = now;
    return new Ticks(after -> {
      now = since + after;
      action.run();
      return node.tick(now);
    });
  }

  private Ticks ticks() {
    return ticks(() -> {});
  }

  /// Checks which replicas the ticks up to this time after t drop.
  private void expectDrops(Ticks ticks, long end, Check check, Integer... numbers) {
    List<String> drops =
        ticks.until(end - now).stream()
            .map(Effect::text)
            .filter(text -> !text.startsWith("send "))
            .sorted()
            .toList();
    check
        .expect(Stream.of(numbers).map(n -> "close(" + n + ")").toList(), "by t + " + end)
        .got(drops);
  }

  private void expectDrops(long end, Check check, Integer... numbers) {
    expectDrops(ticks(), end, check, numbers);
  }

  /// Checks the PINGs for five periods.
  private void expectPings(long period, String... did) {
    var check = rule("the stream gets one PING every pingMillis").did(did);
    check.did("ping period " + period + " ms");
    Ticks ticks = ticks();
    List<Effect> effects = ticks.until(5 * period);
    ticks.expectEvery(period, PING, effects, check);
    ticks.expectNoFlood(
        period, effects.stream().filter(it -> it.text().equals(PING)).count(), check);
  }

  @Test
  void pings_dependNeitherOnTheReplicasNorOnTheirNumber() {
    for (State other : State.values()) {
      for (boolean isSilent : new boolean[] {false, true}) {
        for (int count : new int[] {1, 4}) {
          start(1010, WEEKS, 0);
          node.add(1, other).isSilent = isSilent;
          for (int i = 0; i < count; i++) {
            node.add(2 + i, State.ONLINE).isSilent = isSilent;
          }
          expectPings(
              1010,
              "one replica in " + other + " and " + count + " ONLINE, isSilent = " + isSilent);
        }
      }
    }
  }

  @Test
  void changedPingPeriod_applies() {
    start(1010, WEEKS, 0);
    node.add(7, State.ONLINE);
    long old = 1010;
    expectPings(old, "7 is ONLINE");
    for (long period : new long[] {12_010, 410}) {
      node.primary.settings(settings(period, WEEKS, 0));
      // The heartbeat that is already scheduled may keep its time.
      ticks().until(old);
      expectPings(period, "7 is ONLINE", "the ping period was " + old + " ms before");
      old = period;
    }
    node.primary.settings(settings(NEVER, WEEKS, 0));
    rule("a node that has become a replica adds no PING, which would shift its offsets")
        .did("7 is ONLINE", "the ping period changes from 410 ms to Long.MAX_VALUE")
        .expect(List.of())
        .got(Ticks.kinds(ticks().until(70_000)));
    node.primary.settings(settings(1010, WEEKS, 0));
    expectPings(1010, "7 is ONLINE", "a promotion: the ping period was Long.MAX_VALUE before");
  }

  @Test
  void keepalives_reachEveryWaitingReplica_whateverTheOthersDo() {
    for (State other : State.values()) {
      for (int written : new int[] {0, 27}) {
        start(1010, WEEKS, 0);
        node.add(6, other);
        node.add(7, State.WAITS);
        node.add(8, State.WAITS).isSilent = true;
        Ticks ticks = ticks(() -> node.write(written));
        List<Effect> effects = ticks.until(6000);
        String[] did = {
          "ping period 1010 ms",
          "6 is in state " + other + ", 7 and 8 are in WAITS, and 8 has isSilent",
          written + " bytes are written before every tick"
        };
        for (int number : new int[] {7, 8}) {
          var check = rule("each replica in WAITS gets a bare \\n every pingMillis").did(did);
          ticks.expectEvery(1010, "send to " + number + ": \n", effects, check);
        }
        rule("a bare \\n would corrupt a snapshot or the stream")
            .did(did)
            .expect(false, "a \\n for a replica from SNAPSHOT on")
            .got(READING.contains(other) && Ticks.kinds(effects).contains("send to 6: \n"));
      }
    }
  }

  @Test
  void eachReplica_timesOutFromItsOwnLastSignOfLife() {
    for (long ping : new long[] {410, 9010, NEVER}) {
      for (long limit : new long[] {0, 5000}) {
        start(ping, 3010, limit);
        node.add(1, State.WAITS);
        node.add(2, State.SNAPSHOT);
        node.add(3, State.ONLINE).isSilent = true;
        node.add(4, State.ONLINE);
        node.add(5, State.LOADS);
        node.add(6, State.ONLINE);
        node.add(7, State.LOADS);
        var check =
            rule("each replica that owes a heartbeat times out from its own last one")
                .did("timeout 3010 ms, ping period " + ping + " ms, limit " + limit)
                .did("1 is in WAITS, 2 in SNAPSHOT, 3 has isSilent")
                .did("4 and 6 are ONLINE, 5 and 7 in LOADS");
        expectDrops(2000, check);
        node.primary.ack(T + now, 6, START);
        node.primary.heard(T + now, 7);
        node.primary.heard(T + now, 4);
        check.did("at t + 2000: an ACK from 6, and keepalives from 4 and 7");
        expectDrops(3009, check);
        expectDrops(3010 + LATE_MILLIS, check, 4, 5);
        expectDrops(5009, check);
        expectDrops(5010 + LATE_MILLIS, check, 6, 7);
        expectDrops(20_000, check);
      }
    }
  }

  @Test
  void keepalives_sustainALoadOfAnyLength_butOnlyWhileTheyAreNew() {
    start(1010, 3010, 0);
    node.add(7, State.LOADS);
    var check =
        rule("a loading replica's timeout counts from its latest keepalive")
            .did("timeout 3010 ms", "7 is in LOADS, with keepalives up to t + 20000");
    expectDrops(ticks(() -> node.primary.heard(T + now, 7)), 20_000, check);
    check.did("the last keepalive is reported again before every tick");
    Runnable repeat = () -> node.primary.heard(T + 20_000, 7);
    expectDrops(ticks(repeat), 23_009, check);
    expectDrops(ticks(repeat), 23_010 + LATE_MILLIS, check, 7);
  }

  @Test
  void changedTimeout_appliesToConnectedReplicas() {
    for (State state : List.of(State.LOADS, State.ONLINE)) {
      for (long timeout : new long[] {1010, 70_010}) {
        start(410, 3000, 0);
        node.add(7, state);
        var check =
            rule("a changed timeout applies to the silence that has already begun")
                .did("timeout 3000 ms", "7 is in state " + state + ", with ackedMillis = t");
        expectDrops(500, check);
        node.primary.settings(settings(410, timeout, 0));
        check.did("at t + 500, the timeout is set to " + timeout + " ms");
        expectDrops(timeout - 1, check);
        expectDrops(timeout + LATE_MILLIS, check, 7);
      }
    }
  }

  @Test
  void limit_countsEachReplicasOwnUnsentBytes() {
    for (State state : READING) {
      for (long limit : new long[] {5000, 4_500_000_000L}) {
        start(10_000, 30_000, limit);
        node.add(6, state).sent -= limit - 100;
        node.add(7, state).sent -= limit + 100;
        node.add(8, state).sent -= limit + 100;
        node.add(9, state).acked = 0;
        var check =
            rule(LIMIT)
                .did("a limit of " + limit + " bytes, and four replicas in state " + state)
                .did("6 is 100 bytes below the limit, and 7 and 8 are 100 bytes above it")
                .did("9 has been sent everything, but has acknowledged nothing");
        expectDrops(LATE_MILLIS, check, 7, 8);
        node.write(200);
        expectDrops(2 * LATE_MILLIS, check.did("200 bytes are written"), 6);
      }
    }
  }

  @Test
  void changedLimitOrCapacity_appliesToConnectedReplicas() {
    // Each row has a limit and a capacity. With 3000 unsent bytes, only the last drops a replica.
    long[][] rows = {{5000, 1000}, {0, 1000}, {2000, 4000}, {NEVER, 1000}, {2000, 2500}};
    for (State state : READING) {
      start(NEVER, 30_000, 5000);
      node.add(7, state);
      node.stream.backlog().keepFrom(START);
      node.write(3000);
      var check =
          rule("the current limit applies: 0 is none, and any other is at least the capacity")
              .did("7 is in state " + state + ", with 3000 unsent bytes");
      for (int i = 0; i < rows.length; i++) {
        node.primary.settings(settings(NEVER, 30_000, rows[i][0]));
        node.stream.backlogBytes(rows[i][1]);
        check.did("at t + " + now + ": a limit of " + rows[i][0] + ", a capacity of " + rows[i][1]);
        if (i < rows.length - 1) {
          expectDrops(now + LATE_MILLIS, check);
        } else {
          expectDrops(now + LATE_MILLIS, check, 7);
        }
      }
    }
  }

  @Test
  void droppedReplica_isDroppedOnce_andReleasesTheBacklog() {
    for (State state : List.of(State.LOADS, State.ONLINE)) {
      for (String fault : List.of("late", "slow", "late and slow")) {
        start(NEVER, 30_000, fault.contains("slow") ? 5000 : 0);
        node.add(7, state).ackedMillis -= fault.contains("late") ? 31_000 : 0;
        node.stream.backlog().keepFrom(START);
        node.write(3 * Backlog.BLOCK_BYTES);
        var check =
            rule("a replica is dropped once, which frees the backlog that it pinned")
                .did("7 is in state " + state + ", pins three blocks, and is too " + fault);
        expectDrops(1000, check, 7);
        check.expect(false, "holds(" + START + ")").got(node.stream.backlog().holds(START));
      }
    }
  }
}
