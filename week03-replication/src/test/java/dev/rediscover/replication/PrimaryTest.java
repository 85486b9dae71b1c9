package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.persistence.RespTranscript;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The primary's side of replication. Neither its offsets nor its clock fit in 32 bits.
@Exercise(value = "4.2", points = 4)
class PrimaryTest {
  private static final long START = 5_000_000_000L;

  /// The time at which a test starts, which the failure screens call t.
  private static final long T = 1_700_000_000_123L;

  private static final String BEGIN = "beginSnapshot()";

  private final WriteStream stream = streamAtStart(1 << 20);
  private final Wire wire = new Wire();
  private final Primary primary =
      StandIns.forPsyncAndTimers(
          new Primary(
              stream, new PrimarySettings(10_000, 60_000, 0, 100_000), wire, this::newMark));
  private int marksTaken;

  private String newMark() {
    marksTaken++;
    return wire.newMark();
  }

  private static WriteStream streamAtStart(long backlogBytes) {
    var made = new WriteStream(id('a'), backlogBytes);
    made.restart(id('a'), START);
    return made;
  }

  private void set(String key) {
    stream.append(0, WriteStream.command("SET", key, "v"));
  }

  /// The commands that a replica's socket gets if it takes all it is offered.
  private List<String> taken(int replica) {
    StringBuilder all = new StringBuilder();
    Slice piece = primary.next(replica, new Slice());
    while (!piece.isEmpty()) {
      all.append(Wire.text(piece));
      if (all.length() > stream.offset() - START) {
        rule("next() continues after the bytes that sent() reported, so none is sent twice")
            .did("next(" + replica + ") and sent(" + replica + ") in a loop")
            .expect("at most " + (stream.offset() - START) + " bytes")
            .got(all.length() + " bytes");
      }
      primary.sent(replica, piece.length());
      primary.next(replica, piece);
    }
    return RespTranscript.of(all.toString());
  }

  /// Takes a replica through a full resync.
  private void follow(int replica) {
    primary.psync(T, replica, "?", -1);
    primary.snapshotEnded(T, true);
    primary.ack(T, replica, stream.offset());
    wire.wanted();
  }

  /// The effects of starting a snapshot for these replicas.
  private static List<String> fullResync(long offset, int... replicas) {
    List<String> effects = new ArrayList<>();
    for (int replica : replicas) {
      effects.add("send to " + replica + ": +FULLRESYNC <id a> " + offset + "\r\n");
      effects.add("send to " + replica + ": $EOF:<mark>\r\n");
    }
    effects.add(BEGIN);
    return effects;
  }

  private List<String> states() {
    return primary.replicas().stream().map(it -> it.number() + " " + it.state()).toList();
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void fullResync_startsAtTheCurrentOffset() {
    set("a");
    primary.replica(T, 6);
    primary.psync(T, 7, "?", -1);

    String[] did = {"SET a v", "6 is in its handshake", "7: PSYNC ? -1"};
    rule("a waiting replica gets +FULLRESYNC and the $EOF: line before beginSnapshot() is called")
        .did(did)
        .expect(fullResync(stream.offset(), 7))
        .got(wire.wanted());
    rule("the replicas in state WAITS enter SNAPSHOT, and no others")
        .did(did)
        .expect(List.of("6 HANDSHAKE", "7 SNAPSHOT"))
        .got(states());
    rule("a replica's stream starts at the offset where its snapshot began")
        .did(did)
        .expect(stream.offset(), "sent")
        .got(primary.replica(T, 7).sent());
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void fullResync_makesTheStreamRepeatItsSelect() {
    set("a");
    long offset = stream.offset();
    primary.psync(T, 7, "?", -1);
    set("b");

    rule("the first write after a snapshot begins is preceded by a SELECT")
        .did("SET a v", "replica 7: PSYNC ? -1", "SET b v")
        .expect(List.of("SELECT 0", "SET b v"))
        .got(RespTranscript.of(Wire.text(stream.backlog().read(offset, new Slice()))));
  }

  @Test
  @Step(4)
  @SeeHint(2)
  void fullResync_waitsWhileASnapshotRuns() {
    primary.psync(T, 7, "?", -1);
    primary.psync(T + 1, 8, "?", -1);
    primary.tick(T + 2);

    rule("only one snapshot runs at a time")
        .did("replica 7: PSYNC ? -1", "replica 8: PSYNC ? -1", "tick")
        .expect(List.of("7 SNAPSHOT", "8 WAITS"))
        .got(states());
  }

  @Test
  @Step(4)
  @SeeHint(3)
  void fullResync_afterTheDelay_pinsTheBacklog() {
    stream.backlogBytes(1000);
    primary.settings(new PrimarySettings(10_000, 60_000, 5000, 0));
    primary.replica(T, 6);
    primary.psync(T, 7, "?", -1);
    String[] did = {"snapshot delay 5000 ms", "6 is in its handshake", "7: PSYNC ? -1"};
    rule("only a replica in state WAITS can make a snapshot due")
        .did(did)
        .expect(List.of())
        .got(wire.wanted());
    primary.tick(T + 5000);
    long begun = primary.replica(T, 7).sent();
    write(stream, 1000);

    rule("from the moment a snapshot begins, the backlog keeps every write")
        .did(did)
        .did("tick 5000 ms later", "a backlog of 1,000 bytes receives 1,000 writes")
        .expect(true, "holds(" + begun + ")")
        .got(stream.backlog().holds(begun));
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void nextSnapshot_hasANewMark_andLeavesLoadingReplicasAlone() {
    primary.psync(T, 7, "?", -1);
    primary.snapshotEnded(T, true);
    wire.wanted();
    primary.psync(T, 8, "?", -1);
    wire.wanted();
    primary.snapshotEnded(T, true);

    String[] did = {"a snapshot for 7, which is still loading it", "a snapshot for 8"};
    rule("a snapshot's mark is sent only to the replicas in state SNAPSHOT")
        .did(did)
        .expect(List.of("send to 8: <mark>"))
        .got(wire.wanted());
    rule("every snapshot takes a new mark from marks.get()")
        .did(did)
        .expectThat("at least 2 marks taken", Integer.class, n -> n >= 2)
        .got(marksTaken);
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void ack_bringsOnlyALoadingReplicaOnline() {
    String did = oneInEachStateButOnline(T);
    for (int replica = 6; replica <= 9; replica++) {
      primary.ack(T, replica, START);
    }

    rule("an ACK makes a replica ONLINE only in state LOADS")
        .did(did, "each sends an ACK")
        .expect(List.of("6 ONLINE", "7 SNAPSHOT", "8 WAITS", "9 HANDSHAKE"))
        .got(states());
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void next_withNothingToSend_emptiesAReusedSlice() {
    primary.psync(T, 7, "?", -1);
    for (int replica : new int[] {7, 8}) {
      Slice into = Slice.of("old bytes");
      primary.next(replica, into);

      rule("next() makes `into` empty for a replica that is unknown or not ONLINE")
          .did("7 is in state SNAPSHOT, 8 is unknown", "next(" + replica + ", a used slice)")
          .expect("", "the slice's content")
          .got(Wire.text(into));
    }
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void newReplica_getsASnapshot() {
    primary.psync(T, 7, "?", -1);

    rule("a full resync sends +FULLRESYNC and the $EOF: line, and then calls beginSnapshot()")
        .did("replica 7: PSYNC ? -1")
        .expect(fullResync(START, 7))
        .got(wire.wanted());
    primary.snapshotBytes(Slice.of("REDIS"));
    rule("a replica that is being sent a snapshot is in state SNAPSHOT")
        .did("replica 7: PSYNC ? -1")
        .expect(List.of("7 SNAPSHOT"))
        .got(states());
    primary.snapshotEnded(T, true);
    rule("a snapshot ends with the mark that its $EOF: line announced, without \\r\\n")
        .did("replica 7: PSYNC ? -1", "snapshotBytes(REDIS)", "snapshotEnded(true)")
        .expect(List.of("send to 7: REDIS<mark>"))
        .got(wire.wanted());
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void stream_waitsUntilTheSnapshotIsLoaded_andLacksNothing() {
    primary.psync(T, 7, "?", -1);
    set("a");
    rule("next() is empty while the replica is being sent its snapshot")
        .did("replica 7: PSYNC ? -1", "SET a v")
        .expect(List.of())
        .got(taken(7));
    primary.ack(T, 7, START);
    rule("an ACK makes a replica ONLINE only in state LOADS")
        .did("replica 7: PSYNC ? -1", "SET a v", "an ACK before the snapshot ends")
        .expect(List.of())
        .got(taken(7));
    primary.snapshotEnded(T, true);
    set("b");
    rule("after the snapshot, next() stays empty until the replica's first ACK")
        .did("replica 7: PSYNC ? -1", "SET a v", "the snapshot ends", "SET b v")
        .expect(List.of())
        .got(taken(7));
    primary.ack(T, 7, START);
    rule("after its first ACK, a replica gets every write since its snapshot began")
        .did("replica 7: PSYNC ? -1", "SET a v", "the snapshot ends", "SET b v", "an ACK")
        .expect(List.of("SELECT 0", "SET a v", "SET b v"))
        .got(taken(7));
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void stream_advancesOnlyByWhatTheSocketTook() {
    follow(7);
    set("a");
    String offered = Wire.text(primary.next(7, new Slice()));
    rule("next() does not advance the replica's offset")
        .did("SET a v", "next(7)", "next(7)")
        .expect(offered)
        .got(Wire.text(primary.next(7, new Slice())));
    primary.sent(7, 23);
    rule("sent() advances the replica's offset by the given number of bytes")
        .did("SELECT 0 (23 bytes), SET a v", "sent(7, 23)")
        .expect(List.of("SET a v"))
        .got(taken(7));
    primary.ack(T, 7, START + 23);
    rule("an ACK does not move the offset from which the replica is sent the stream")
        .did("replica 7 was sent SELECT 0 and SET a v", "an ACK for the SELECT only")
        .expect(List.of())
        .got(taken(7));
  }

  @Test
  @Step(5)
  @SeeHint(5)
  void stream_acknowledgedOffset_neverDecreases() {
    follow(7);
    set("a");
    primary.ack(T, 7, START + 50);
    rule("ack() records the replica's offset")
        .did("REPLCONF ACK " + (START + 50))
        .expect(START + 50, "acked")
        .got(primary.replica(T, 7).acked());
    primary.ack(T, 7, START + 23);
    rule("a replica's acknowledged offset never decreases")
        .did("REPLCONF ACK " + (START + 50), "REPLCONF ACK " + (START + 23))
        .expect(START + 50, "acked")
        .got(primary.replica(T, 7).acked());
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void snapshotsOffset_isThatOfTheMoment() {
    stream.on(true);
    set("a");
    long offset = stream.offset();
    primary.psync(T, 7, "?", -1);

    rule("+FULLRESYNC carries the replication offset at which the snapshot begins")
        .did("SET a v, which ends at offset " + offset, "replica 7: PSYNC ? -1")
        .expect(fullResync(offset, 7))
        .got(wire.wanted());
    primary.snapshotEnded(T, true);
    primary.ack(T, 7, offset);
    set("b");
    rule("the stream after a snapshot starts at the snapshot's offset, with a SELECT")
        .did("SET a v", "a full resync of replica 7", "SET b v")
        .expect(List.of("SELECT 0", "SET b v"))
        .got(taken(7));
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void replicaThatComesLate_waitsForTheNextSnapshot() {
    primary.psync(T, 7, "?", -1);
    wire.wanted();
    set("a");
    primary.psync(T + 1, 8, "?", -1);
    rule("a replica that arrives during a snapshot waits, because only one runs at a time")
        .did("replica 7: PSYNC ? -1", "SET a v", "replica 8: PSYNC ? -1")
        .expect(List.of())
        .got(wire.wanted());
    set("b");
    primary.snapshotBytes(Slice.of("REDIS"));
    primary.snapshotEnded(T + 2, true);

    final long second = stream.offset();
    List<String> expected = fullResync(second, 8);
    expected.addFirst("send to 7: REDIS<mark>");
    rule("when a snapshot ends, the next one begins for the waiting replicas at the current offset")
        .did("replica 7: PSYNC ? -1", "replica 8: PSYNC ? -1", "SET b v", "the snapshot ends")
        .expect(expected)
        .got(wire.wanted());
    set("c");
    primary.snapshotEnded(T + 3, true);
    primary.ack(T + 4, 7, START);
    rule("a later snapshot does not move the offset of a replica that is still loading")
        .did("replica 7: PSYNC ? -1", "SET a v, SET b v", "a snapshot for 8", "SET c v", "7 ACKs")
        .expect(List.of("SET a v", "SET b v", "SET c v"))
        .got(taken(7).stream().filter(command -> !command.equals("SELECT 0")).toList());
    primary.ack(T + 4, 8, second);
    rule("every snapshot makes the stream repeat its SELECT")
        .did("a snapshot for 7", "SET a v, SET b v", "a snapshot for 8", "SET c v", "8 ACKs")
        .expect(List.of("SELECT 0", "SET c v"))
        .got(taken(8));
  }

  @Test
  @Step(4)
  @SeeHint(2)
  void snapshots_waitForMoreReplicas_asLongAsAllowed() {
    primary.settings(new PrimarySettings(10_000, 60_000, 5000, 0));
    primary.tick(T);
    primary.psync(T + 1000, 7, "?", -1);
    primary.psync(T + 3000, 8, "?", -1);
    primary.tick(T + 5999);
    String[] did = {"snapshot delay 5000 ms", "PSYNC ? -1 from 7 at t + 1000, from 8 at t + 3000"};
    rule("no snapshot begins until a replica has waited for snapshotDelayMillis")
        .did(did)
        .did("tick at t + 5999")
        .expect(List.of())
        .got(wire.wanted());
    primary.tick(T + 6000);
    rule("once any replica has waited for the delay, one snapshot serves all waiting replicas")
        .did(did)
        .did("tick at t + 6000")
        .expect(fullResync(START, 7, 8))
        .got(wire.wanted());
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void snapshots_involveOnlyTheReplicasThatWait() {
    follow(6);
    primary.replica(T, 7);
    primary.replica(T, 8);
    primary.psync(T, 7, "?", -1);
    String[] did = {"6 is ONLINE", "8 is in its handshake", "7, between them: PSYNC ? -1"};
    rule("a snapshot begins for the replicas in state WAITS, and for no others")
        .did(did)
        .expect(fullResync(START, 7))
        .got(wire.wanted());
    primary.snapshotEnded(T, true);
    rule("snapshotEnded() moves the replicas in state SNAPSHOT to LOADS, and no others")
        .did(did)
        .did("the snapshot ends")
        .expect(List.of("6 ONLINE", "7 LOADS", "8 HANDSHAKE"))
        .got(states());
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void snapshots_areShared_byAllWaitingReplicas() {
    for (boolean complete : new boolean[] {true, false}) {
      for (int replica = 6; replica <= 9; replica++) {
        primary.psync(T, replica, "?", -1);
      }
      primary.closed(6);
      primary.snapshotEnded(T, true);
      wire.wanted();
      primary.snapshotEnded(T, complete);

      rule("snapshotEnded() handles every replica that shares the snapshot")
          .did("7, 8 and 9 share a snapshot", "snapshotEnded(" + complete + ")")
          .expect(
              complete
                  ? List.of("send to 7: <mark>", "send to 8: <mark>", "send to 9: <mark>")
                  : List.of("close(7)", "close(8)", "close(9)"))
          .got(wire.wanted());
      primary.closeAll("the next round begins");
    }
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void failedSnapshot_isNotTakenForWhole() {
    primary.psync(T, 7, "?", -1);
    wire.wanted();
    primary.snapshotBytes(Slice.of("RED"));
    primary.snapshotEnded(T, false);

    rule("after a failed snapshot, its replicas are disconnected and get no mark")
        .did("replica 7: PSYNC ? -1", "snapshotBytes(RED)", "snapshotEnded(false)")
        .expect(List.of("send to 7: RED", "close(7)"))
        .got(wire.wanted());
    rule("a disconnected replica is removed from the primary's replicas")
        .did("replica 7: PSYNC ? -1", "snapshotEnded(false)")
        .expect(List.of())
        .got(states());
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void failedSnapshot_isFollowedByTheNext() {
    follow(6);
    primary.psync(T, 7, "?", -1);
    primary.psync(T, 8, "?", -1);
    wire.wanted();
    primary.snapshotEnded(T, false);

    List<String> expected = fullResync(START, 8);
    expected.addFirst("close(7)");
    rule("a failed snapshot drops only its own replicas, and the next one begins as usual")
        .did("6 is ONLINE, 7 is being sent a snapshot, 8 waits", "snapshotEnded(false)")
        .expect(expected)
        .got(wire.wanted());
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(3)
  void replicaThatWasAway_goesOn() {
    follow(7);
    set("a");
    taken(7);
    primary.closed(7);
    long offset = stream.offset();
    set("b");
    primary.psync(T, 8, id('a'), offset + 1);

    String[] did = {
      "a replica disconnects at offset " + offset, "SET b v", "PSYNC <id a> " + (offset + 1)
    };
    rule("a PSYNC with the current ID and an offset in the backlog gets +CONTINUE and the ID")
        .did(did)
        .expect(List.of("send to 8: +CONTINUE <id a>\r\n"))
        .got(wire.wanted());
    rule("after +CONTINUE the replica is ONLINE and gets the stream from its first missing byte")
        .did(did)
        .expect(List.of("SET b v"))
        .got(taken(8));
    rule("an accepted PSYNC for byte n + 1 acknowledges offset n")
        .did(did)
        .expect(offset, "acked")
        .got(primary.replica(T, 8).acked());
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(3)
  void replicaThatWasAway_isRejected_andLeavesNoTrace() {
    set("a");
    for (String id : List.of(id('f'), id('a'))) {
      long asked = stream.offset() + 1000;
      primary.psync(T, 9, id, id.equals(id('a')) ? asked : START + 1);

      String did = id.equals(id('a')) ? "a PSYNC beyond the end" : "a PSYNC with an unknown ID";
      rule("a rejected PSYNC falls back to a full resync")
          .did(did)
          .expect(fullResync(stream.offset(), 9))
          .got(wire.wanted());
      rule("a rejected PSYNC acknowledges nothing")
          .did(did)
          .expect(0L, "acked")
          .got(primary.replica(T, 9).acked());
      primary.snapshotEnded(T, true);
      primary.closed(9);
      wire.wanted();
    }
  }

  private static void write(WriteStream to, int entries) {
    for (int i = 0; i < entries; i++) {
      to.append(0, WriteStream.command("SET", "key", "x".repeat(70)));
    }
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void smallBacklog_keepsWhatASnapshotNeeds_andNoLonger() {
    var small = streamAtStart(1000);
    var busy = new Primary(small, new PrimarySettings(10_000, 60_000, 0, 0), wire, wire::newMark);
    StandIns.forPsyncAndTimers(busy);
    busy.psync(T, 7, "?", -1);
    write(small, 1);
    busy.psync(T, 8, "?", -1);
    busy.closed(7);
    busy.snapshotEnded(T, true);
    final long begun = small.offset();
    write(small, 1000);

    rule("when a snapshot begins, pinBacklog() pins the backlog at its offset")
        .did(
            "a backlog of 1,000 bytes",
            "replica 8 waits, and its snapshot begins at offset " + begun,
            "the stream grows by " + (small.offset() - begun) + " bytes")
        .expect(true, "holds(" + begun + ")")
        .got(small.backlog().holds(begun));
    busy.snapshotEnded(T, true);
    busy.ack(T, 8, begun);
    for (int block = 0; block < 100 && !busy.next(8, new Slice()).isEmpty(); block++) {
      busy.sent(8, busy.next(8, new Slice()).length());
    }
    rule("after sent(), pinBacklog() lets the backlog drop what every replica has been sent")
        .did("replica 8 comes online and is sent the entire stream")
        .expectThat(
            "at most the capacity plus one block", Long.class, n -> n <= 1000 + Backlog.BLOCK_BYTES)
        .got(small.backlog().size());
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void disconnectedReplica_isOfferedNothing_andReleasesTheBacklog() {
    stream.backlogBytes(50_000);
    follow(7);
    for (int i = 0; i < 10_000; i++) {
      set("key" + i);
    }
    primary.closed(7);

    rule("next() is empty for an unknown replica")
        .did("replica 7 is disconnected", "next(7)")
        .expect(List.of())
        .got(taken(7));
    set("more");
    rule("the backlog shrinks when its slowest replica is disconnected")
        .did("replica 7 is disconnected")
        .expectThat(
            "at most the capacity plus one block",
            Long.class,
            n -> n <= 50_000 + Backlog.BLOCK_BYTES)
        .got(stream.backlog().size());
  }

  @Test
  @Step(5)
  @SeeHint(4)
  void silentReplica_isGivenTimeToLoad_howeverLongItsSnapshotTook() {
    primary.psync(T, 7, "?", -1);
    primary.snapshotEnded(T + 100_000, true);

    rule("snapshotEnded() sets ackedMillis, so the timeout counts from the end of the snapshot")
        .did("a snapshot from t to t + 100 s")
        .expect(0L, "ms since ackedMillis")
        .got(primary.replica(T, 7).lagMillis(T + 100_000));
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void silentReplica_timeoutIsRestarted_byEveryAck() {
    follow(7);
    primary.ack(T + 50_000, 7, START);
    Replica replica = primary.replica(T, 7);
    String[] did = {"online at t", "an ACK with an unchanged offset at t + 50 s"};
    rule("every ACK sets ackedMillis, even if its offset has not advanced")
        .did(did)
        .expect(0L, "ms since ackedMillis")
        .got(replica.lagMillis(T + 50_000));
    set("a");
    primary.tick(T + 51_000);
    taken(7);
    rule("sending does not restart a replica's timeout")
        .did(did)
        .did("SET a v is sent at t + 51 s")
        .expect(1000L, "ms since ackedMillis")
        .got(replica.lagMillis(T + 51_000));
  }

  @Test
  @Step(6)
  @SeeHint(6)
  void everyReplica_getsTheSameBytes_atItsOwnPace() {
    follow(7);
    follow(8);
    set("a");
    taken(7);
    set("b");
    var check =
        rule("each replica has its own offset in the stream")
            .did("replicas 7 and 8", "SET a v, which 7 is sent", "SET b v");
    check.expect(List.of("SELECT 0", "SET a v", "SET b v"), "for 8").got(taken(8));
    check.expect(List.of("SET b v"), "for 7").got(taken(7));

    final long begun = stream.offset();
    primary.psync(T, 9, "?", -1);
    set("c");
    taken(7);
    taken(8);
    primary.snapshotEnded(T, true);
    primary.ack(T, 9, begun);
    rule("a new replica starts at its snapshot's offset, wherever the other replicas are")
        .did("replica 9: PSYNC ? -1", "SET c v, which 7 and 8 are sent", "9 comes online")
        .expect(List.of("SELECT 0", "SET c v"))
        .got(taken(9));
  }

  private void counts(int expected, long offset, String rule, String... did) {
    rule(rule)
        .did(did)
        .did("acknowledged(" + offset + ")")
        .expect(expected, "replicas")
        .got(primary.acknowledged(offset));
  }

  @Test
  @Exercise(value = "4.5", points = 2)
  @SeeHint(2)
  void acknowledged_countsWhoHasAppliedAll() {
    follow(7);
    follow(8);
    follow(9);
    set("a");
    long offset = stream.offset();
    set("b");
    taken(7);
    String rule = "acknowledged() counts the replicas whose acked offset is at least the given one";

    counts(0, offset, rule, "replicas 7, 8 and 9", "SET a v is sent to 7, but not acknowledged");
    primary.ack(T + 10, 7, offset - 1);
    counts(0, offset, rule, "7: ACK " + (offset - 1));
    primary.ack(T + 20, 7, offset);
    counts(1, offset, rule, "7: ACK " + offset);
    primary.ack(T + 30, 9, offset + 27);
    counts(2, offset, rule, "7: ACK " + offset, "8 lags", "9: ACK " + (offset + 27));
    primary.ack(T + 30, 8, offset);
    counts(3, offset, rule, "all three have acknowledged " + offset);
    counts(3, 2_000_000_000L, rule, "all three have acknowledged " + offset);
    primary.ack(T + 40, 7, offset - 1);
    counts(3, offset, "an acked offset never decreases", "7: ACK " + (offset - 1) + ", late");
    primary.closed(8);
    counts(2, offset, "a disconnected replica does not count", "8 disconnects");
  }

  /// Puts replicas 6, 7, 8 and 9 into the states LOADS, SNAPSHOT, WAITS and HANDSHAKE at this time.
  private String oneInEachStateButOnline(long now) {
    primary.psync(now, 6, "?", -1);
    primary.snapshotEnded(now, true);
    primary.psync(now, 7, "?", -1);
    primary.psync(now, 8, "?", -1);
    primary.replica(now, 9);
    return "replicas in the states LOADS, SNAPSHOT, WAITS and HANDSHAKE";
  }

  @Test
  @Exercise(value = "4.5", points = 2)
  @SeeHint(1)
  void acknowledged_doesNotCountWhoIsStillLoading() {
    String rule = "acknowledged() counts ONLINE replicas only";
    String did = oneInEachStateButOnline(T);
    counts(0, 0, rule, did);
    primary.ack(T + 5, 6, START);
    counts(1, START, rule, did, "the one in LOADS sends its first ACK");
  }

  private void inTouch(int expected, long after, String rule, String did) {
    rule(rule)
        .did(did, "inTouch(t + " + after + ", 5000)")
        .expect(expected, "replicas")
        .got(primary.inTouch(T + after, 5000));
  }

  @Test
  @Exercise(value = "4.5", points = 2)
  @SeeHint(2)
  void inTouch_countsWhoWasHeardOfLately() {
    for (int replica = 1; replica <= 3; replica++) {
      follow(replica);
    }
    primary.ack(T + 5000, 2, START);
    primary.ack(T + 9000, 1, START);
    primary.ack(T + 9000, 3, START);
    String rule = "inTouch() counts the replicas whose last ACK is at most lagMillisMax old";
    String did = "the last ACKs of three replicas came at t + 9000, t + 5000 and t + 9000";

    inTouch(3, 10_000, rule, did);
    inTouch(2, 10_001, rule, did);
    inTouch(0, 20_000, rule, did);
    long month = 30 * 86_400_000L;
    inTouch(0, month, rule, did);
    inTouch(0, month, "inTouch() counts ONLINE replicas only", oneInEachStateButOnline(T + month));
  }
}
