package dev.rediscover.server.raft.forwarding;

import static java.util.Objects.requireNonNull;

import dev.rediscover.acl.CommandRenames;
import dev.rediscover.bytes.Slice;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.HeldCommands;
import dev.rediscover.connection.Monitors;
import dev.rediscover.pubsub.Kind;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import dev.rediscover.server.cluster.ClusterClientState;
import dev.rediscover.server.raft.gate.PrimaryProbe;
import dev.rediscover.server.raft.gate.RaftClientState;
import dev.rediscover.tracking.Tracker;
import dev.rediscover.tracking.Tracking;
import dev.rediscover.tracking.TrackingOptions;
import dev.rediscover.transaction.Transaction;
import io.netty.channel.socket.DuplexChannel;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Turns the state of a held connection into commands that recreate it on the Raft leader, and
/// then detaches the connection from this server.
///
/// Thread: engine.
@NullMarked
public final class ConnectionHandoff {
  /// The commands that recreate a connection. Each has exactly one reply.
  ///
  /// @param resp the commands, encoded, with one character for each byte
  public record Handshake(String resp, int replies) {}

  /// A protocol error, which makes the leader answer and close as this server would have.
  private static final byte[] MALFORMED = "*?\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] INVALIDATE_ALL =
      ">2\r\n$10\r\ninvalidate\r\n_\r\n".getBytes(StandardCharsets.US_ASCII);

  private final Client client;
  private final Tracking tracking;
  private final Monitors monitors;
  private final CommandRenames renames;
  private RespReader reader;

  public ConnectionHandoff(
      Client client, Tracking tracking, Monitors monitors, CommandRenames renames) {
    this.renames = renames;
    this.client = client;
    this.tracking = tracking;
    this.monitors = monitors;
    this.reader = client.input().reader();
  }

  /// Describes the connection as it is now.
  ///
  /// @param memberLogin this member's own AUTH command, if it has one. It is only used for a client
  ///     that has not logged in and is unrestricted, and so could read it with CONFIG GET
  /// @param looksLocal whether the leader sees this member as a client on its own machine
  /// @throws RespError if the connection has state that cannot be recreated
  public Handshake handshake(@Nullable Words memberLogin, boolean looksLocal) {
    if (monitors.contains(client)) {
      throw new RespError("ERR Cannot forward a connection in MONITOR mode");
    }
    List<Words> commands = new ArrayList<>();
    Words login = RaftClientState.of(client).login();
    if (login != null) {
      commands.add(login);
    } else if (memberLogin != null && client.mayDoAll()) {
      commands.add(memberLogin);
    }
    addHello(commands, looksLocal);
    if (RaftClientState.of(client).isProbing()) {
      commands.add(Words.of("RAFT", "FORWARD", "PROBE", PrimaryProbe.hostOf(client)));
    }
    addSettings(commands);
    addTracking(commands);
    addSubscriptions(commands);
    Tracker tracker = tracking.of(client);
    if (tracker != null && tracker.isExcepted()) {
      commands.add(Words.of("CLIENT", "CACHING", tracker.options().optIn() ? "YES" : "NO"));
    }
    if (!client.replyMode().isOff()) {
      addTransaction(commands);
    }
    return new Handshake(
        new String(encodeRenamed(commands), StandardCharsets.ISO_8859_1), commands.size());
  }

  private void addHello(List<Words> commands, boolean looksLocal) {
    List<String> hello = new ArrayList<>(List.of("HELLO", Integer.toString(client.protocol())));
    // This tells the leader that the connection is forwarded, in words that older leaders accept.
    if (!renames.isDisabled("hello") || (looksLocal && !client.isLocal())) {
      hello.addAll(List.of("FORWARDED", "REMOTE"));
    }
    Transaction transaction = client.transaction();
    if (transaction != null && (transaction.isWatching() || transaction.isStale())) {
      // The leader cannot know what has changed since WATCH, so EXEC must fail.
      hello.addAll(List.of("FORWARDED", "WATCH-LOST"));
    }
    if (client.protocol() != 2 || hello.size() > 2) {
      commands.add(Words.of(hello.toArray(String[]::new)));
    }
  }

  private void addSettings(List<Words> commands) {
    if (client.database() != 0) {
      commands.add(Words.of("SELECT", Integer.toString(client.database())));
    }
    if (!client.name().isEmpty()) {
      commands.add(Words.of("CLIENT", "SETNAME", client.name()));
    }
    if (!client.options().libraryName().isEmpty()) {
      commands.add(Words.of("CLIENT", "SETINFO", "LIB-NAME", client.options().libraryName()));
    }
    if (!client.options().libraryVersion().isEmpty()) {
      commands.add(Words.of("CLIENT", "SETINFO", "LIB-VER", client.options().libraryVersion()));
    }
    if (client.options().isNoEvict()) {
      commands.add(Words.of("CLIENT", "NO-EVICT", "ON"));
    }
    if (client.isNoTouch()) {
      commands.add(Words.of("CLIENT", "NO-TOUCH", "ON"));
    }
    if (ClusterClientState.isReadOnly(client)) {
      commands.add(Words.of("READONLY"));
    }
  }

  private void addSubscriptions(List<Words> commands) {
    for (Kind kind : Kind.values()) {
      Slice command =
          Slice.of(
              switch (kind) {
                case CHANNEL -> "SUBSCRIBE";
                case PATTERN -> "PSUBSCRIBE";
                case SHARD -> "SSUBSCRIBE";
              });
      client.subscriptions().of(kind).forEach(name -> commands.add(Words.of(command, name)));
    }
  }

  private void addTracking(List<Words> commands) {
    Tracker tracker = tracking.of(client);
    if (tracker == null) {
      return;
    }
    TrackingOptions options = tracker.options();
    if (options.redirect() != 0) {
      throw new RespError("ERR Cannot forward a connection that uses CLIENT TRACKING REDIRECT");
    }
    List<Slice> words = new ArrayList<>();
    List.of("CLIENT", "TRACKING", "ON").forEach(word -> words.add(Slice.of(word)));
    if (options.broadcasts() || options.optIn() || options.optOut()) {
      words.add(Slice.of(options.broadcasts() ? "BCAST" : options.optIn() ? "OPTIN" : "OPTOUT"));
    }
    if (options.noLoop()) {
      words.add(Slice.of("NOLOOP"));
    }
    options.prefixes().forEach(prefix -> words.addAll(List.of(Slice.of("PREFIX"), prefix)));
    commands.add(Words.of(words.toArray(Slice[]::new)));
  }

  private void addTransaction(List<Words> commands) {
    if (client.isInTransaction()) {
      commands.add(Words.of("MULTI"));
      requireNonNull(client.transaction())
          .commands()
          .forEach(queued -> commands.add(queued.words()));
    }
  }

  /// Whether the client still waits to be forwarded.
  public boolean isPending() {
    boolean isDoomed = client.isInTransaction() && requireNonNull(client.transaction()).isRefused();
    return (client.state().isPaused() || client.state().isResuming()) && !isDoomed;
  }

  /// Lets the held command run again on this server.
  ///
  /// @param error its reply, or null to route it again
  public void fail(@Nullable String error) {
    if (error != null) {
      RaftClientState.of(client).setForwardingError(error);
    }
    client.resumeReading();
  }

  /// Detaches the client after the leader has accepted the handshake.
  ///
  /// @param toLeader gets the commands that the client has sent and this server has not run
  /// @param detached gets the socket once this server's last reply has been written to it
  public void complete(Consumer<byte[]> toLeader, Consumer<DuplexChannel> detached) {
    // The client may have replaced its reader, if it has run commands since the attempt began.
    reader = client.input().reader();
    List<Words> commands = new ArrayList<>();
    if (client.replyMode().isOff()) {
      commands.add(Words.of("CLIENT", "REPLY", "OFF"));
      addTransaction(commands);
    } else if (client.replyMode().skips()) {
      commands.add(Words.of("CLIENT", "REPLY", "SKIP"));
    }
    toLeader.accept(encodeRenamed(commands));
    try {
      HeldCommands held = client.state().held();
      for (Words next = held.next(); next != null; next = held.next()) {
        toLeader.accept(encodeRenamed(List.of(next)));
      }
      toLeader.accept(translate(new byte[0]));
    } catch (ProtocolException malformed) {
      toLeader.accept(MALFORMED);
    }
    if (tracking.of(client) != null && client.protocol() > 2) {
      // The leader does not know which keys the client has cached.
      client.deliver(INVALIDATE_ALL);
    }
    client.detachTo(detached);
    client.flush();
  }

  /// Whether this server has read part of a command. Until it is complete, bytes from the client
  /// must pass through [#translate].
  public boolean isInsideCommand() {
    return !reader.isDead() && reader.pendingBytes() > 0;
  }

  /// Adds bytes from the client to those already read, and returns the complete commands.
  public byte[] translate(byte[] received) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Words words = new Words();
    try {
      reader.feed(received, 0, received.length);
      while (reader.next(words)) {
        out.writeBytes(encode(List.of(words)));
      }
      reader.release();
    } catch (ProtocolException malformed) {
      out.writeBytes(MALFORMED);
    }
    return out.toByteArray();
  }

  /// Encodes commands that have their original names, as all parsed commands do.
  private byte[] encodeRenamed(List<Words> commands) {
    return encode(commands.stream().map(renames::toClient).toList());
  }

  private static byte[] encode(List<Words> commands) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CommandBytes encoder = new CommandBytes();
    for (Words command : commands) {
      Slice bytes = encoder.of(command);
      out.write(bytes.array(), bytes.offset(), bytes.length());
    }
    return out.toByteArray();
  }
}
