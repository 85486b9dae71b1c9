package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A connection to the server under test. Everything on it goes into the transcript, and no
/// operation waits longer than the run's time limit.
public final class StageClient implements AutoCloseable {
  private interface Read<T> {
    T from(TimedInput in) throws IOException;
  }

  private static final int MAX_WORDS = 12;
  private static final Pattern PLAIN = Pattern.compile("[!-~]{1,60}");

  private final StageRun run;
  private final Socket socket;
  private final String name;
  private final TimedInput in;
  private final PendingRequests pending = new PendingRequests();
  private CompletableFuture<Void> writes = CompletableFuture.completedFuture(null);
  private Duration limit;
  private boolean isInline;
  private boolean skipsKeepalives;

  StageClient(StageRun run, Socket socket, String name) throws IOException {
    this.run = run;
    this.socket = run.own(socket);
    this.name = name;
    limit = run.limit();
    in = new TimedInput(socket);
    socket.setTcpNoDelay(true);
  }

  /// Sends commands as plain lines, as week 1 does.
  public StageClient inline() {
    isInline = true;
    return this;
  }

  /// Ignores newlines between messages, which Redis sends while it saves or loads a snapshot.
  StageClient skippingKeepalives() {
    skipsKeepalives = true;
    return this;
  }

  /// Waits longer, for operations that involve an election.
  public StageClient withLimit(Duration longer) {
    limit = longer;
    return this;
  }

  private static List<String> strings(Object... argv) {
    return Stream.of(argv).map(String::valueOf).toList();
  }

  /// The name of this connection in the transcript.
  public String name() {
    return name;
  }

  /// The 7 of `c7`. A history that uses it names its clients as the transcript does.
  public int number() {
    return Integer.parseInt(name.split("/", 2)[0].substring(1));
  }

  /// A command as the transcript shows it.
  public static String describe(List<String> argv) {
    String shown =
        argv.stream()
            .limit(MAX_WORDS)
            .map(word -> PLAIN.matcher(word).matches() ? word : ServerReply.show(word))
            .collect(Collectors.joining(" "));
    return argv.size() > MAX_WORDS ? shown + " … (" + argv.size() + " words)" : shown;
  }

  public void send(Object... argv) {
    List<String> words = strings(argv);
    if (isInline) {
      sendRaw(String.join(" ", words) + "\r\n");
    } else {
      sendAll(List.of(words));
    }
  }

  /// Sends the commands in a single write.
  public void sendAll(List<List<String>> commands) {
    var bytes = new StringBuilder();
    for (List<String> argv : commands) {
      String shown = describe(argv);
      pending.add(run.record(Step.Kind.SENT, name, shown), shown);
      bytes.append(ServerReply.ofBulks(argv).encode());
    }
    write(bytes.toString());
  }

  public void sendRaw(String bytes) {
    pending.addRaw(run.record(Step.Kind.SENT, name, ServerReply.show(bytes)), bytes);
    write(bytes);
  }

  /// A large write happens in the background, because the server may stop reading until the test
  /// reads its replies.
  private void write(String bytes) {
    Runnable write =
        () -> {
          try {
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
          } catch (IOException e) {
            // The next read reports the closed connection.
          }
        };
    if (writes.isDone() && bytes.length() < 256) {
      write.run();
    } else {
      writes = writes.thenRunAsync(write, Thread::startVirtualThread);
    }
  }

  private <T> T read(String expected, Read<T> read) {
    in.begin(limit);
    try {
      if (skipsKeepalives) {
        in.skipNewlines();
      }
      return read.from(in);
    } catch (IOException e) {
      if (socket.isClosed()) {
        // The check has ended, so this thread must not record a failure in the next one.
        throw new IllegalStateException("the test has closed " + name, e);
      }
      String seen = in.seen().isEmpty() ? "" : "; received " + ServerReply.show(in.seen());
      String problem =
          switch (e) {
            case ProtocolException _ -> "invalid RESP: " + e.getMessage();
            case SocketTimeoutException _ ->
                (seen.isEmpty() ? "nothing" : "an incomplete reply")
                    + " within "
                    + limit.toSeconds()
                    + " s";
            default -> "the server closed the connection";
          };
      throw failure(expected + " on " + name, problem + seen);
    }
  }

  /// A failure of the oldest request that has no reply yet.
  private StageFailure failure(String expected, String got) {
    return run.failure(expected + pending.position(), got, pending.oldest());
  }

  private ServerReply receive(String expected) {
    return receive(Expected.matching(expected, _ -> true));
  }

  public ServerReply receive(Expected expected) {
    ServerReply reply = read(expected.description(), ServerReply::read);
    run.received(name, reply.toString());
    run.hints().onReply(pending.oldest(), reply);
    if (!expected.accepts().test(reply)) {
      throw failure(expected.description(), expected.contrast(reply));
    }
    pending.answer();
    return reply;
  }

  public ServerReply call(Object... argv) {
    send(argv);
    return receive("a reply");
  }

  public ServerReply expect(Expected expected, Object... argv) {
    send(argv);
    return receive(expected);
  }

  /// Repeats the command until it gets the expected reply.
  public void eventually(Expected expected, Object... argv) {
    run.await(
        expected.description(),
        limit,
        () -> {
          send(argv);
          ServerReply reply = receive(expected.description());
          return expected.accepts().test(reply) ? null : expected.contrast(reply);
        });
  }

  /// Repeats `WAIT replicas timeout` until it gets the expected reply. The timeout grows up to the
  /// time limit, because each WAIT may need a new acknowledgement from a slow replica.
  public void awaitReplicas(Expected expected, int replicas) {
    Duration usual = limit;
    var timeouts = LongStream.iterate(100, last -> Math.min(2 * last, usual.toMillis())).iterator();
    run.await(
        expected.description(),
        usual,
        () -> {
          long timeout = timeouts.nextLong();
          ServerReply reply = withLimit(usual.plusMillis(timeout)).call("WAIT", replicas, timeout);
          return expected.accepts().test(reply) ? null : reply.toString();
        });
    limit = usual;
  }

  /// Sends one command for each key in a single write, and returns the replies.
  public List<ServerReply> pipeline(
      List<String> keys, Function<String, List<String>> command, Function<String, Expected> reply) {
    sendAll(keys.stream().map(command).toList());
    return keys.stream().map(key -> receive(reply.apply(key))).toList();
  }

  /// A field of INFO, or "missing".
  public String info(String field) {
    send("INFO");
    String expected = "a bulk string of name:value lines";
    ServerReply reply = read(expected, ServerReply::read);
    pending.answer();
    if (reply.type() != '$' || reply.text() == null) {
      throw run.failure(expected, reply.toString());
    }
    String value = reply.field(field).orElse("missing");
    run.received(name, "… " + field + ":" + value + " …");
    return value;
  }

  public void awaitInfo(String field, Object value) {
    run.await(
        field + ":" + value + " in INFO",
        limit,
        () -> {
          String actual = info(field);
          return actual.equals(value.toString()) ? null : field + ":" + actual;
        });
  }

  /// Lets an event loop finish a whole iteration, with the timers, input and output that are due.
  /// That takes two round trips, because the first reply may leave in the middle of one.
  public void awaitLoopIteration() {
    expect(Expected.PONG, "PING");
    expect(Expected.PONG, "PING");
  }

  /// Waits until the first byte of a reply has arrived, and leaves it unread.
  public void awaitFirstByte() {
    read("the start of a reply", TimedInput::peek);
  }

  /// A reply, or nothing if the connection breaks or stays silent for the given time.
  public Optional<ServerReply> tryReceive(Duration within) {
    in.begin(within);
    try {
      if (skipsKeepalives) {
        in.skipNewlines();
      }
      // A reply that has begun gets the full limit, because half a reply cannot be read again.
      in.peek();
      in.begin(limit);
      ServerReply reply = ServerReply.read(in);
      run.received(name, reply.toString());
      pending.answer();
      return Optional.of(reply);
    } catch (ProtocolException e) {
      throw failure("a reply", "invalid RESP: " + e.getMessage());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public void expectClosed() {
    in.begin(limit);
    try {
      if (in.read() >= 0) {
        throw run.failure("the server closes the connection", ServerReply.show(in.seen()));
      }
    } catch (SocketTimeoutException e) {
      throw run.failure("the server closes the connection", "it is still open");
    } catch (IOException e) {
      // A reset also closes the connection.
    }
  }

  /// A line of the replication handshake.
  String receiveLine(String expected) {
    pending.giveUp();
    String line = read(expected, ServerReply::readLine);
    run.received(name, ServerReply.show(line + "\r\n"));
    return line;
  }

  String receiveBytes(int count) {
    String bytes = read(count + " bytes", input -> ServerReply.readBytes(input, count));
    run.received(name, ServerReply.show(bytes));
    return bytes;
  }

  /// The step that sent the oldest request without a reply.
  Step pendingRequest() {
    return pending.oldest();
  }

  long consumed() {
    return in.consumed();
  }

  public void disconnect() {
    run.note(name + " disconnects");
    close();
  }

  /// Disconnects with a TCP reset, as a client that crashes may.
  public void reset() {
    run.note(name + " resets its connection");
    try {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      // The server has already closed the connection.
    }
    close();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
