package dev.rediscover.server.scripting;

import static dev.rediscover.server.testing.WireText.array;
import static dev.rediscover.server.testing.WireText.bulk;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/// One ACL user of [ConnectionIsolationTest], who sends random pipelines and checks every reply.
///
/// Thread: one runs [#send()], and another runs [#receive()].
final class PipelineUser {
  private static final int COMMANDS_TO_RUN = 150;
  private static final int PIPELINE_MAX = 12;

  /// Valid commands, in case a parser ever starts in the middle of a value.
  private static final String PADDING = "RPUSH user0:log injected\r\n";

  private enum Kind {
    WHOAMI,
    PUSH,
    ECHO,
    SCRIPT,
    POP,
    END
  }

  private record Sent(Kind kind, String argument) {}

  final String name;

  /// The elements that the server has said it pushed.
  final List<String> pushed = new ArrayList<>();

  private final Socket socket;
  private final InputStream in;
  private final Random random;
  private final boolean blocks;
  private final BlockingQueue<Sent> unanswered = new LinkedBlockingQueue<>();
  private final Semaphore window = new Semaphore(2 * PIPELINE_MAX);
  private volatile boolean hasRunEnough;
  private int popped;

  /// @param blocks whether to send BLPOP; otherwise the user half-closes behind its last command
  PipelineUser(String name, Socket socket, long seed, boolean blocks) throws IOException {
    this.name = name;
    this.socket = socket;
    this.blocks = blocks;
    in = new BufferedInputStream(socket.getInputStream());
    random = new Random(seed);
    socket.getOutputStream().write(array("AUTH", name, "secret").getBytes(US_ASCII));
    assertThat(readLine()).isEqualTo("+OK\r\n");
  }

  void send() throws IOException, InterruptedException {
    for (int round = 0; !hasRunEnough; round++) {
      int count = 1 + random.nextInt(PIPELINE_MAX);
      window.acquire(count);
      var pipeline = new StringBuilder();
      for (int i = 0; i < count; i++) {
        pipeline.append(nextCommand(name + "-" + round + "-" + i));
      }
      byte[] bytes = pipeline.toString().getBytes(US_ASCII);
      int from = 0;
      while (from < bytes.length) {
        int length = 1 + random.nextInt(bytes.length - from);
        socket.getOutputStream().write(bytes, from, length);
        from += length;
      }
    }
    if (!blocks) {
      socket.shutdownOutput();
    }
    unanswered.add(new Sent(Kind.END, ""));
  }

  private String nextCommand(String id) {
    int dice = random.nextInt(20);
    if (dice < 2) {
      return expect(Kind.SCRIPT, "", "EVAL", "while true do end", "0");
    } else if (dice < 4 && blocks) {
      return expect(Kind.POP, "", "BLPOP", name + ":jobs", "0");
    } else if (dice < 7) {
      return expect(Kind.WHOAMI, "", "ACL", "WHOAMI");
    } else if (dice < 15) {
      return expect(Kind.PUSH, id, "RPUSH", name + ":log", id);
    }
    // Up to 400 KB, so that a value can span several reads.
    String text = id + "\r\n" + PADDING.repeat(random.nextInt(1 << random.nextInt(15)));
    return expect(Kind.ECHO, text, "ECHO", text);
  }

  private String expect(Kind kind, String argument, String... words) {
    unanswered.add(new Sent(kind, argument));
    return array(words);
  }

  void receive() throws IOException, InterruptedException {
    int ran = 0;
    for (Sent sent = unanswered.take(); sent.kind() != Kind.END; sent = unanswered.take()) {
      String line = readLine();
      if (!line.startsWith("-BUSY")) {
        check(sent, line);
        hasRunEnough = ++ran >= COMMANDS_TO_RUN;
      }
      window.release();
    }
    if (!blocks) {
      assertThat(in.readAllBytes()).as("bytes behind the last reply to %s", name).isEmpty();
    }
  }

  private void check(Sent sent, String line) throws IOException {
    switch (sent.kind()) {
      case WHOAMI -> assertReply(line, bulk(name));
      case ECHO -> assertReply(line, bulk(sent.argument()));
      case POP -> assertReply(line, array(name + ":jobs", String.valueOf(popped++)));
      case PUSH -> {
        pushed.add(sent.argument());
        assertReply(line, ":" + pushed.size() + "\r\n");
      }
      default -> assertThat(line).as("reply to %s", name).startsWith("-ERR Script killed");
    }
  }

  private void assertReply(String line, String expected) throws IOException {
    assertThat(line).as("reply to %s", name).isEqualTo(expected.split("\n", 2)[0] + "\n");
    String rest = new String(in.readNBytes(expected.length() - line.length()), US_ASCII);
    assertThat(line + rest).as("reply to %s", name).isEqualTo(expected);
  }

  private String readLine() throws IOException {
    var line = new StringBuilder();
    int next;
    do {
      next = in.read();
      assertThat(next).as("next byte of a reply to %s", name).isNotNegative();
      line.append((char) next);
    } while (next != '\n');
    return line.toString();
  }
}
