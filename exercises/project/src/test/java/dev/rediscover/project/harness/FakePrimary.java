package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.matching;

import dev.rediscover.lessons.fixture.WaitLimit;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The test in the role of a primary, for a replica under test.
public final class FakePrimary {
  private static final Expected COMMAND =
      matching("a command as a RESP array", reply -> !reply.argv().isEmpty());

  /// A little more than the longest retry interval that stage p4.4 allows.
  private static final int RETRY_MILLIS = 1100;

  private final StageRun run;
  private final int port = TestPorts.next();
  private ServerSocket listener;
  private Socket socket;
  private StageClient link;
  private long offset;

  public FakePrimary(StageRun run) throws IOException {
    this.run = run;
    listen();
  }

  public void listen() throws IOException {
    listener = run.own(TestPorts.listen(port));
    run.recovery("primary", "the test listens as a primary on port " + port);
  }

  /// Refuses connections until [#listen].
  public void stopListening() throws IOException {
    run.fault("primary", "the primary refuses connections");
    listener.close();
  }

  public int port() {
    return port;
  }

  /// The value for `--replicaof`.
  public String address() {
    return "127.0.0.1 " + port;
  }

  public StageClient link() {
    return link;
  }

  public long offset() {
    return offset;
  }

  /// Accepts the replica and reads its PING, which is not answered yet.
  public void accept() throws IOException {
    try {
      acceptWithin((int) run.limit().toMillis());
    } catch (SocketTimeoutException e) {
      throw run.failure("the replica connects to port " + port, "no connection");
    }
    link.receive(matching("PING as a RESP array", reply -> reply.argv().equals(List.of("PING"))));
  }

  /// Accepts the replica and answers its handshake. Returns its PSYNC, which is not answered yet.
  public List<String> acceptUntilPsync(StageServer replica) throws IOException {
    accept();
    return answerUntilPsync(replica);
  }

  /// Answers the handshake of a replica that was accepted, and returns its PSYNC.
  public List<String> answerUntilPsync(StageServer replica) {
    var options = new ArrayList<String>();
    List<String> argv = answer("+PONG");
    while (argv.getFirst().equals("REPLCONF") && options.size() < 100) {
      options.addAll(argv);
      argv = answer("+OK");
    }
    String announcement = "listening-port " + replica.port();
    if (!String.join(" ", options).toLowerCase(Locale.ROOT).contains(announcement)
        || !argv.getFirst().equals("PSYNC")
        || argv.size() != 3) {
      throw run.failure("REPLCONF " + announcement + ", then PSYNC id offset", argv.toString());
    }
    return argv;
  }

  /// Replies, and returns the next command. REPLCONF may come early, as it does from Redis.
  private List<String> answer(String line) {
    Optional<ServerReply> early = link.tryReceive(Duration.ofMillis(10));
    if (early.isPresent() && early.get().argv().indexOf("REPLCONF") != 0) {
      throw run.failure("no PSYNC before the earlier commands have replies", "" + early.get());
    }
    link.sendRaw(line + "\r\n");
    return early.orElseGet(() -> link.receive(COMMAND)).argv();
  }

  /// Expects the replica to close the link, and not to come back within its retry interval.
  public void expectAbandoned() throws IOException {
    WaitLimit wait = WaitLimit.of(run.limit());
    try {
      while (read(socket, wait) >= 0) {
        if (wait.isOver()) {
          throw new SocketTimeoutException();
        }
      }
    } catch (SocketTimeoutException e) {
      throw run.failure("the server closes the link to port " + port, "it is still open");
    } catch (IOException e) {
      // A reset also closes the link.
    }
    expectNoHandshake();
  }

  /// Waits for a retry interval. A connection that was already under way may arrive and close.
  public void expectNoHandshake() throws IOException {
    try (Socket late = nextConnection(RETRY_MILLIS)) {
      if (read(late, WaitLimit.of(Duration.ofMillis(RETRY_MILLIS))) >= 0) {
        throw run.failure("no new handshake with the old primary", "the server reconnects");
      }
    } catch (SocketTimeoutException | SocketException e) {
      // The server stays away.
    }
  }

  /// Returns whether a connection arrives within a retry interval. The server may have opened it
  /// while it was still a replica, but must give up the handshake before PSYNC.
  public boolean acceptAbandonedHandshake() throws IOException {
    try {
      acceptWithin(RETRY_MILLIS);
    } catch (SocketTimeoutException e) {
      return false;
    }
    for (int commands = 0; commands < 100; commands++) {
      List<String> argv = link.tryReceive(run.limit()).map(ServerReply::argv).orElse(List.of());
      if (argv.isEmpty()) {
        return true;
      } else if (argv.getFirst().equals("PSYNC")) {
        break;
      }
      link.sendRaw(argv.getFirst().equals("PING") ? "+PONG\r\n" : "+OK\r\n");
    }
    throw run.failure("no handshake with the old primary", "a handshake after the promotion");
  }

  private void acceptWithin(int millis) throws IOException {
    socket = nextConnection(millis);
    link = new StageClient(run, socket, "primary").skippingKeepalives();
  }

  private Socket nextConnection(int limitMillis) throws IOException {
    return WaitLimit.of(Duration.ofMillis(limitMillis))
        .retry(millis -> {
          listener.setSoTimeout(millis);
          return listener.accept();
        });
  }

  private static int read(Socket from, WaitLimit wait) throws IOException {
    return wait.retry(millis -> {
      from.setSoTimeout(millis);
      return from.getInputStream().read();
    });
  }

  /// Sends the snapshot and the first commands of the stream in one write.
  public void fullResync(String id, long start, RdbFixture snapshot, String commands) {
    String file = snapshot.build();
    link.sendRaw("\n+FULLRESYNC " + id + " " + start + "\r\n\n");
    link.sendRaw("$" + file.length() + "\r\n" + file + commands);
    offset = start + commands.length();
  }

  public void stream(String... argv) {
    link.send((Object[]) argv);
    offset += ServerReply.command(argv).length();
  }

  /// Sends the bytes of commands in several packets.
  public void streamInPieces(String bytes, int pieces) {
    for (int i = 0; i < pieces; i++) {
      link.sendRaw(bytes.substring(bytes.length() * i / pieces, bytes.length() * (i + 1) / pieces));
      StageRun.pause(2);
    }
    offset += bytes.length();
  }

  /// Reads acknowledgements until one reaches `least`. None may exceed what was sent.
  public void awaitAck(long least) {
    String expected = "REPLCONF ACK " + least;
    Expected ack =
        matching(
            expected,
            reply ->
                String.join(" ", reply.argv()).matches("(?i)REPLCONF ACK \\d{1,18}( .*)?")
                    && Long.parseLong(reply.argv().get(2)) <= offset);
    run.await(
        expected,
        run.limit(),
        () -> {
          long acked = Long.parseLong(link.receive(ack).argv().get(2));
          return acked >= least ? null : "REPLCONF ACK " + acked;
        });
  }
}
