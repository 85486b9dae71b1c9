package dev.rediscover.net;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Step;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Exercise("1.7")
@Step(2)
@SmallTests
@SeeHint(3)
class LineConnectionTest {
  private final MapStore store = new MapStore();
  private final Output output = new Output();

  /// What a client reads, and in how many writes it was sent.
  private static final class Output extends ByteArrayOutputStream {
    private final List<Integer> writes = new ArrayList<>();

    @Override
    public void write(byte[] bytes, int offset, int length) {
      writes.add(length);
      super.write(bytes, offset, length);
    }

    @Override
    public void write(int one) {
      writes.add(1);
      super.write(one);
    }
  }

  private String run(Pieces pieces) throws IOException {
    var connection = new LineConnection(store, pieces, output);
    connection.run();
    String replies = output.toString(StandardCharsets.ISO_8859_1);
    explainUnflushed(connection);
    output.reset();
    return replies;
  }

  private void replies(String reply, String line) throws IOException {
    rule(ruleOf(line) + ", byte for byte as in Redis")
        .did(line)
        .expect(reply)
        .got(run(Pieces.of(line + "\r\n")));
  }

  @Test
  @SeeHint(4)
  void stringCommands_known_answerAsRedisDoes() throws IOException {
    replies("$-1\r\n", "GET k");
    replies("+OK\r\n", "SET k hello");
    replies("$5\r\nhello\r\n", "GET k");
    replies(":0\r\n", "SETNX k other");
    replies(":1\r\n", "SETNX fresh value");
    replies("$5\r\nhello\r\n", "GETSET k bye");
    replies("$-1\r\n", "GETSET none new");
    replies(":6\r\n", "APPEND k bye");
    replies("$6\r\nbyebye\r\n", "GET k");
    replies(":1\r\n", "INCR n");
    replies(":-9\r\n", "INCRBY n -10");
    replies("$2\r\n-9\r\n", "GET n");

    replies(":5000000000\r\n", "INCRBY big 5000000000");
  }

  @Test
  @SeeHint(4)
  void anyBytes_asKeyAndValue_comeBackAsTheyWere() throws IOException {
    // None of these is UTF-8.
    String odd = "\u00ff\u00fe\u0000\u00c3";
    replies("+OK\r\n", "SET k" + odd + " " + odd);
    replies("$4\r\n" + odd + "\r\n", "GET k" + odd);
    replies("$-1\r\n", "GET k\u00fe\u00fe\u0000\u00c3");
    replies(":8\r\n", "APPEND k" + odd + " " + odd);
    replies("$8\r\n" + odd + odd + "\r\n", "GETSET k" + odd + " " + odd);
    replies("$4\r\n" + odd + "\r\n", "ECHO " + odd);
    replies(":1\r\n", "SETNX n" + odd + " " + odd);
    replies("$4\r\n" + odd + "\r\n", "GET n" + odd);

    replies("$4\r\n" + odd + "\r\n", "PING " + odd);
  }

  @Test
  @SeeHint(4)
  void keyCommands_known_answerAsRedisDoes() throws IOException {
    replies("+OK\r\n", "SET a 1");
    replies("+OK\r\n", "SET b 1");
    replies(":2\r\n", "DBSIZE");
    replies(":3\r\n", "EXISTS a b none a");
    replies(":2\r\n", "DEL a b none a");
    replies(":0\r\n", "DBSIZE");
  }

  @Test
  @SeeHint(4)
  void otherCommands_known_answerAsRedisDoes() throws IOException {
    replies("+PONG\r\n", "PING");
    replies("+PONG\r\n", "pInG");
    replies("$2\r\nhi\r\n", "PING hi");
    replies("$2\r\nhi\r\n", "  ECHO \t hi  ");
    replies("+OK\r\n", "QUIT");
  }

  @Test
  void manyLinesInOneRead_areAnsweredInOrderInOneWrite() throws IOException {
    String replies = run(Pieces.of("SET k 1\r\nINCR k\r\nGET k\r\nPING\r\nGET none\r\n"));
    rule("each line gets one reply, in order: after each fill, LineConnection.run "
            + "calls next until it returns false")
        .did("five lines in one read")
        .expect("+OK\r\n:2\r\n$1\r\n2\r\n+PONG\r\n$-1\r\n")
        .got(replies);
    rule("the replies to all lines of one read are sent in one write")
        .did("five lines in one read")
        .expect(List.of(replies.length()), "bytes of each write")
        .got(output.writes);
  }

  @Test
  void quit_linesBehindIt_areNotRun() throws IOException {
    rule("QUIT gets the reply OK, which is flushed, and nothing after QUIT is read "
            + "or executed")
        .did("SET a 1, QUIT, SET a 2 in one read", "SET a 3 in another one")
        .expect("+OK\r\n+OK\r\n")
        .got(run(Pieces.of("SET a 1\r\nQUIT\r\nSET a 2\r\n", "SET a 3\r\n")));
    replies("$1\r\n1\r\n", "GET a");
  }

  @Test
  @SeeHint(4)
  void badCommands_answerWithTheErrorAndGoOn() throws IOException {
    replies("-ERR wrong number of arguments for 'get' command\r\n", "GET");
    replies("-ERR wrong number of arguments for 'ping' command\r\n", "PING a b");
    replies("-ERR unknown command 'FOO', with args beginning with: \r\n", "FOO");
    replies("-ERR unknown command 'foo', with args beginning with: 'a' 'b' \r\n", "foo a b");
    replies("-ERR syntax error\r\n", "SET k v maybe");
    replies("+OK\r\n", "SET k text");
    replies("-ERR value is not an integer or out of range\r\n", "INCR k");
    replies("-ERR value is not an integer or out of range\r\n", "INCRBY n 1.5");
    replies("-ERR value is not an integer or out of range\r\n", "INCRBY n +1");
    replies("+OK\r\n", "SET n 9223372036854775807");
    replies("-ERR increment or decrement would overflow\r\n", "INCR n");
    rule("a failed command changes nothing")
        .did("SET fresh v maybe", "GET fresh")
        .expect("-ERR syntax error\r\n$-1\r\n")
        .got(run(Pieces.of("SET fresh v maybe\r\n", "GET fresh\r\n")));
    rule("LineConnection.run keeps reading until fill returns false, even after a "
            + "command error")
        .did("GET", "PING, in the same connection")
        .expect("-ERR wrong number of arguments for 'get' command\r\n+PONG\r\n")
        .got(run(Pieces.of("GET\r\n", "PING\r\n")));
  }

  @Test
  @SeeHint(4)
  void everyCommand_ofOneKey_isOneCallOfTheStore() throws IOException {
    for (String line :
        List.of(
            "GET k",
            "SET k 1",
            "SETNX k2 1",
            "GETSET k 2",
            "INCR k",
            "INCRBY k 2",
            "APPEND k 1",
            "EXISTS k",
            "DEL k")) {
      int before = store.calls();
      run(Pieces.of(line + "\r\n"));
      rule("a single-key command makes exactly one store call, so that it is atomic")
          .did(line)
          .expect(1, "calls of the store")
          .got(store.calls() - before);
    }
  }

  @Test
  void emptyLines_areNotAnswered() throws IOException {
    rule("an empty line gets no reply")
        .did("three empty lines", "PING")
        .expect("+PONG\r\n")
        .got(run(Pieces.of("\r\n\n  \r\nPING\r\n")));
  }

  @Test
  void eachRead_isAnsweredBeforeTheNext() throws IOException {
    run(Pieces.of("PING\r\nPI", "NG\r\nPING", "\r\n"));
    rule("pending replies are flushed before the next read")
        .did("read \"PING\\r\\nPI\"", "read \"NG\\r\\nPING\"", "read \"\\r\\n\"")
        .expect(List.of(7, 7, 7), "bytes of each write: a +PONG for each read that ended a line")
        .got(output.writes);
  }

  @Test
  void oversizedLine_earlierOnesAreAnswered_laterOnesAreNotRun() throws IOException {
    String tooLong = "SET a x".repeat(LineReader.LINE_BYTES_MAX);
    rule("an oversized line gets an error reply, then the connection is closed")
        .did("SET a 1", "a line of 65542 bytes", "SET a 2")
        .expect("+OK\r\n-ERR Protocol error: too big inline request\r\n")
        .got(run(Pieces.of("SET a 1\r\n", tooLong, "\r\nSET a 2\r\n")));
    replies("$1\r\n1\r\n", "GET a");
  }

  @LargeTest
  @Test
  @Timeout(5)
  void endOfStream_inTheMiddleOfALine_isTheEnd() throws IOException {
    rule("an unterminated line at the end of the stream is not executed")
        .did("PING", "SET a 1, without a line terminator", "end of the stream")
        .expect("+PONG\r\n")
        .got(run(Pieces.of("PING\r\nSET a 1")));
    replies("$-1\r\n", "GET a");
  }

  @Test
  @SeeHint(4)
  void set_withSeveralExtraArguments_isASyntaxError() throws IOException {
    rule("SET with extra arguments is a syntax error and changes nothing")
        .did("SET k v a b", "GET k")
        .expect("-ERR syntax error\r\n$-1\r\n")
        .got(run(Pieces.of("SET k v a b\r\nGET k\r\n")));
  }

  @Test
  void run_aReadFails_propagatesTheException() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    rule("only an oversized line gets an error reply; any other IOException propagates")
        .did("the first read throws an IOException")
        .expectThrown(IOException.class)
        .by(() -> {
          new LineConnection(store, closed, output).run();
          return "no exception";
        });
  }

  @Test
  @SeeHint(4)
  void commands_withZeroExtremeOrRepeatedArguments_followTheSameRules() throws IOException {
    for (long delta : new long[] {0, Long.MIN_VALUE, Long.MAX_VALUE}) {
      replies(":" + delta + "\r\n", "INCRBY n " + delta);
      replies(":2\r\n", "EXISTS none n n");
      replies(":1\r\n", "DEL none n n");
    }
    replies("+OK\r\n", "SET k text");
    replies("-ERR value is not an integer or out of range\r\n", "INCRBY k 0");
    replies(":0\r\n", "SETNX k text");
    replies("$4\r\ntext\r\n", "GETSET k text");
    store.set(new byte[] {'e'}, new byte[0]);
    rule("a key that holds the empty string exists")
        .did("e holds the empty string", "EXISTS e", "GET e", "GETSET e x")
        .expect(":1\r\n$0\r\n\r\n$0\r\n\r\n")
        .got(run(Pieces.of("EXISTS e\r\nGET e\r\nGETSET e x\r\n")));
  }

  @Test
  void run_withMoreInputAvailable_stillFlushesAfterEachRead() throws IOException {
    byte[] pings = "PING\n".repeat(1_000).getBytes(StandardCharsets.ISO_8859_1);
    for (int readSize : new int[] {101, 500, 5_000}) {
      output.reset();
      var in =
          new ByteArrayInputStream(pings) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
              rule("replies are flushed after each read, even if more input is available")
                  .did("1,000 PINGs arrive at once", "read the first " + pos + " bytes")
                  .expect(pos / "PING\n".length(), "replies before the next read")
                  .got(output.size() / "+PONG\r\n".length());
              return super.read(into, offset, Math.min(length, readSize));
            }
          };
      new LineConnection(store, in, output).run();
      rule("each line gets one reply")
          .did("1,000 PINGs")
          .expect(1_000, "replies")
          .got(output.size() / "+PONG\r\n".length());
    }
  }

  @Test
  void run_aLongPipelineInOneRead_flushesOnce() throws IOException {
    run(Pieces.of("DEL k\n".repeat(300) + "GET\nPING\n"));
    rule("the replies to all lines of one read are sent in one write")
        .did("300 DELs, an invalid GET and a PING in one read")
        .expect(1, "write")
        .got(output.writes.size());
  }

  private void explainUnflushed(LineConnection connection) throws IOException {
    if (StarterField.read(connection, "replies") instanceof Replies buffered) {
      int bytes = output.size();
      int writes = output.writes.size();
      buffered.flush();
      output.writes.subList(writes, output.writes.size()).clear();
      if (output.size() > bytes) {
        lookAt(
            "LineConnection.run returned with a reply still buffered: call "
                + "replies.flush() after each read's lines, and also after QUIT or an "
                + "oversized line");
      }
    }
  }

  private static String ruleOf(String line) {
    String name = line.strip().split(" ", 2)[0].toUpperCase(Locale.ROOT);
    String reply =
        switch (name) {
          case "PING" -> "the status PONG, or its argument as a bulk";
          case "ECHO" -> "words.get(1) as a bulk";
          case "GET" -> "a bulk of the bytes that were stored under words.get(1), or bulk(null)";
          case "SET" -> "the status OK, or only an error if it has more than three words";
          case "SETNX" -> "the number 1 if setIfAbsent set the key, and otherwise 0";
          case "GETSET" -> "the old value as a bulk";
          case "INCR" -> "the number that incrBy returns for a delta of 1";
          case "INCRBY" -> "the sum as a long, or notAnInteger() if Numbers.parseLong is empty";
          case "APPEND" -> "the new length as a number";
          case "DEL" -> "the number of keys deleted, of all words after the first";
          case "EXISTS" -> "the number of words after the first that name a key";
          case "DBSIZE" -> "the number of keys";
          case "QUIT" -> "the status OK";
          default -> "an error";
        };
    return name + " gets one reply: " + reply;
  }
}
