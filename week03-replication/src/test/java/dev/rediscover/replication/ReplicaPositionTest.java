package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.LinkFixture.FULLRESYNC;
import static dev.rediscover.replication.LinkFixture.SET_A;
import static dev.rediscover.replication.LinkFixture.START;
import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Step;
import dev.rediscover.replication.ReplicaLink.State;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The position that a replica claims, from every kind of start and over several connections.
@Exercise("4.8")
@Step(1)
@SeeHint(2)
class ReplicaPositionTest {
  private static final String CHANGED = "streamChanged()";
  private static final String CLAIM = "a replica claims exactly the position of the data it holds";

  /// What a replica holds before it is offered a snapshot of ID a at offset `START`.
  private record Start(char letter, long offset, boolean hasHistory) {
    String request() {
      return hasHistory ? "send PSYNC <id " + letter + "> " + (offset + 1) : "send PSYNC ? -1";
    }

    boolean isTheSnapshot() {
      return letter == 'a' && offset == START && hasHistory;
    }

    @Override
    public String toString() {
      return "a replica at offset "
          + offset
          + " of <id "
          + letter
          + ">, hasHistory = "
          + hasHistory;
    }
  }

  private LinkFixture replica;

  /// With the snapshot's ID or another, behind it, level or ahead, with or without a history.
  private static List<Start> starts() {
    var starts = new ArrayList<Start>();
    for (char letter : new char[] {'b', 'a'}) {
      for (long offset : new long[] {700, 0, START, START + 40}) {
        starts.add(new Start(letter, offset, true));
        starts.add(new Start(letter, offset, false));
      }
    }
    return starts;
  }

  private void begin(Start start) {
    replica = new LinkFixture(LinkSettings.of(7001), start.hasHistory());
    StandIns.forTimers(replica.link);
    replica.stream.restart(id(start.letter()), start.offset());
  }

  private List<String> reconnect() {
    replica.link.closed(T, "connection reset");
    replica.wire.wanted();
    return replica.handshake();
  }

  private List<String> load(boolean succeeds) {
    replica.link.loaded(T, succeeds);
    return replica.wire.wanted();
  }

  private static List<String> only(String prefix, List<String> effects) {
    return effects.stream().filter(effect -> effect.startsWith(prefix)).toList();
  }

  private Object field(String name) {
    return StarterField.of(replica.link, name).orElseThrow().get();
  }

  @Test
  void unfinishedTransfer_neverChangesTheRequest() {
    for (Start start : starts()) {
      for (String part : List.of("", "$5\r\nRE")) {
        begin(start);
        var check = rule(CLAIM).did(start.toString(), "the handshake");
        check.expect(List.of(start.request())).got(replica.handshake());
        replica.receive(FULLRESYNC + part);
        check.did(shorten(FULLRESYNC).strip());
        check.expect(part.isEmpty() ? State.FRAME : State.SNAPSHOT).got(replica.link.state());
        check.did("the link breaks", "the handshake");
        check.expect(List.of(start.request())).got(reconnect());
      }
    }
  }

  @Test
  void laterOffer_replacesTheEarlierOne() {
    begin(new Start('b', 700, true));
    var check = rule("snapshotId and snapshotOffset are those of the latest +FULLRESYNC");
    for (String offer : List.of(id('a') + " 9000", id('a') + " 9400", id('b') + " 0")) {
      reconnect();
      replica.receive("+FULLRESYNC " + offer + "\r\n");
      check
          .did("a new connection: +FULLRESYNC " + shorten(offer))
          .expect(shorten(offer))
          .got(shorten(field("snapshotId") + " " + field("snapshotOffset")));
    }
  }

  @Test
  void replyThatOnlyResemblesAValidOne_failsTheLink() {
    String offer = "FULLRESYNC " + id('a');
    for (String reply :
        List.of(
            "-CONTINUE",
            "+CONTINUED",
            "-ERR cannot +CONTINUE",
            "+PONG",
            "+OK " + id('a'),
            "+RESYNC " + id('a') + " 9000",
            "-" + offer + " 9000",
            "+FULLRESYNC 9000",
            "+" + offer + " 9000x",
            "+" + offer + " 90.5",
            "+" + offer + " 99999999999999999999")) {
      for (Start start : List.of(new Start('b', 700, true), new Start('b', 700, false))) {
        begin(start);
        replica.handshake();
        rule("any reply but a well-formed +CONTINUE or +FULLRESYNC fails the link")
            .did(start.toString(), shorten(reply))
            .expect(List.of("close()"))
            .got(only("close", replica.receive(reply + "\r\n")));
        rule(CLAIM)
            .did(start.toString(), shorten(reply), "the handshake")
            .expect(List.of(start.request()))
            .got(replica.handshake());
      }
    }
  }

  @Test
  void everyContinue_resumesAtTheLastWholeCommand() {
    for (long first : new long[] {700, 0, START}) {
      begin(new Start('b', first, true));
      reconnect();
      long offset = first;
      char held = 'b';
      // A space stands for a reply without an ID.
      for (char letter : "bcc d e".toCharArray()) {
        String reply = ("+CONTINUE " + id(letter)).strip();
        char next = letter == ' ' ? held : letter;
        String[] did = {
          new Start(held, offset, true).toString(),
          offset == first ? "its first connection" : "its last link broke 10 bytes into a command",
          shorten(reply)
        };
        expectResumed(reply, next != held, did);
        rule("a partial resync keeps the backlog, from which the sub-replicas are served")
            .did(did)
            .expect(true, "holds(" + first + ")")
            .got(replica.stream.backlog().holds(first));
        rule("after +CONTINUE the replica applies each command exactly once")
            .did(did)
            .did("SET a 1")
            .expect(List.of("apply [SET a 1]"))
            .got(replica.receive(SET_A + SET_A.substring(0, 10)));
        offset += SET_A.length();
        held = next;
        rule(CLAIM)
            .did(did)
            .did("SET a 1 (27 bytes) and 10 more bytes", "the link breaks", "the handshake")
            .expect(List.of(new Start(held, offset, true).request()))
            .got(reconnect());
      }
    }
  }

  private void expectResumed(String reply, boolean isNewId, String[] did) {
    List<String> effects = replica.receive(reply + "\r\n");
    rule("every +CONTINUE brings the link online")
        .did(did)
        .expect(List.of("online after a partial resync"))
        .got(only("online", effects));
    rule("after +CONTINUE the sub-replicas stay connected unless the ID is new")
        .did(did)
        .expect(isNewId, "a call of streamChanged()")
        .got(effects.contains(CHANGED));
  }

  @Test
  void continue_afterAnAbandonedOffer_ignoresThatOffer() {
    for (String reply : List.of("+CONTINUE", "+CONTINUE " + id('b'), "+CONTINUE " + id('a'))) {
      begin(new Start('b', 700, true));
      replica.handshake();
      replica.receive(FULLRESYNC);
      reconnect();
      String[] did = {
        "a replica at offset 700 of <id b>",
        shorten(FULLRESYNC).strip(),
        "the link breaks",
        shorten(reply)
      };
      boolean isNewId = reply.endsWith(id('a'));
      expectResumed(reply, isNewId, did);
      rule("a snapshot that was only promised does not affect the replica's position")
          .did(did)
          .expect(isNewId ? "<id a> at 700" : "<id b> at 700")
          .got(replica.position());
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void loadedSnapshot_determinesThePosition_whateverTheReplicaHeld() {
    for (Start start : starts()) {
      begin(start);
      var seen = new ArrayList<String>();
      replica.wire.onOnline = () -> seen.add(replica.link.state() + ", " + replica.position());
      replica.receiveSnapshot();
      List<String> effects = load(true);
      String[] did = {start.toString(), shorten(FULLRESYNC).strip(), "the snapshot is loaded"};
      var check = rule("the link goes online at the position of the loaded snapshot").did(did);
      check.expect(List.of("ONLINE, <id a> at " + START), "during effects.online()").got(seen);
      check.expect(List.of("online after a full resync")).got(only("online", effects));
      if (!start.isTheSnapshot()) {
        rule("no sub-replica stays connected across a jump in the stream")
            .did(did)
            .expect(true, "a call of streamChanged()")
            .got(effects.contains(CHANGED));
      }
      rule(CLAIM)
          .did(did)
          .did("the link breaks", "the handshake")
          .expect(List.of("send PSYNC <id a> " + (START + 1)))
          .got(reconnect());
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void loadedSnapshot_leavesNothingOfTheOldStream() {
    for (char letter : new char[] {'b', 'a'}) {
      for (long offset : new long[] {START - 100, START - 27, START - 10}) {
        begin(new Start('c', offset, true));
        replica.handshake();
        replica.receive("+CONTINUE " + id(letter) + "\r\n" + SET_A + SET_A.substring(0, 10));
        String held = "a replica of " + replica.position() + ", with the secondary ID <id c>";
        boolean jumps = letter != 'a' || replica.stream.offset() != START;
        reconnect();
        replica.receive(FULLRESYNC + "$5\r\nREDIS");
        load(true);
        String[] did = {
          held,
          "the link breaks 10 bytes into a command",
          shorten(FULLRESYNC).strip(),
          "the snapshot is loaded"
        };
        if (jumps) {
          var check = rule("no sub-replica can resume from before a jump in the stream").did(did);
          check.expect(START, "the backlog's first offset").got(replica.stream.backlog().first());
          check.expect(History.NO_ID, "secondId").got(replica.stream.history().secondId());
        }
        rule("after a full resync the replica applies each command exactly once")
            .did(did)
            .did("SET a 1")
            .expect(List.of("apply [SET a 1]"))
            .got(replica.receive(SET_A));
      }
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void failedLoad_givesUpTheHistory_whateverTheReplicaHeld() {
    for (Start start : starts()) {
      begin(start);
      replica.receiveSnapshot();
      String[] did = {start.toString(), shorten(FULLRESYNC).strip(), "the load fails"};
      rule("a failed load fails the link")
          .did(did)
          .expect(List.of("close()"))
          .got(only("close", load(false)));
      var check = rule("after a failed load, a replica has no history until a snapshot loads");
      check.did(did).expect(false, "hasHistory").got(replica.link.hasHistory());
      check.did("the handshake").expect(List.of("send PSYNC ? -1")).got(replica.handshake());
      replica.receive(FULLRESYNC);
      check.did("another +FULLRESYNC, but the link breaks", "the handshake");
      check.expect(List.of("send PSYNC ? -1")).got(reconnect());
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void repeatedFullResyncs_eachReplaceThePosition() {
    begin(new Start('b', 700, true));
    replica.handshake();
    var story = new ArrayList<String>();
    // The snapshots at 9400 are damaged.
    for (long offset : new long[] {9400, 9700, 9900, 9400, 9900, 0}) {
      boolean loads = offset != 9400;
      replica.receive("+FULLRESYNC " + id('a') + " " + offset + "\r\n$5\r\nREDIS");
      List<String> effects = load(loads);
      story.add("a snapshot of <id a> at " + offset + (loads ? " loads" : " is damaged"));
      String[] did = story.toArray(String[]::new);
      if (loads) {
        replica.receive(SET_A);
        var check = rule("every loaded snapshot disconnects the sub-replicas, and goes online");
        check.did(did).expect(true, "a call of streamChanged()").got(effects.contains(CHANGED));
        check.expect(List.of("online after a full resync")).got(only("online", effects));
      }
      rule(CLAIM)
          .did(did)
          .did(loads ? "SET a 1 (27 bytes), and a new connection" : "a new connection")
          .expect(List.of(new Start('a', offset + SET_A.length(), loads).request()))
          .got(reconnect());
    }
  }
}
