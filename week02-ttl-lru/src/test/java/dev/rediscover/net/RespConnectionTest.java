package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.fixture.ManualClock;
import dev.rediscover.lessons.fixture.Poll;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Exercise(value = "2.10", points = 2)
@Timeout(20)
class RespConnectionTest {
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$5\r\na\r\nbc\r\n";
  private static final String GET = "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n";
  private static final String INCR = "*2\r\n$4\r\nINCR\r\n$1\r\nn\r\n";

  private final SingleNode node = new SingleNode(new ManualClock());

  private String talk(String... reads) throws IOException {
    TestSocket socket = new TestSocket(reads);
    talk(node, socket);
    return socket.written();
  }

  private static void talk(SingleNode node, TestSocket socket) throws IOException {
    new RespConnection(node, socket.in(), socket.out()).run();
  }

  @Test
  void run_anyPieces_answersEachCommandOnce() throws IOException {
    String sent = SET + GET + "PING\r\n";
    String expected = "+OK\r\n$5\r\na\r\nbc\r\n+PONG\r\n";

    for (int cut = 0; cut <= sent.length(); cut++) {
      rule("the replies are the same however the bytes are split across reads")
          .did("SET, GET and an inline PING in two reads, split after byte " + cut)
          .expect(expected)
          .got(talk(sent.substring(0, cut), sent.substring(cut)));
    }
    TestSocket slowly = TestSocket.byteAtATime(sent);
    talk(node, slowly);
    rule("the replies are the same however the bytes are split across reads")
        .did("SET, GET and an inline PING, a byte for each read")
        .expect(expected)
        .got(slowly.written());
  }

  @Test
  void run_manyCommandsInOneRead_answersInOrderWithOneFlush() throws IOException {
    TestSocket socket = new TestSocket(SET + INCR.repeat(50) + GET);
    talk(node, socket);

    StringBuilder expected = new StringBuilder("+OK\r\n");
    for (int i = 1; i <= 50; i++) {
      expected.append(':').append(i).append("\r\n");
    }
    expected.append("$5\r\na\r\nbc\r\n");
    rule("replies are sent in command order")
        .did("SET, 50 INCRs and GET in one read")
        .expect(expected.toString())
        .got(socket.written());
    rule("all replies to one read are flushed together")
        .did("SET, 50 INCRs and GET in one read")
        .expect(1, "flush")
        .got(socket.writes().size());
  }

  @Test
  void run_halfACommand_waitsWithoutAWord() throws IOException {
    TestSocket socket = new TestSocket(SET.substring(0, 20));
    talk(node, socket);

    rule("an incomplete command gets no reply")
        .did("20 bytes of a SET", "the client closes its output")
        .expect(List.of())
        .got(socket.writes());
  }

  @Test
  void run_largeReplies_areSentBeforeTheyFillTheMemory() throws IOException {
    String large = "x".repeat(7_000);
    talk("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$7000\r\n" + large + "\r\n");
    TestSocket socket = new TestSocket(GET.repeat(300));
    talk(node, socket);

    String one = "$7000\r\n" + large + "\r\n";
    rule("every pipelined command gets a reply")
        .expect(300 * one.length())
        .got(socket.written().length());
    int largest = socket.writes().stream().mapToInt(String::length).max().orElse(0);
    rule("pending replies are sent once they reach REPLY_BYTES_MAX")
        .did("300 GETs of 7,000 bytes in one read: 2 MB of replies")
        .expectThat("at most 128 KiB in one write", Integer.class, bytes -> bytes <= 128 << 10)
        .got(largest);
  }

  @Test
  void run_brokenProtocol_answersWhatCameBeforeAndRunsNothingBehind() throws IOException {
    TestSocket socket = new TestSocket(INCR + "*1\r\n$x\r\n" + INCR, INCR);
    talk(node, socket);

    rule("on a protocol error, earlier replies are sent, then the error, and the "
            + "connection is closed")
        .did("INCR n", "*1 $x", "INCR n", "in another read: INCR n")
        .expect(":1\r\n-ERR Protocol error: invalid bulk length\r\n")
        .got(socket.written());
    rule("nothing is read after a protocol error")
        .did("as before", "how many reads")
        .expect(1)
        .got(socket.readCount());
    rule("nothing after a protocol error is executed")
        .did("as before", "a new client: INCR n")
        .expect(":2\r\n")
        .got(talk(INCR));
  }

  @Test
  void run_brokenProtocol_theNodeIsFreeForOthers() throws Exception {
    talk(INCR + "*1\r\n$x\r\n");

    rule("the node's lock is released even if the parser throws")
        .did("client 1: INCR n, then *1 $x", "client 2: INCR n")
        .expect(":2\r\n")
        .got(incrByAnotherThread());
  }

  @Test
  void run_quit_endsEvenIfMoreHasCome() throws IOException {
    TestSocket socket = new TestSocket(INCR + "QUIT\r\n" + INCR, INCR);
    talk(node, socket);

    rule("QUIT gets a reply, and nothing after it is executed")
        .did("INCR n, QUIT and INCR n in one read", "in another read: INCR n")
        .expect(":1\r\n+OK\r\n")
        .got(socket.written());
    rule("nothing is read after QUIT").expect(1).got(socket.readCount());
    rule("nothing after QUIT is executed").expect(":2\r\n").got(talk(INCR));

    // The reply to GET has 65,535 bytes, so the reply to QUIT crosses the 64 KiB threshold.
    talk("SETRANGE big 65524 x\r\n");
    talk("GET big\r\nQUIT\r\n" + INCR);
    rule("nothing after QUIT is executed, even if its reply fills the output buffer")
        .did("GET of 64 KiB, QUIT and INCR n in one read", "a new client: INCR n")
        .expect(":3\r\n")
        .got(talk(INCR));
  }

  @Test
  void run_commandsWithoutWords_haveNoReply() throws IOException {
    rule("an empty command is skipped, without a reply")
        .did("*0", "an empty line", "*-1", "PING")
        .expect("+PONG\r\n")
        .got(talk("*0\r\n", "\r\n", "*-1\r\n", "PING\r\n"));
  }

  @Test
  void run_error_leavesTheConnectionUsable() throws IOException {
    rule("the connection stays open after a command error")
        .did("NOSUCH", "GET without a key", "PING")
        .expect(
            "-ERR unknown command 'NOSUCH', with args beginning with: \r\n"
                + "-ERR wrong number of arguments for 'get' command\r\n+PONG\r\n")
        .got(talk("NOSUCH\r\nGET\r\nPING\r\n"));
  }

  @Test
  void run_twoClients_haveTheirOwnDatabaseProtocolAndName() throws IOException {
    rule("SELECT, HELLO and CLIENT SETNAME apply to one connection")
        .did("client 1: SELECT 1, HELLO 3, CLIENT SETNAME one, SET k v")
        .expectThat(
            "an end of +OK +OK _", String.class, reply -> reply.endsWith("+OK\r\n+OK\r\n_\r\n"))
        .got(talk("SELECT 1\r\nHELLO 3\r\nCLIENT SETNAME one\r\nSET k v\r\nGET nosuch\r\n"));
    rule("a new connection starts in database 0, with RESP2 and no name")
        .did("client 2: GET k, CLIENT GETNAME, SELECT 1, GET k")
        .expect("$-1\r\n$-1\r\n+OK\r\n$1\r\nv\r\n")
        .got(talk("GET k\r\nCLIENT GETNAME\r\nSELECT 1\r\nGET k\r\n"));
  }

  @Test
  void run_clientVanishes_theNodeIsFreeForOthers() throws IOException {
    TestSocket gone = new TestSocket(INCR);
    gone.vanish();

    assertThatThrownBy(() -> talk(node, gone), "a failed write propagates its IOException")
        .isInstanceOf(IOException.class);
    rule("the node's lock is released when a write fails")
        .did("client 1 disconnected", "client 2: INCR n")
        .expect(":2\r\n")
        .got(incrByAnotherThread());
  }

  @Test
  void run_whileRepliesAreWritten_othersMayRunCommands() throws Exception {
    AtomicReference<String> other = new AtomicReference<>("nothing: no reply was written");
    OutputStream slow =
        new OutputStream() {
          @Override
          public void write(int one) {}

          @Override
          public void write(byte[] bytes, int offset, int length) {
            // Somebody else comes while this client has not taken its reply yet.
            other.set(incrByAnotherThread());
          }
        };
    new RespConnection(node, new TestSocket(INCR).in(), slow).run();

    rule("replies are written outside the lock, so a slow client does not block others")
        .did("client 1: INCR n, does not take its reply", "client 2: INCR n")
        .expect(":2\r\n")
        .got(other.get());

    talk("SETRANGE k 70000 x\r\n");
    new RespConnection(node, new TestSocket(GET).in(), slow).run();
    rule("a full reply buffer is also sent outside the lock")
        .did("client 1: a GET of 70,000 bytes, does not take its reply", "client 2: INCR n")
        .expect(":3\r\n")
        .got(other.get());
  }

  /// What another thread is answered to INCR n; or that it waits, which a thread at a lock says itself.
  private String incrByAnotherThread() {
    AtomicReference<String> reply = new AtomicReference<>();
    Thread other = Thread.ofPlatform().daemon().start(() -> reply.set(talkOrFail()));
    Poll.soon(
        "the second client gets a reply or blocks",
        () -> !other.isAlive() || LockSupport.getBlocker(other) != null);
    return reply.get() == null ? "nothing: the node is locked" : reply.get();
  }

  private String talkOrFail() {
    try {
      return talk(INCR);
    } catch (IOException | RuntimeException e) {
      return e.toString();
    }
  }

  @Test
  void run_manyClientsAtOnce_countEveryIncrement() throws Exception {
    // Once here, so that what is not done yet is thrown where it is seen.
    talk("PING\r\n");
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      String[] reads = new String[200];
      java.util.Arrays.fill(reads, INCR.repeat(10));
      clients.add(Thread.ofPlatform().start(() -> talkQuietly(reads)));
    }
    for (Thread client : clients) {
      client.join();
    }

    rule("commands from different clients run one at a time")
        .did("8 clients at once, 2,000 INCR n each", "INCR n")
        .expect(":16001\r\n")
        .got(talk(INCR));
  }

  private void talkQuietly(String[] reads) {
    try {
      talk(reads);
    } catch (IOException | RuntimeException e) {
      // Its increments are missing then.
    }
  }

  @Test
  void run_repliesOfExactlyTheLimit_areSentBeforeTheNextCommand() throws IOException {
    // With its header and terminator, the reply has 65,536 bytes.
    talk("SETRANGE k 65525 x\r\n");
    TestSocket socket = new TestSocket(GET + INCR);
    talk(node, socket);

    rule("pending replies are sent once they reach REPLY_BYTES_MAX")
        .did("in one read: a GET whose reply has exactly 64 KiB, and INCR n")
        .expect(List.of(64 << 10, 4), "bytes of each write")
        .got(socket.writes().stream().map(String::length).toList());
  }

  @Test
  void run_aReadFails_propagatesTheException() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    rule("an IOException propagates")
        .did("the first read throws an IOException")
        .expectThrown(IOException.class)
        .by(() -> {
          new RespConnection(node, closed, OutputStream.nullOutputStream()).run();
          return "no exception";
        });
  }

  @Test
  void run_aBatchOfCommands_takesTheLockOnce() throws IOException {
    // The node reads its clock once in each call of enter().
    int[] entries = {0};
    var counting = new SingleNode(() -> ++entries[0]);
    entries[0] = 0;
    talk(counting, new TestSocket(INCR.repeat(50)));

    rule("runSome takes the lock once for the whole batch")
        .did("50 INCRs in one read")
        .expectThat("at most 2 calls of node.enter()", Integer.class, calls -> calls <= 2)
        .got(entries[0]);
  }

  @Test
  void run_withMoreInputAvailable_stillSendsAfterEachRead() throws IOException {
    byte[] pings = "PING\n".repeat(4_000).getBytes(StandardCharsets.ISO_8859_1);
    for (int readSize : new int[] {1_001, pings.length}) {
      var out = new ByteArrayOutputStream();
      var in =
          new ByteArrayInputStream(pings) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
              rule("replies are sent after each read, even if more input is available")
                  .did("4,000 PINGs arrive at once", "read the first " + pos + " bytes")
                  .expect(pos / "PING\n".length(), "replies before the next read")
                  .got(out.size() / "+PONG\r\n".length());
              return super.read(into, offset, Math.min(length, readSize));
            }
          };
      new RespConnection(node, in, out).run();
    }
  }
}
