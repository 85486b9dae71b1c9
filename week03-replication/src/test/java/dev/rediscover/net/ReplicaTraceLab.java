package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.RespTranscript;
import dev.rediscover.replication.History;
import dev.rediscover.replication.LinkEffects;
import dev.rediscover.replication.LinkSettings;
import dev.rediscover.replication.ReplicaLink;
import dev.rediscover.replication.ReplicaLink.State;
import dev.rediscover.replication.StandIns;
import dev.rediscover.replication.WriteStream;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// Connects your [ReplicaLink] to a primary on this machine, and prints what it sends, receives and
/// applies. It stores nothing, so it needs no RDB code and runs after step 3 of exercise 4.2.
///
/// ```
/// ./course lab replica-trace 7003
/// ```
public final class ReplicaTraceLab implements LinkEffects {
  private static final int READ_BYTES = 64 << 10;
  private static final int MAGIC_BYTES = 9;

  private final LabTrace trace;
  private final ReplicaLink link;
  private final StringBuilder line = new StringBuilder();
  private final StringBuilder magic = new StringBuilder();
  private long snapshotBytes;

  private ReplicaTraceLab(Socket socket, boolean ownPsync) throws IOException {
    trace = new LabTrace(socket);
    var stream = new WriteStream(History.NO_ID, 1 << 20);
    link = new ReplicaLink(stream, LinkSettings.of(7001), this, false);
    if (ownPsync) {
      StandIns.forTimers(link);
    } else {
      StandIns.forPsyncAndTimers(link);
    }
  }

  /// @param arguments the primary's port, 7000 by default, and then `psync` to run your
  ///     handlers of exercise 4.8 instead of the stand-in
  public static void main(String... arguments) throws IOException {
    int port = arguments.length > 0 ? LabPorts.parse(arguments[0], 1) : 7000;
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      var lab = new ReplicaTraceLab(socket, List.of(arguments).contains("psync"));
      lab.link.connected(Uptime.millis());
      lab.trace.run(lab::turn);
    } catch (ConnectException _) {
      throw Terminal.refuse("No server listens on port " + port + ". Start the primary first.");
    }
  }

  private void turn() throws IOException {
    // Replies are read byte by byte, so that each is printed before its consequences.
    boolean expectsLine = link.state() != State.SNAPSHOT && link.state() != State.ONLINE;
    Optional<Slice> bytes = trace.read(expectsLine ? 1 : READ_BYTES);
    if (bytes.isPresent()) {
      if (expectsLine) {
        echo((char) bytes.get().at(0));
      }
      link.received(Uptime.millis(), bytes.get());
    }
    if (link.state() == State.LOADING) {
      link.loaded(Uptime.millis(), true);
    }
    link.tick(Uptime.millis());
  }

  private void echo(char next) {
    line.append(next);
    if (next == '\n') {
      trace.print("received", line.toString());
      line.setLength(0);
    }
  }

  /// The lab makes one connection, before the link starts.
  @Override
  public void connect() {}

  @Override
  public void send(Slice bytes) {
    if (!bytes.toString().isBlank()) {
      RespTranscript.of(bytes.toString()).forEach(command -> trace.print("sent", command));
    }
    trace.write(bytes);
  }

  @Override
  public void close(String reason) {
    trace.close(reason);
  }

  @Override
  public void snapshotBegins(long length) {
    trace.print("snapshot", length < 0 ? "begins, length unknown" : "begins, " + length + " bytes");
  }

  @Override
  public void snapshotBytes(Slice bytes) {
    for (int i = 0; i < bytes.length() && magic.length() < MAGIC_BYTES; i++) {
      magic.append((char) bytes.at(i));
    }
    snapshotBytes += bytes.length();
  }

  @Override
  public void load() {
    trace.print("snapshot", "complete, " + snapshotBytes + " bytes that start with " + magic);
  }

  /// This replica has no sub-replicas to disconnect.
  @Override
  public void streamChanged() {}

  @Override
  public void apply(List<Words> commands) {
    var text = new StringJoiner(", ");
    for (Words command : commands) {
      var words = new StringJoiner(" ");
      for (int i = 0; i < command.count(); i++) {
        words.add(command.word(i).toString());
      }
      text.add(words.toString());
    }
    trace.print("applied", text.toString());
  }

  @Override
  public void online(boolean resumed) {
    trace.state(link.state());
  }
}
