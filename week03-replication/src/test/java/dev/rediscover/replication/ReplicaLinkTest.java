package dev.rediscover.replication;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.replication.Wire.id;
import static dev.rediscover.replication.Wire.shorten;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.persistence.RespTranscript;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The replica's side of replication. Neither its offsets nor its clock fit in 32 bits.
class ReplicaLinkTest {
  private static final long START = 5_000_000_000L;

  /// The time at which a test starts, which the failure screens call t.
  private static final long T = 1_700_000_000_123L;

  private static final String MARK = "m".repeat(40);
  private static final String FULLRESYNC = "+FULLRESYNC " + id('a') + " " + START + "\r\n";
  private static final String DID_FULLRESYNC = shorten(FULLRESYNC).strip();
  private static final String SELECT_3 = "*2\r\n$6\r\nSELECT\r\n$1\r\n3\r\n";
  private static final String SET_A = "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n";
  private static final String SET_B = "*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$1\r\n2\r\n";
  private static final String PING = "*1\r\n$4\r\nPING\r\n";
  private static final String MULTI = "*1\r\n$5\r\nMULTI\r\n";
  private static final String EXEC = "*1\r\n$4\r\nEXEC\r\n";
  private static final String GET_ACK = "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$1\r\n*\r\n";
  private static final String SEND_PORT = "send REPLCONF listening-port 7000";
  private static final String SEND_CAPABILITIES = "send REPLCONF capa eof capa psync2";
  private static final String SEND_PSYNC = "send PSYNC ? -1";

  private final Wire wire = new Wire();
  private WriteStream stream;
  private ReplicaLink link;
  private long now = T;

  ReplicaLinkTest() {
    newLink("");
  }

  /// Starts over with a replica that has no replication history.
  private void newLink(String password) {
    stream = new WriteStream(id('b'), 1 << 20);
    // A password from a configuration file is never the same object as a literal.
    String parsed = new String(password.toCharArray());
    var settings = new LinkSettings(7000, "", parsed, 60_000, 1000, 1000);
    link = StandIns.forPsyncAndTimers(new ReplicaLink(stream, settings, wire, false));
  }

  private static Slice slice(String text) {
    return Slice.of(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void says(String text) {
    link.received(now, slice(text));
  }

  private void saysInRandomReads(String text, int seed) {
    var random = new Random(Cohort.seed("4.2/dice", seed));
    for (int from = 0; from < text.length(); ) {
      int to = Math.min(text.length(), from + 1 + random.nextInt(random.nextBoolean() ? 3 : 60));
      says(text.substring(from, to));
      from = to;
    }
  }

  private static String ack(long offset) {
    return "send REPLCONF ACK " + offset;
  }

  /// Connects, so that PING is sent.
  private void connect() {
    link.tick(now);
    link.connected(now);
    wire.wanted();
  }

  /// Runs the handshake up to PSYNC, and returns the effects of its last step.
  private List<String> shakeHands() {
    connect();
    says("+PONG\r\n+OK\r\n");
    wire.wanted();
    says("+OK\r\n");
    return wire.wanted();
  }

  private List<String> reconnect() {
    link.closed(now, "connection reset");
    now += 2000;
    return shakeHands();
  }

  /// Runs a full resync with ID a at offset [#START].
  private void follow() {
    shakeHands();
    says(FULLRESYNC + "$EOF:" + MARK + "\r\nREDIS" + MARK);
    link.loaded(now, true);
    wire.wanted();
  }

  private void reacts(String reply, String effect, String rule, String did) {
    says(reply + "\r\n");
    rule(rule).did(did, "the primary replies " + reply).expect(List.of(effect)).got(wire.wanted());
  }

  private void retriesAfterASecond() {
    String rule = "after fail(nowMillis, ...) the link is DOWN, and reconnects a second later";
    link.tick(now + 999);
    rule(rule).did("the link fails", "tick 999 ms later").expect(List.of()).got(wire.wanted());
    now += 1000;
    link.tick(now);
    rule(rule)
        .did("the link fails", "tick 1000 ms later")
        .expect(List.of("connect()"))
        .got(wire.wanted());
  }

  @Test
  @Tag("4.2.1")
  void handshake_asksOneThingAfterTheOther() {
    connect();

    reacts("+PONG", SEND_PORT, "without a password, the port follows PING", "PING");
    reacts("+OK", SEND_CAPABILITIES, "the capabilities follow the port", "REPLCONF listening-port");
    reacts("+OK", SEND_PSYNC, "PSYNC follows the capabilities", "REPLCONF capa eof capa psync2");
  }

  @Test
  @Tag("4.2.1")
  void handshake_goesOn_afterAnErrorThatDoesNoHarm() {
    connect();

    reacts(
        "-NOPERM this user has no permissions to run the 'ping' command",
        SEND_PORT,
        "-NOPERM is an acceptable reply to PING",
        "PING");
    says("+OK\r\n");
    wire.wanted();
    reacts(
        "-ERR Unrecognized REPLCONF option: psync2",
        SEND_PSYNC,
        "an error in reply to the capabilities is ignored",
        "REPLCONF capa eof capa psync2");
  }

  @Test
  @Tag("4.2.1")
  void handshake_withoutAPassword_survivesNoauth_andARejectedPort() {
    connect();

    reacts(
        "-NOAUTH Authentication required.",
        SEND_PORT,
        "-NOAUTH is an acceptable reply to PING, and AUTH is sent only if a password is set",
        "no password, PING");
    reacts(
        "-ERR Unrecognized REPLCONF option: listening-port",
        SEND_CAPABILITIES,
        "an error in reply to the port is ignored",
        "REPLCONF listening-port");
  }

  @Test
  @Tag("4.2.1")
  void handshake_endsWithTheReplyToPsync() {
    shakeHands();
    says(FULLRESYNC);

    rule("the reply to PSYNC goes to dispatchPsyncReply(), which enters FRAME on +FULLRESYNC")
        .did("PSYNC ? -1", DID_FULLRESYNC)
        .expect(ReplicaLink.State.FRAME)
        .got(link.state());
  }

  @Test
  @Tag("4.2.1")
  void handshake_unexpectedLine_failsTheLink() {
    link.tick(now);
    wire.wanted();

    reacts(
        "+OK",
        "close()",
        "a line in a state that expects none is a protocol error",
        "state CONNECTING, in which nothing has been sent");
  }

  @Test
  @Tag("4.2.1")
  void handshake_failsOnAnyOtherErrorForPing() {
    connect();

    reacts(
        "-ERR no", "close()", "any error for PING but -NOAUTH or -NOPERM fails the link", "PING");
    retriesAfterASecond();
  }

  @Test
  @Tag("4.2.1")
  void password_isSaidFirst() {
    newLink("secret");
    connect();

    reacts(
        "-NOAUTH Authentication required.",
        "send AUTH secret",
        "-NOAUTH is an acceptable reply to PING, and a configured password is sent next",
        "masterauth secret, PING");
    reacts(
        "-WRONGPASS invalid username-password pair",
        "close()",
        "an error in reply to AUTH fails the link",
        "AUTH secret");
    retriesAfterASecond();
    link.connected(now);
    says("-NOAUTH Authentication required.\r\n");
    wire.wanted();
    reacts("+OK", SEND_PORT, "the port follows a successful AUTH", "AUTH secret");
    newLink("secret");
    connect();
    reacts(
        "+PONG",
        "send AUTH secret",
        "a configured password is always sent, because a user may be allowed PING but not PSYNC",
        "masterauth secret, PING");
  }

  /// Sends the snapshot's header line, and checks that it is announced.
  private void header(String line, long length) {
    says(FULLRESYNC + "\n\n" + line + "\r\n");
    String[] did = {DID_FULLRESYNC, line.replace(MARK, "<mark>")};
    rule("in state FRAME, the header line leads to snapshotBegins(frame.length())")
        .did(did)
        .expect(List.of("snapshotBegins(" + length + ")"))
        .got(wire.wanted());
    rule("after the header line the link is in state SNAPSHOT")
        .did(did)
        .expect(ReplicaLink.State.SNAPSHOT)
        .got(link.state());
  }

  @Test
  @Tag("4.2.2")
  void snapshot_isKeptApart_thenLoaded() {
    shakeHands();
    header("$EOF:" + MARK, -1);
    says("REDIS");
    says("DATA" + MARK);

    rule("the bytes before the mark are the snapshot, which is loaded once the mark has arrived")
        .did("$EOF:<mark>", "REDIS", "DATA<mark>")
        .expect(List.of("snapshotBytes: REDISDATA", "load()"))
        .got(wire.wanted());
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void snapshot_byLength_mayBeFollowedByTheStreamAtOnce() {
    shakeHands();
    header("$5", 5);
    says("RE");
    says("DIS" + SET_A);

    String[] did = {DID_FULLRESYNC, "$5", "RE", "DIS and SET a 1 in one read"};
    rule("a snapshot with a length ends after exactly that many bytes")
        .did(did)
        .expect(List.of("snapshotBytes: REDIS", "load()"))
        .got(wire.wanted());
    link.loaded(now, true);
    rule("the bytes that followed the snapshot are applied after it has been loaded")
        .did(did)
        .did("the snapshot is loaded")
        .expect(List.of("apply [SET a 1]"))
        .got(wire.wanted().stream().filter(effect -> effect.startsWith("apply")).toList());
    rule("applied bytes are passed to the replica's own stream, which advances its offset")
        .did(did)
        .expect(START + SET_A.length())
        .got(stream.offset());
  }

  @Test
  @Tag("4.2.2")
  void snapshot_cutAnywhere_isTheSame() {
    String data = "REmmmDIS" + "m".repeat(39) + "x";
    for (int seed = 0; seed < 300; seed++) {
      newLink("");
      shakeHands();
      saysInRandomReads(FULLRESYNC + "$EOF:" + MARK + "\r\n" + data + MARK, seed);

      rule("a snapshot arrives intact however TCP splits it")
          .did("seed " + seed, "a snapshot that contains parts of its mark, in random reads")
          .expect(List.of("snapshotBegins(-1)", "snapshotBytes: " + data, "load()"))
          .got(wire.wanted());
    }
  }

  @Test
  @Tag("4.2.2")
  void brokenSnapshot_changesNothing() {
    shakeHands();
    says(FULLRESYNC + "$EOF:" + MARK + "\r\nRED");
    wire.wanted();
    link.closed(now, "connection reset");

    String did = "the connection breaks during a snapshot";
    rule("an incomplete snapshot is never loaded").did(did).expect(List.of()).got(wire.wanted());
    rule("the replication ID changes only when a snapshot has been loaded")
        .did(did)
        .expect("<id b>")
        .got(shorten(stream.history().id()));
    rule("after an incomplete snapshot, the replica asks for a full resync again")
        .did(did, "reconnect")
        .expect(List.of(SEND_PSYNC))
        .got(reconnect());
    says(FULLRESYNC + "$EOF:" + "n".repeat(40) + "\r\nREDIS" + "n".repeat(40));
    rule("each snapshot gets a new SnapshotFrame, with nothing left from the previous one")
        .did(did, "reconnect", "$EOF:<new mark>", "REDIS<new mark>")
        .expect(List.of("snapshotBegins(-1)", "snapshotBytes: REDIS", "load()"))
        .got(wire.wanted());
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(1)
  void cutLink_goesOn_withTheFirstByteThatIsMissing() {
    follow();
    says(SET_A + SET_B.substring(0, 10));
    long offset = START + SET_A.length();

    String[] did = {"a snapshot at offset " + START, "SET a 1 (27 bytes), 10 bytes of SET b 2"};
    rule("the replication offset counts complete commands only")
        .did(did)
        .expect(offset)
        .got(stream.offset());
    rule("PSYNC carries the replication ID and the replica's offset plus 1")
        .did(did)
        .did("reconnect")
        .expect(List.of("send PSYNC <id a> " + (offset + 1)))
        .got(reconnect());
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(1)
  void cutLink_ofARestartedReplica_asksWithItsStoredPosition() {
    stream.restart(id('c'), START);
    link = StandIns.forPsyncAndTimers(new ReplicaLink(stream, LinkSettings.of(7000), wire, true));

    rule("PSYNC takes the ID and offset from the stream, even if this link never loaded a snapshot")
        .did("a replica restarts from an RDB file with ID c and offset " + START)
        .expect(List.of("send PSYNC <id c> " + (START + 1)))
        .got(shakeHands());
  }

  @Test
  @Exercise(value = "4.7", points = 3)
  @SeeHint(2)
  void continued_underAnotherId_takesItsName() {
    follow();
    says(SET_A);
    reconnect();
    says("+CONTINUE " + id('c') + "\r\n");

    String[] did = {"a replica at offset " + (START + 27) + " of ID a", "+CONTINUE <id c>"};
    rule("a replica adopts the replication ID in +CONTINUE")
        .did(did)
        .expect("<id c>")
        .got(shorten(stream.history().id()));
    rule("the old ID becomes the secondary ID, valid up to the replica's current offset")
        .did(did)
        .expect("<id a> up to " + (START + 27))
        .got(shorten(stream.history().secondId()) + " up to " + stream.history().secondEnd());
    rule("a new replication ID is reported with streamChanged(), which disconnects sub-replicas")
        .did(did)
        .expectThat("a call of streamChanged()", List.class, it -> it.contains("streamChanged()"))
        .got(wire.wanted());
  }

  private List<String> backlogFrom(long offset) {
    return RespTranscript.of(Wire.text(stream.backlog().read(offset, new Slice())));
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void stream_isPassedOn_byteByByte() {
    follow();
    String all = SELECT_3 + SET_A + PING + GET_ACK + SET_B;
    says(all);

    String did = "one read: SELECT 3, SET a 1, PING, REPLCONF GETACK *, SET b 2";
    rule("every byte of the stream, including PING and GETACK, goes to stream.pass() unchanged")
        .did(did)
        .expect(RespTranscript.of(all))
        .got(backlogFrom(START));
    rule("the commands of a read are applied, and then a GETACK among them gets one ACK")
        .did(did)
        .expect(
            List.of(
                "apply [SELECT 3]",
                "apply [SET a 1]",
                "apply [SET b 2]",
                ack(START + all.length())))
        .got(wire.wanted());
    stream.append(3, slice(SET_A));
    says(SET_B);
    rule("a read without a GETACK gets no ACK")
        .did("REPLCONF GETACK *, which is answered", "the next read: SET b 2")
        .expect(List.of("apply [SET b 2]"))
        .got(wire.wanted());
    long before = stream.offset();
    stream.append(3, slice(SET_A));
    rule("a node's first own write after replicated bytes is preceded by a SELECT")
        .did("as a primary: write to database 3", "as a replica: SET b 2", "as a primary: again")
        .expect(List.of("SELECT 3", "SET a 1"))
        .got(backlogFrom(before));
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void getAck_twiceInOneRead_getsOneAck() {
    follow();
    String all = GET_ACK + SET_A + GET_ACK;
    says(all);

    rule("a read gets one ACK at its end, however many GETACKs it contains")
        .did("one read: REPLCONF GETACK *, SET a 1, REPLCONF GETACK *")
        .expect(List.of("apply [SET a 1]", ack(START + all.length())))
        .got(wire.wanted());
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void rejectedCommand_failsTheLink_andOnlyEarlierOnesCount() {
    follow();
    wire.rejectedKey = "b";
    says(SET_A + SET_B + SET_A);

    var check =
        rule("an exception from execute() leaves takeStream(), and only the applied commands count")
            .did("one read: SET a 1, SET b 2, SET a 1", "execute() throws for SET b 2");
    check.expect(List.of("apply [SET a 1]", "close()")).got(wire.wanted());
    check.expect(START + SET_A.length(), "the offset").got(stream.offset());
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void transaction_isAppliedWhole_orNotAtAll() {
    follow();
    says(MULTI + SET_A);
    says(SET_B);

    String did = "MULTI, SET a 1, SET b 2";
    rule("no command of a transaction is applied before its EXEC arrives")
        .did(did)
        .expect(List.of())
        .got(wire.wanted());
    rule("an unfinished transaction does not advance the replication offset")
        .did(did)
        .expect(START)
        .got(stream.offset());
    says(EXEC);
    rule("a transaction is applied in one call")
        .did(did, "EXEC")
        .expect(List.of("apply [SET a 1, SET b 2]"))
        .got(wire.wanted());
    rule("the replication offset includes MULTI and EXEC")
        .did(did, "EXEC")
        .expect(START + (MULTI + SET_A + SET_B + EXEC).length())
        .got(stream.offset());
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void stream_cutAnywhere_isAppliedOnce() {
    String all = SELECT_3 + SET_A + PING + MULTI + SET_A + SET_B + EXEC + SET_B;
    for (int seed = 0; seed < 300; seed++) {
      newLink("");
      follow();
      saysInRandomReads(all, seed);

      String did =
          "SELECT 3, SET a 1, PING, MULTI, SET a 1, SET b 2, EXEC, SET b 2, in random reads";
      rule("each command is applied once, in order, however TCP splits the stream")
          .did("seed " + seed, did)
          .expect(
              List.of(
                  "apply [SELECT 3]",
                  "apply [SET a 1]",
                  "apply [SET a 1, SET b 2]",
                  "apply [SET b 2]"))
          .got(wire.wanted());
      rule("the replication offset counts every byte of the stream once")
          .did("seed " + seed, did)
          .expect(START + all.length())
          .got(stream.offset());
    }
  }

  @Test
  @Tag("4.2.2")
  void nonsense_endsTheLink_andNotTheNode() {
    for (String text :
        List.of("+WHAT\r\n", "$12\r\n", "-ERR no\r\n", "+FULLRESYNC x\r\n", "x".repeat(5000))) {
      newLink("");
      shakeHands();
      says(text);

      rule("the reply to PSYNC goes to dispatchPsyncReply(), which fails the link if it is invalid")
          .did("PSYNC ? -1", "the reply " + text.substring(0, Math.min(20, text.length())).strip())
          .expect(List.of("close()"))
          .got(wire.wanted());
      retriesAfterASecond();
    }
    for (String line : List.of("$-5", "$EOF:short", "$five", "+OK")) {
      newLink("");
      shakeHands();
      says(FULLRESYNC + line + "\r\nREDIS");

      rule("an invalid snapshot header fails the link before snapshotBegins() is called")
          .did(DID_FULLRESYNC, line, "REDIS")
          .expect(List.of("close()"))
          .got(wire.wanted());
    }
  }

  @Test
  @Tag("4.2.1")
  void handshake_withAPassword_toleratesOnlyTwoErrorsForPing() {
    for (String code : List.of("-NOAUTH", "-NOPERM", "-ERR", "-LOADING", "-NOMASTERLINK")) {
      newLink("secret");
      connect();
      boolean tolerated = code.equals("-NOAUTH") || code.equals("-NOPERM");
      reacts(
          code + " refused",
          tolerated ? "send AUTH secret" : "close()",
          "after -NOAUTH or -NOPERM for PING the replica logs in, and any other error fails the link",
          "masterauth secret, PING");
    }
  }

  @Test
  @Tag("4.2.1")
  void handshake_failsOnEveryErrorForAuthOrPsync() {
    for (String error : List.of("-ERR refused", "-NOAUTH refused", "-NOPERM refused")) {
      newLink("secret");
      connect();
      says("+PONG\r\n");
      wire.wanted();
      reacts(error, "close()", "every error in reply to AUTH fails the link", "AUTH secret");
      newLink("");
      shakeHands();
      reacts(error, "close()", "every reply to PSYNC goes to dispatchPsyncReply()", "PSYNC ? -1");
      retriesAfterASecond();
    }
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void getAck_splitAcrossReads_isAnsweredOnceComplete() {
    follow();
    var check = rule("every GETACK is answered after the read that completes it");
    for (long count = 1; count <= 2; count++) {
      says(GET_ACK.substring(0, 25));
      check.did("the first 25 bytes of a GETACK").expect(List.of()).got(wire.wanted());
      says(GET_ACK.substring(25));
      check
          .did("the rest")
          .expect(List.of(ack(START + count * GET_ACK.length())))
          .got(wire.wanted());
    }
  }

  @Test
  @Tag("4.2.1")
  void handshake_continues_afterEveryReplyToReplconf() {
    String rule = "the handshake continues whatever the primary replies to a REPLCONF";
    for (String password : List.of("", "secret", " ")) {
      for (String reply :
          List.of("+OK", "+PONG", ":1", "-ERR no", "-NOAUTH no", "-NOPERM no", "-LOADING no")) {
        newLink(password);
        for (int connection = 1; connection <= 2; connection++) {
          String did = "password \"" + password + "\", connection " + connection;
          connect();
          says(password.isEmpty() ? "+PONG\r\n" : "+PONG\r\n+OK\r\n");
          wire.wanted();
          rule("on every connection, the replica logs in exactly when its password is not empty")
              .did(did, password.isEmpty() ? "+PONG" : "+PONG, +OK")
              .expect(ReplicaLink.State.PORT)
              .got(link.state());
          reacts(reply, SEND_CAPABILITIES, rule, did + ", REPLCONF listening-port");
          reacts(reply, SEND_PSYNC, rule, did + ", REPLCONF capa eof capa psync2");
          link.closed(now, "connection reset");
          now += 2000;
        }
      }
    }
  }

  @Test
  @Tag("4.2.2")
  void header_ofAnyLength_isAnnounced() {
    for (long length : new long[] {0, 1, 40, 5_000_000_000L, 999_999_999_999_999_999L}) {
      newLink("");
      shakeHands();
      header("$" + length, length);
    }
  }

  @Test
  @Exercise(value = "4.2", points = 4)
  @Step(3)
  @SeeHint(1)
  void read_withoutAWrite_advancesTheOffset_whateverFollows() {
    follow();
    String transaction = MULTI + SET_A + EXEC;
    long offset = START;
    for (String first : List.of(PING, GET_ACK, GET_ACK + PING, MULTI + EXEC)) {
      for (int cut = 0; cut < transaction.length(); cut++) {
        says(first + transaction.substring(0, cut));
        offset += first.length();
        var check =
            rule("every complete command advances the offset, and only a read with a GETACK gets an ACK")
                .did(
                    "one read: "
                        + RespTranscript.of(first)
                        + " and "
                        + cut
                        + " bytes of a transaction");
        check.expect(offset, "the offset").got(stream.offset());
        check
            .expect(first.startsWith(GET_ACK) ? List.of(ack(offset)) : List.of())
            .got(wire.wanted());
        says(transaction.substring(cut));
        offset += transaction.length();
        check.did("the rest").expect(List.of("apply [SET a 1]")).got(wire.wanted());
      }
    }
  }

  @Test
  @Exercise(value = "4.3", points = 2)
  @SeeHint(1)
  void psync_atOffsetZero_asksForByteOne() {
    link = StandIns.forPsyncAndTimers(new ReplicaLink(stream, LinkSettings.of(7000), wire, true));
    rule("PSYNC carries the replication ID and the replica's offset plus 1")
        .did("a replica at offset 0 of ID b")
        .expect(List.of("send PSYNC <id b> 1"))
        .got(shakeHands());
  }

  @Test
  @Exercise(value = "4.7", points = 3)
  @SeeHint(2)
  void everyNewId_isAdopted_evenWithAnEmptyBacklog() {
    for (long offset : new long[] {0, START}) {
      stream.restart(id('a'), offset);
      link = StandIns.forPsyncAndTimers(new ReplicaLink(stream, LinkSettings.of(7000), wire, true));
      for (String next : List.of(id('c'), id('d'), id('c'))) {
        History history = stream.history();
        String old = shorten(history.id());
        reconnect();
        says("+CONTINUE " + next + "\r\n");
        var check =
            rule("takeOver() adopts the ID, keeps the old one as secondary and reports the change")
                .did(
                    "an empty backlog at offset " + offset + " of " + old,
                    "+CONTINUE " + shorten(next));
        check
            .expect(List.of(shorten(next), old, offset), "id, secondId, secondEnd")
            .got(List.of(shorten(history.id()), shorten(history.secondId()), history.secondEnd()));
        check
            .expect(true, "a call of streamChanged()")
            .got(wire.wanted().contains("streamChanged()"));
      }
    }
  }

  @Test
  @Tag("4.2.1")
  void handshake_withAUserAndAnotherPort_followsTheSettings() {
    String rule = "the replica logs in exactly when a password is set, then sends its port";
    for (String password : List.of("", "x")) {
      newLink("");
      link.settings(new LinkSettings(65_535, "ann", password, 60_000, 1000, 1000));
      connect();
      String did = "port 65535, user ann, password '" + password + "'";
      if (!password.isEmpty()) {
        reacts("+PONG", "send AUTH ann x", rule, did);
      }
      reacts(password.isEmpty() ? "+PONG" : "+OK", "send REPLCONF listening-port 65535", rule, did);
    }
  }
}
