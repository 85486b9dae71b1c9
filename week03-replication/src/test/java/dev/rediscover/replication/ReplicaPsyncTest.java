package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.FULLRESYNC;
import static dev.rediscover.replication.LinkFixture.KEEPALIVE;
import static dev.rediscover.replication.LinkFixture.SET_A;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;
import static java.util.function.Predicate.not;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.ReplicaLink.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A replica's PSYNC, the two replies to it, and the end of a full resync.
@Exercise(value = "4.8", points = 5)
@Step(1)
@SeeHint(2)
class ReplicaPsyncTest {
  private static final String AT_700 = "a replica at offset 700 of <id b>";
  private static final String OFFERED = shorten(FULLRESYNC).strip();
  private static final String PARTIAL = "online after a partial resync";
  private static final String CHANGED = "streamChanged()";

  private LinkFixture replica = newReplica(true);

  private static LinkFixture newReplica(boolean hasHistory) {
    var made = new LinkFixture(LinkSettings.of(7001), hasHistory);
    StandIns.forTimers(made.link);
    return made;
  }

  /// Sorts the effects and omits the harmless ones: keepalives, a repeated `streamChanged()`, and
  /// the ACKs of a link that is online at this offset. Its next heartbeat would send one anyway.
  private List<String> essential(List<String> effects, long offset) {
    var kept = new ArrayList<>(effects);
    kept.removeIf(KEEPALIVE::equals);
    kept.removeIf(it -> replica.link.isOnline() && it.equals("send REPLCONF ACK " + offset));
    while (kept.indexOf(CHANGED) != kept.lastIndexOf(CHANGED)) {
      kept.remove(CHANGED);
    }
    return kept.stream().sorted().toList();
  }

  private List<String> receive(String text) {
    return essential(replica.receive(text), 700);
  }

  private List<String> reconnect() {
    replica.link.closed(T, "connection reset");
    return replica.handshake();
  }

  @Test
  void psync_namesThePositionOnlyIfTheReplicaHasAHistory() {
    for (boolean hasHistory : new boolean[] {true, false}) {
      replica = newReplica(hasHistory);
      var check =
          rule("a replica asks for a partial resync exactly when hasHistory is true")
              .did(AT_700 + ", hasHistory = " + hasHistory, "the handshake");
      check
          .expect(List.of(hasHistory ? "send PSYNC <id b> 701" : "send PSYNC ? -1"))
          .got(replica.handshake());
      rule("after sending PSYNC, the link waits in state PSYNC")
          .expect(State.PSYNC)
          .got(replica.link.state());
    }
    replica = newReplica(true);
    replica.stream.restart(id('b'), 0);
    rule("offset 0 is a position like any other")
        .did("a replica at offset 0 of <id b>, hasHistory = true", "the handshake")
        .expect(List.of("send PSYNC <id b> 1"))
        .got(replica.handshake());
  }

  @Test
  void continue_withTheSameIdOrNone_goesOnline() {
    for (String reply : List.of("+CONTINUE " + id('b'), "+CONTINUE")) {
      replica = newReplica(true);
      replica.handshake();
      rule("+CONTINUE without a new ID brings the link online, and keeps its sub-replicas")
          .did(AT_700, shorten(reply))
          .expect(List.of(PARTIAL), "apart from an ACK of offset 700")
          .got(receive(reply + "\r\n"));
      var check =
          rule("after +CONTINUE the replica applies the stream from where it stopped")
              .did(AT_700, shorten(reply), "SET a 1 (27 bytes)");
      check.expect(List.of("apply [SET a 1]")).got(replica.receive(SET_A));
      check.expect("<id b> at 727").got(replica.position());
    }
  }

  @Test
  void continue_withANewId_adoptsIt() {
    replica.handshake();
    var check =
        rule("the replica adopts a new ID from +CONTINUE, and the link goes online")
            .did(AT_700, "+CONTINUE <id c>");
    check
        .expect(List.of(PARTIAL, CHANGED), "in any order, apart from an ACK of offset 700")
        .got(receive("+CONTINUE " + id('c') + "\r\n"));
    check.expect("<id c> at 700").got(replica.position());
    check.expect("<id b>", "secondId").got(shorten(replica.stream.history().secondId()));
  }

  @Test
  void online_isReportedWhenTheLinkIsReady() {
    List<String> seen = new ArrayList<>();
    replica.wire.onOnline = () -> seen.add(replica.link.state() + ", " + replica.position());
    replica.handshake();
    replica.receive("+CONTINUE " + id('c') + "\r\n");
    rule("the link has its new state and position before it calls effects.online()")
        .did(AT_700, "+CONTINUE <id c>")
        .expect(List.of("ONLINE, <id c> at 700"), "during the call")
        .got(seen);
  }

  @Test
  void continue_discardsTheUnfinishedCommandOfTheLastConnection() {
    replica.handshake();
    replica.receive("+CONTINUE\r\n" + SET_A.substring(0, 10));
    reconnect();
    replica.receive("+CONTINUE\r\n");
    rule("the replica discards an unfinished command, because the primary sends all of it again")
        .did("10 bytes of SET a 1", "the link breaks", "+CONTINUE", "SET a 1")
        .expect(List.of("apply [SET a 1]"))
        .got(replica.receive(SET_A));
  }

  @Test
  void fullResync_isRememberedButChangesNothingYet() {
    for (long offset : new long[] {0, START}) {
      replica = newReplica(true);
      replica.handshake();
      String reply = "+FULLRESYNC " + id('a') + " " + offset;
      var check =
          rule("+FULLRESYNC stores the snapshot's ID and offset, and only awaits its header")
              .did(AT_700, shorten(reply));
      // Disconnecting the sub-replicas this early is safe, because they only reconnect.
      List<String> effects = receive(reply + "\r\n");
      check.expect(List.of()).got(effects.stream().filter(not(CHANGED::equals)).toList());
      check.expect(State.FRAME).got(replica.link.state());
      check.expect("<id a>", "snapshotId").got(shorten(String.valueOf(field("snapshotId"))));
      check.expect(offset, "snapshotOffset").got(field("snapshotOffset"));
      rule("until a snapshot is loaded, the replica keeps its history and can resume it")
          .did(AT_700, shorten(reply), "the link breaks", "the handshake")
          .expect(List.of("send PSYNC <id b> 701"))
          .got(reconnect());
    }
  }

  private Object field(String name) {
    return StarterField.of(replica.link, name).orElseThrow().get();
  }

  @Test
  void anyOtherReply_failsTheLink() {
    String offer = "+FULLRESYNC " + id('a');
    for (String reply :
        List.of(
            "-NOMASTERLINK Can't SYNC while not connected with my master",
            "-LOADING please 5",
            "+OK",
            "+FULLRESYNC",
            offer,
            offer + " many")) {
      replica = newReplica(true);
      replica.handshake();
      var check =
          rule("any reply but a well-formed +CONTINUE or +FULLRESYNC fails the link")
              .did(AT_700, shorten(reply));
      check.expect(List.of("close()")).got(receive(reply + "\r\n"));
      check.expect(State.DOWN).got(replica.link.state());
      rule("a refused PSYNC leaves the replica's history as it is")
          .did(AT_700, shorten(reply), "the handshake")
          .expect(List.of("send PSYNC <id b> 701"))
          .got(replica.handshake());
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void loadedSnapshot_becomesTheReplicasHistory() {
    for (boolean hasHistory : new boolean[] {false, true}) {
      replica = newReplica(hasHistory);
      List<String> seen = new ArrayList<>();
      replica.wire.onOnline = () -> seen.add(replica.position());
      replica.stream.history().promote(id('c'), 700);
      replica.receiveSnapshot();
      replica.link.loaded(T, true);

      String[] did = {"hasHistory = " + hasHistory, OFFERED, "the snapshot is loaded"};
      rule("a loaded snapshot disconnects the sub-replicas, and brings the link online")
          .did(did)
          .expect(
              List.of("online after a full resync", CHANGED),
              "in any order, apart from an ACK of offset " + START)
          .got(essential(replica.wire.wanted(), START));
      rule("the stream restarts at the snapshot's ID and offset before the link goes online")
          .did(did)
          .expect(List.of("<id a> at " + START))
          .got(seen);
      rule("a full resync leaves no secondary ID")
          .did(did)
          .expect(History.NO_ID)
          .got(replica.stream.history().secondId());
      replica.receive(SET_A);
      rule("after a full resync, the replica has a history to resume")
          .did(did)
          .did("SET a 1 (27 bytes)", "the link breaks", "the handshake")
          .expect(List.of("send PSYNC <id a> " + (START + 28)))
          .got(reconnect());
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void snapshotOfTheSameId_stillDisconnectsTheSubReplicas() {
    replica.stream.restart(id('a'), 700);
    replica.receiveSnapshot();
    replica.link.loaded(T, true);
    var check =
        rule("every loaded snapshot restarts the stream and calls streamChanged()")
            .did("a replica at offset 700 of <id a>", OFFERED, "the snapshot is loaded");
    check.expect("<id a> at " + START).got(replica.position());
    check.expect(true, "a call of streamChanged()").got(replica.wire.wanted().contains(CHANGED));
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void failedLoad_givesUpTheHistory() {
    replica.receiveSnapshot();
    replica.link.loaded(T, false);

    String[] did = {AT_700, OFFERED, "the snapshot cannot be loaded"};
    var check = rule("a failed load fails the link").did(did);
    // The sub-replicas may be disconnected now, or after the next snapshot.
    List<String> effects = essential(replica.wire.wanted(), START);
    check.expect(List.of("close()")).got(effects.stream().filter(not(CHANGED::equals)).toList());
    check.expect(State.DOWN).got(replica.link.state());
    rule("after a failed load the old dataset is gone, so only a full resync is safe")
        .did(did)
        .did("the handshake")
        .expect(List.of("send PSYNC ? -1"))
        .got(replica.handshake());
  }
}
