package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Step;
import dev.rediscover.persistence.RespTranscript;
import dev.rediscover.replication.Replica.State;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// The state that each of the primary's steps leaves for the next. The tests read and set it
/// directly, so that a mistake fails in its own step.
@Exercise("4.2")
class PrimaryStateTest {
  private static final long T = 1_700_000_000_123L;
  private static final int BLOCK = Backlog.BLOCK_BYTES;
  private static final long DELAY = 1000;

  private final WriteStream stream = new WriteStream(id('a'), 1000);
  private final Wire wire = new Wire();
  private final Primary primary =
      StandIns.forPsyncAndTimers(
          new Primary(
              stream, new PrimarySettings(Long.MAX_VALUE, 60_000, DELAY, 0), wire, wire::newMark));

  private Replica replica(int number) {
    return primary.replica(T, number);
  }

  private List<Object> each(Function<Replica, Object> property) {
    return primary.replicas().stream().map(property).toList();
  }

  private void write(int bytes) {
    stream.backlog().append(Slice.of(new byte[bytes]));
  }

  /// Writes `SET k v`, and returns the commands that this adds to the stream.
  private List<String> set() {
    long offset = stream.offset();
    stream.append(0, WriteStream.command("SET", "k", "v"));
    return RespTranscript.of(Wire.text(stream.backlog().read(offset, new Slice())));
  }

  /// Lets these replicas wait until their snapshot is due, at time [#T].
  private void requestSnapshot(int... numbers) {
    for (int number : numbers) {
      primary.psync(T - DELAY, number, "?", -1);
    }
    primary.tick(T);
    wire.wanted();
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void sharedSnapshot_hasOneMarkAndOneOffset() {
    write(50);
    requestSnapshot(7, 8);
    String did = "replicas 7 and 8 share a snapshot at offset 50";
    rule("a snapshot has one mark, which is announced to all its replicas")
        .did(did)
        .expect(wire.markOf(7), "the mark of 7")
        .got(wire.markOf(8), "the mark of 8");
    var check = rule("every waiting replica enters SNAPSHOT at the current offset").did(did);
    check.expect(List.of(State.SNAPSHOT, State.SNAPSHOT)).got(each(Replica::state));
    check.expect(List.of(50L, 50L), "sent").got(each(Replica::sent));
    rule("starting a snapshot acknowledges nothing")
        .did(did)
        .expect(List.of(0L, 0L), "acked")
        .got(each(Replica::acked));
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void runningSnapshot_keepsItsMark() {
    requestSnapshot(7);
    requestSnapshot(8);
    StarterField.of(primary, "mark")
        .ifPresent(mark ->
            rule("the field mark holds the announced mark for as long as its snapshot runs")
                .did("a snapshot begins for replica 7", "replica 8: PSYNC ? -1", "tick")
                .expect(wire.markOf(7))
                .got(mark.get()));
  }

  @Test
  @Step(4)
  @SeeHint(2)
  void runningSnapshot_withoutReplicas_stillDelaysTheNext() {
    requestSnapshot(7);
    primary.closed(7);
    requestSnapshot(8);
    rule("only one snapshot runs at a time, even if its replicas have disconnected")
        .did("a snapshot begins for replica 7", "7 disconnects", "8: PSYNC ? -1", "tick")
        .expect(State.WAITS)
        .got(replica(8).state());
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void secondSnapshot_hasANewMark_andRepeatsTheSelect() {
    requestSnapshot(7);
    set();
    // Ends the snapshot without the code of step 5.
    var field = StarterField.of(primary, "snapshotRuns");
    if (field.isEmpty()) {
      return;
    }
    field.get().set(false);
    replica(7).state = State.LOADS;
    requestSnapshot(8);
    String[] did = {"a snapshot for 7", "SET k v", "snapshotRuns is cleared", "a snapshot for 8"};
    rule("every snapshot takes a new mark from marks.get()")
        .did(did)
        .expectThat("a mark other than that of 7", String.class, it -> !it.equals(wire.markOf(7)))
        .got(wire.markOf(8));
    rule("every snapshot makes the stream repeat its SELECT")
        .did(did)
        .did("SET k v")
        .expect(List.of("SELECT 0", "SET k v"))
        .got(set());
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void newSnapshot_leavesEarlierReplicasUnchanged() {
    replica(6).state = State.ONLINE;
    replica(7).state = State.LOADS;
    stream.backlog().keepFrom(0);
    write(50_000);
    requestSnapshot(8);
    String[] did = {"6 is ONLINE and 7 in LOADS, at offset 0", "a snapshot for 8 at offset 50000"};
    var check = rule("a new snapshot changes only the replicas in state WAITS").did(did);
    check.expect(List.of(State.ONLINE, State.LOADS, State.SNAPSHOT)).got(each(Replica::state));
    check.expect(List.of(0L, 0L, 50_000L), "sent").got(each(Replica::sent));
    rule("the backlog stays pinned at the lowest sent offset of all replicas")
        .did(did)
        .expect(0L, "first()")
        .got(stream.backlog().first());
  }

  @Test
  @Step(4)
  @SeeHint(2)
  void noSnapshotDue_changesNothing() {
    replica(6).state = State.ONLINE;
    replica(7).state = State.LOADS;
    set();
    primary.tick(T);
    primary.psync(T, 8, "?", -1);
    var check =
        rule("maybeBeginSnapshot() does nothing until a replica in WAITS is due")
            .did(
                "snapshot delay 1000 ms",
                "6 is ONLINE, 7 in LOADS",
                "SET k v",
                "tick",
                "8: PSYNC ? -1");
    check.expect(List.of()).got(wire.wanted());
    check.did("SET k v").expect(List.of("SET k v"), "no repeated SELECT").got(set());
  }

  @Test
  @Step(4)
  @SeeHint(2)
  void longestWait_makesTheSnapshotDue() {
    replica(7);
    primary.psync(T, 8, "?", -1);
    primary.psync(T + DELAY, 7, "?", -1);
    rule("a snapshot is due once any replica has been in WAITS for the delay")
        .did(
            "snapshot delay 1000 ms",
            "7 connects before 8",
            "8: PSYNC at t",
            "7: PSYNC at t + 1000")
        .expect(List.of(State.SNAPSHOT, State.SNAPSHOT))
        .got(each(Replica::state));
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void snapshotEnded_restartsItsReplicasTimeouts_andKeepsTheirOffsets() {
    replica(6).state = State.ONLINE;
    write(50);
    requestSnapshot(7, 8);
    write(20);
    primary.snapshotEnded(T + 500, true);
    String[] did = {
      "6 is ONLINE at offset 0 since t",
      "a snapshot for 7 and 8 at offset 50",
      "20 bytes are written",
      "the snapshot ends at t + 500"
    };
    var check =
        rule("the snapshot's replicas, and no others, enter LOADS with a new timeout").did(did);
    check.expect(List.of(State.ONLINE, State.LOADS, State.LOADS)).got(each(Replica::state));
    check
        .expect(List.of(500L, 0L, 0L), "ms since ackedMillis")
        .got(each(it -> it.lagMillis(T + 500)));
    rule("a replica's stream starts where its snapshot began, not where it ended")
        .did(did)
        .expect(List.of(0L, 50L, 50L), "sent")
        .got(each(Replica::sent));
    rule("acked is the highest offset that the replica itself has acknowledged")
        .did(did)
        .expect(List.of(0L, 0L, 0L), "acked")
        .got(each(Replica::acked));
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void everyAck_restartsTheTimeout_andKeepsSent() {
    write(100);
    int number = 0;
    for (State state : List.of(State.ONLINE, State.LOADS, State.SNAPSHOT)) {
      Replica replica = replica(++number);
      replica.state = state;
      replica.sent = 50;
      long now = T;
      long highest = 0;
      String did = "a replica in state " + state + " with sent = 50";
      for (long offset : new long[] {30, 30, 20, 70}) {
        now += 1000;
        highest = Math.max(highest, offset);
        primary.ack(now, number, offset);
        did += ", ACK " + offset;
        rule("every ACK restarts the timeout, even if its offset has not advanced")
            .did(did)
            .expect(0L, "ms since ackedMillis")
            .got(replica.lagMillis(now));
        rule("acked is the highest offset that the replica has acknowledged")
            .did(did)
            .expect(highest, "acked")
            .got(replica.acked());
        rule("an ACK never changes sent").did(did).expect(50L, "sent").got(replica.sent());
      }
    }
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void firstAck_atOffsetZero_bringsOnlyItsReplicaOnline() {
    requestSnapshot(7, 8);
    write(50);
    primary.snapshotEnded(T, true);
    primary.ack(T, 7, 0);
    rule("a replica in LOADS becomes ONLINE with its own ACK, whatever the offset")
        .did("a snapshot for 7 and 8 at offset 0", "50 bytes are written", "it ends", "7: ACK 0")
        .expect(List.of(State.ONLINE, State.LOADS))
        .got(each(Replica::state));
    replica(7).sent = 50;
    primary.ack(T, 8, 0);
    rule("an ACK never changes sent")
        .did("7 has been sent the 50 bytes", "8: ACK 0")
        .expect(List.of(50L, 0L), "sent")
        .got(each(Replica::sent));
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void next_offersTheStreamOnlyInStateOnline() {
    write(50);
    for (State state : State.values()) {
      replica(7).state = state;
      Slice into = Slice.of("old bytes");
      primary.next(7, into);
      rule("next() points `into` at an ONLINE replica's unsent bytes, and otherwise empties it")
          .did("replica 7 is in state " + state + " with 50 unsent bytes", "next(7, a used slice)")
          .expect(state == State.ONLINE ? 50 : 0, "bytes")
          .got(into.length());
    }
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void sent_releasesOnlyWhatNoReplicaNeeds() {
    requestSnapshot(7, 8);
    primary.snapshotEnded(T, true);
    primary.ack(T, 7, 0);
    primary.ack(T, 8, 0);
    write(3 * BLOCK);
    var check =
        rule("after sent(), the backlog is pinned at the lowest sent offset of all replicas")
            .did(
                "a capacity of 1,000 bytes",
                "7 and 8 are ONLINE at offset 0",
                "three blocks are written");
    for (int number : new int[] {7, 8}) {
      primary.sent(number, BLOCK);
      check
          .did("sent(" + number + ", " + BLOCK + ")")
          .expect(number == 7 ? 0L : BLOCK, "first()")
          .got(stream.backlog().first());
    }
    rule("bytes that a socket has accepted are not acknowledged yet")
        .did("7 and 8: ACK 0", "each is sent one block")
        .expect(List.of(0L, 0L), "acked")
        .got(each(Replica::acked));
  }

  @Test
  @Exercise("4.3")
  @SeeHint(3)
  void psync_atTheEdgesOfTheBacklog() {
    stream.restart(id('a'), 1000);
    write(500);
    for (int asked : new int[] {1000, 1001, 1501, 1502}) {
      primary.psync(T, 7, id('a'), asked);
      boolean held = asked == 1001 || asked == 1501;
      long offset = held ? asked - 1 : 0;
      rule("goesOn() accepts byte n + 1 if the backlog holds offset n, or else changes nothing")
          .did("a backlog from 1000 to 1500", "snapshot delay 1000 ms", "PSYNC <id a> " + asked)
          .expect(List.of(held ? State.ONLINE : State.WAITS, offset, offset), "state, sent, acked")
          .got(List.of(replica(7).state(), replica(7).sent(), replica(7).acked()));
      primary.closed(7);
    }
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void snapshot_ofAnEmptyStream_pinsTheBacklog() {
    requestSnapshot(7);
    write(3 * BLOCK);
    rule("from the moment a snapshot begins, the backlog keeps every write")
        .did("a capacity of 1,000 bytes", "a snapshot at offset 0", "three blocks are written")
        .expect(0L, "first()")
        .got(stream.backlog().first());
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void snapshot_amongReplicasInOtherStates_waitsAndThenRepeatsTheSelect() {
    set();
    replica(4);
    replica(5).state = State.LOADS;
    replica(6).state = State.ONLINE;
    replica(7).state = State.ONLINE;
    replica(7).sent = 23;
    for (int number = 7; number <= 9; number++) {
      primary.psync(T, number, "?", -1);
    }
    String[] did = {
      "SET k v", "4 is in HANDSHAKE, 5 in LOADS, 6 and 7 are ONLINE", "7, 8 and 9: PSYNC ? -1"
    };
    rule("no snapshot begins before the delay, however many replicas wait")
        .did(did)
        .expect(List.of())
        .got(wire.wanted());
    primary.tick(T + 30 * DELAY);
    var check =
        rule("every waiting replica's stream starts at the current offset, with a SELECT")
            .did(did)
            .did("tick long after the delay");
    check.expect(List.of(0L, 0L, 0L, 50L, 50L, 50L), "sent").got(each(Replica::sent));
    check.did("SET k v").expect(List.of("SELECT 0", "SET k v")).got(set());
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void snapshotEnded_inEveryCase_startsTheNextExactlyWhenDue() {
    for (boolean whole : new boolean[] {true, false}) {
      for (boolean connected : new boolean[] {true, false}) {
        for (long waited : new long[] {DELAY - 1, DELAY}) {
          replica(4);
          replica(5).state = State.LOADS;
          replica(6).state = State.ONLINE;
          requestSnapshot(7);
          primary.psync(T, 8, "?", -1);
          if (!connected) {
            primary.closed(7);
          }
          primary.snapshotEnded(T + waited, whole);
          primary.closed(7);
          var check =
              rule("snapshotEnded() affects only its replicas, and the next starts when due")
                  .did(
                      "4 is in HANDSHAKE, 5 in LOADS, 6 is ONLINE",
                      "a snapshot for 7" + (connected ? "" : ", which disconnects"),
                      "8 has waited " + waited + " ms of a 1000 ms delay",
                      "snapshotEnded(" + whole + ")");
          check
              .expect(
                  List.of(
                      State.HANDSHAKE,
                      State.LOADS,
                      State.ONLINE,
                      waited < DELAY ? State.WAITS : State.SNAPSHOT),
                  "4, 5, 6 and 8")
              .got(each(Replica::state));
          check
              .expect(waited, "ms since the ackedMillis of 5")
              .got(replica(5).lagMillis(T + waited));
          primary.tick(T + DELAY);
          check.did("tick after the delay").expect(State.SNAPSHOT, "8").got(replica(8).state());
          primary.snapshotEnded(T + DELAY, true);
          primary.closeAll("the next round begins");
        }
      }
    }
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void snapshotEnded_withNoReplicaLeft_allowsTheNext() {
    requestSnapshot(7);
    for (boolean whole : new boolean[] {true, false}) {
      primary.closed(7);
      primary.snapshotEnded(T, whole);
      requestSnapshot(7);
      rule("a snapshot ends even if no replica is connected")
          .did("the only replica disconnects", "snapshotEnded(" + whole + ")", "PSYNC ? -1", "tick")
          .expect(State.SNAPSHOT)
          .got(replica(7).state());
    }
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void ack_inEveryState_withAnyOffset() {
    write(100);
    requestSnapshot(6);
    for (State state : State.values()) {
      for (long offset : new long[] {0, 20, 30, 50, 100, 101}) {
        for (long after : new long[] {0, 1, 70_000}) {
          Replica replica = replica(7);
          replica.state = state;
          replica.sent = 50;
          replica.acked = 30;
          primary.ack(T + after, 7, offset);
          rule("an ACK keeps the highest offset, restarts the timeout and ends LOADS")
              .did(
                  "a snapshot runs for 6",
                  "7 is in state " + state + " with sent = 50, acked = 30",
                  "7: ACK " + offset + " after " + after + " ms")
              .expect(
                  List.of(
                      state == State.LOADS ? State.ONLINE : state, 50L, Math.max(30, offset), 0L),
                  "state, sent, acked, lag")
              .got(
                  List.of(
                      replica.state(),
                      replica.sent(),
                      replica.acked(),
                      replica.lagMillis(T + after)));
          primary.closed(7);
        }
      }
    }
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void sent_keepsWhatAnotherReplicaNeeds_inEveryState() {
    for (State state : State.values()) {
      stream.restart(id('a'), 0);
      stream.backlog().keepFrom(0);
      replica(7).state = State.ONLINE;
      replica(8).state = state;
      write(2 * BLOCK + 1000);
      var check =
          rule("the backlog is pinned at the lowest sent offset in SNAPSHOT, LOADS or ONLINE")
              .did(
                  "7 is ONLINE and 8 in state " + state + ", at offset 0",
                  "two blocks and 1,000 bytes are written");
      long sent = 0;
      for (int bytes : new int[] {0, BLOCK - 1, 1, BLOCK, 1000}) {
        primary.sent(7, bytes);
        sent += bytes;
        check
            .did("sent(7, " + bytes + ")")
            .expect(List.of(sent, 0L), "sent")
            .got(each(Replica::sent));
        check
            .expect(replica(8).reads() ? 0L : sent / BLOCK * BLOCK, "first()")
            .got(stream.backlog().first());
      }
      write(3 * BLOCK);
      check
          .did("three more blocks are written")
          .expect(true, "holds(" + sent + ")")
          .got(stream.backlog().holds(sent));
      primary.closeAll("the next round begins");
    }
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void next_dependsOnlyOnTheReplicasSentOffset() {
    write(50);
    requestSnapshot(6);
    Replica replica = replica(7);
    replica.state = State.ONLINE;
    for (int sent : new int[] {0, 49, 50}) {
      for (int acked : new int[] {0, 49, 50}) {
        replica.sent = sent;
        replica.acked = acked;
        Slice into = Slice.of("old bytes");
        primary.next(7, into);
        rule("next() points `into` at the unsent bytes of an ONLINE replica")
            .did(
                "a snapshot runs for 6 at offset 50",
                "7 has sent = " + sent + ", acked = " + acked,
                "next(7, a used slice)")
            .expect(50 - sent, "bytes")
            .got(into.length());
      }
    }
  }

  @Test
  @Exercise("4.3")
  @SeeHint(3)
  void psync_fromOffsetZero_duringAnotherReplicasSnapshot() {
    for (int bytes : new int[] {0, 3 * BLOCK}) {
      write(bytes);
      for (long asked : new long[] {1, stream.offset() + 1, 0, -1}) {
        primary.psync(T, 7, id('a'), asked);
        var check =
            rule("a partial resync depends only on the ID and the backlog's range")
                .did(
                    "a backlog from 0 to "
                        + bytes
                        + (bytes == 0 ? "" : ", pinned by a running snapshot"),
                    "PSYNC <id a> " + asked);
        check.expect(asked > 0 ? State.ONLINE : State.WAITS).got(replica(7).state());
        check
            .expect(asked > 0 ? List.of("send to 7: +CONTINUE <id a>\r\n") : List.of())
            .got(wire.wanted());
        primary.closed(7);
      }
      requestSnapshot(6);
    }
  }

  @Test
  @Exercise("4.5")
  @SeeHint(2)
  void counts_inEveryState_atTheSmallestOffsetsAndLags() {
    rule("the primary never counts itself")
        .did("no replicas", "acknowledged(0)", "inTouch(t, 0)")
        .expect(List.of(0, 0))
        .got(List.of(primary.acknowledged(0), primary.inTouch(T, 0)));
    for (long value = 0; value <= 1; value++) {
      for (State state : State.values()) {
        replica(7).state = state;
        replica(7).sent = value;
        replica(7).acked = value;
        boolean online = state == State.ONLINE;
        for (long limit : new long[] {0, 1, 2}) {
          String did = "a replica in state " + state + " acknowledged " + value + " at t";
          rule("acknowledged() counts the ONLINE replicas that have reached the offset")
              .did(did, "acknowledged(" + limit + ")")
              .expect(online && value >= limit ? 1 : 0)
              .got(primary.acknowledged(limit));
          rule("inTouch() counts the ONLINE replicas whose last ACK is at most lagMillisMax old")
              .did(did, "inTouch(t + " + value + ", " + limit + ")")
              .expect(online && value <= limit ? 1 : 0)
              .got(primary.inTouch(T + value, limit));
        }
      }
      write(1);
    }
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void snapshot_withAnyDelay_includesEveryWaitingReplica() {
    for (long delay : new long[] {1, 1500, 90_000, 1L << 32}) {
      var node = new Primary(stream, new PrimarySettings(1, 1, 0, 0), wire, wire::newMark);
      StandIns.forPsyncAndTimers(node);
      node.settings(new PrimarySettings(Long.MAX_VALUE, 60_000, delay, 0));
      for (int number = 0; number < 20; number++) {
        node.psync(0, 100 * number, "?", -1);
      }
      for (long now = delay - 1; now <= delay; now++) {
        node.tick(now);
        rule("all waiting replicas enter SNAPSHOT once the delay has passed")
            .did("a delay of " + delay + " ms", "20 replicas: PSYNC at 0", "tick at " + now)
            .expect(List.of(now < delay ? State.WAITS : State.SNAPSHOT), "distinct states")
            .got(node.replicas().stream().map(Replica::state).distinct().toList());
      }
    }
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void ack_comparesAll64BitsOfTheOffset() {
    stream.restart(id('a'), 1L << 60);
    replica(7).state = State.ONLINE;
    replica(7).sent = stream.offset();
    long highest = 0;
    for (long offset : new long[] {1L << 31, 1L << 32, 5, 1L << 59, (1L << 59) + 1}) {
      var check =
          rule("acked is the highest acknowledged offset")
              .did("acked = " + highest, "ACK " + offset);
      primary.ack(T, 7, offset);
      highest = Math.max(highest, offset);
      check.expect(highest).got(replica(7).acked());
    }
  }

  @Test
  @Exercise("4.5")
  @SeeHint(2)
  void counts_ofManyReplicas_withAnyLimit() {
    write(20);
    for (long unit : new long[] {1, 7001, 1L << 31}) {
      for (int number = 0; number < 20; number++) {
        Replica replica = replica(number);
        replica.state = State.ONLINE;
        replica.sent = 20;
        replica.acked = number * 7L % 20;
        replica.ackedMillis = T - replica.acked * unit;
      }
      var check =
          rule("every ONLINE replica that meets the limit counts")
              .did("20 replicas with acked = 0 to 19 and a lag of acked * " + unit + " ms");
      for (int i = 0; i < 20; i++) {
        check.expect(20 - i, "acknowledged(" + i + ")").got(primary.acknowledged(i));
        check.expect(i + 1, "inTouch(t, " + i * unit + ")").got(primary.inTouch(T, i * unit));
      }
    }
  }
}
