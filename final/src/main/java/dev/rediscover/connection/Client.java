package dev.rediscover.connection;

import dev.rediscover.acl.User;
import dev.rediscover.blocking.Waiters;
import dev.rediscover.blocking.WaitingClient;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Session;
import dev.rediscover.command.traits.ReplyLimit;
import dev.rediscover.config.AccessLevel;
import dev.rediscover.pubsub.Subscriber;
import dev.rediscover.pubsub.Subscriptions;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.ScriptSession;
import dev.rediscover.store.ValueType;
import dev.rediscover.transaction.Transaction;
import dev.rediscover.transaction.TransactionClient;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One connection: its identity, its buffers and the [Session] that its commands see.
///
/// Features that build on this package keep their own state in a [ClientSlot].
///
/// Thread: engine.
@NullMarked
public final class Client implements Subscriber, TransactionClient, WaitingClient, ReplyLimit {
  /// What is at the other end of the connection.
  public enum Peer {
    USER,
    REPLICA,
    PRIMARY,
    /// The source node of an atomic slot migration.
    SOURCE
  }

  /// The handler of a client's socket.
  public interface Connection {
    /// Closes the socket immediately.
    void close();

    /// Sends the pending output and enforces the client's limits.
    void flush();

    /// Whether a reply of this size would exceed the hard output buffer limit.
    boolean isTooMuch(long replyBytes);

    /// Runs the held commands, unless the client has been held again.
    void resume();

    /// Moves replies to the output buffer, or disconnects the client if they exceed its limit.
    void send(Replies replies);

    /// Admits memory that the client is about to keep, or throws the error that refuses it.
    default void reserveMemory(long bytes) {}

    /// Passes the socket on after the last reply, instead of closing it.
    default void detachTo(Consumer<DuplexChannel> newOwner) {}
  }

  /// The size of a blocked client's entry in the queue of one key, without the key.
  private static final int BYTES_PER_AWAITED_KEY = 200;

  private static final ClientSlot.@Nullable State[] NO_STATES = {};

  private final long id;
  private final Channel channel;
  private final Waiters waiters;
  private final BiConsumer<Client, byte[]> delivery;
  private final InputBuffer input;
  private final OutputBuffer output;
  private final ClientActivity activity;
  private final ClientState state = new ClientState();
  private final ClientOptions options = new ClientOptions();
  private final BufferUsage usage = new BufferUsage();
  private final ReplyMode replyMode = new ReplyMode();
  private final RunningReply runningReply = new RunningReply(this::mayBeWriting);
  private final Subscriptions subscriptions = Subscriptions.none();

  @SuppressWarnings("NullAway.Init") // The handler is constructed with the client.
  private Connection connection;

  private Peer peer = Peer.USER;
  private String name = "";
  private int database;
  private int protocol = 2;
  private @Nullable User user;
  private @Nullable Transaction transaction;
  private @Nullable List<byte[]> deferredMessages;
  private ClientSlot.@Nullable State[] slots = NO_STATES;

  // Every command reads these flags, so they are not in a state object.
  private boolean isAuthenticated;
  private boolean mayDoAll = true;
  private boolean isNoTouch;

  /// Creates a client, which can be used after [#setConnection].
  ///
  /// @param waiters where its commands block on keys
  /// @param delivery sends a push message, in order with the replies of a running command
  public Client(
      long id,
      Channel channel,
      RespLimits limits,
      OutputBuffer output,
      long nowMillis,
      Waiters waiters,
      BiConsumer<Client, byte[]> delivery) {
    this.id = id;
    this.channel = channel;
    this.waiters = waiters;
    this.delivery = delivery;
    this.input = new InputBuffer(limits);
    this.output = output;
    this.activity = new ClientActivity(nowMillis);
  }

  /// Returns the client that sent a command, or the script that runs it.
  public static Client of(Session session) {
    return (Client) (session instanceof ScriptSession script ? script.caller() : session);
  }

  public void setConnection(Connection handler) {
    connection = handler;
  }

  // Identity

  @Override
  public long id() {
    return id;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void rename(String newName) {
    name = newName;
  }

  public Peer peer() {
    return peer;
  }

  public void peer(Peer newPeer) {
    peer = newPeer;
  }

  public Channel channel() {
    return channel;
  }

  /// The peer's `address:port`.
  public String address() {
    return Addresses.ofPeer(channel);
  }

  public boolean isEncrypted() {
    return Addresses.socketOf(channel).pipeline().get(SslHandler.class) != null;
  }

  /// Whether the client runs on this machine.
  public boolean isLocal() {
    return !options.isRemote() && Addresses.isLocal(channel);
  }

  /// Whether a setting such as `enable-debug-command` admits this client.
  public boolean passes(AccessLevel level) {
    return level == AccessLevel.YES || (level == AccessLevel.LOCAL && isLocal());
  }

  /// The ACL user, or null on the link to a primary, which is unrestricted.
  public @Nullable User user() {
    return user;
  }

  void setUser(User newUser) {
    user = newUser;
    refreshPermissions();
  }

  public boolean isAuthenticated() {
    return isAuthenticated;
  }

  void setAuthenticated(boolean authenticated, RespLimits limits) {
    isAuthenticated = authenticated;
    input.reader().limits(limits);
    refreshPermissions();
  }

  void refreshPermissions() {
    mayDoAll = user == null || (isAuthenticated && user.mayDoAll());
  }

  /// Whether the client's commands need no ACL check.
  public boolean mayDoAll() {
    return mayDoAll;
  }

  // Session

  @Override
  public int database() {
    return database;
  }

  @Override
  public void select(int newDatabase) {
    database = newDatabase;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  @Override
  public void useProtocol(int version) {
    protocol = version;
  }

  /// CLIENT NO-TOUCH: whether commands leave the LRU and LFU statistics of keys unchanged.
  public boolean isNoTouch() {
    return isNoTouch;
  }

  public void setNoTouch(boolean noTouch) {
    isNoTouch = noTouch;
  }

  public ClientOptions options() {
    return options;
  }

  public ClientActivity activity() {
    return activity;
  }

  public ReplyMode replyMode() {
    return replyMode;
  }

  /// Restores the settings of a new connection, for RESET.
  public void reset() {
    database = 0;
    protocol = 2;
    name = "";
    isNoTouch = false;
    options.setNoEvict(false);
    replyMode.reset();
    featureStates().forEach(ClientSlot.State::reset);
  }

  // Feature state

  /// Returns a feature's state, which is created on first use.
  public <T extends ClientSlot.State> T get(ClientSlot<T> slot) {
    T found = find(slot);
    if (found == null) {
      found = slot.factory.get();
      slots = Arrays.copyOf(slots, Math.max(slots.length, slot.index + 1));
      slots[slot.index] = found;
    }
    return found;
  }

  /// Returns a feature's state, or null if it has not been created.
  public <T extends ClientSlot.State> @Nullable T find(ClientSlot<T> slot) {
    return slot.index < slots.length ? slot.type.cast(slots[slot.index]) : null;
  }

  /// The feature states that have been created.
  public Stream<ClientSlot.State> featureStates() {
    return Arrays.stream(slots).filter(Objects::nonNull);
  }

  // Buffers

  public InputBuffer input() {
    return input;
  }

  public OutputBuffer output() {
    return output;
  }

  public BufferUsage usage() {
    return usage;
  }

  RunningReply runningReply() {
    return runningReply;
  }

  /// Queues replies for the socket: see [Connection#send].
  public void send(Replies replies) {
    connection.send(replies);
  }

  public void flush() {
    connection.flush();
  }

  @Override
  public boolean isCut(long replyBytes) {
    if (runningReply.isLost()) {
      return true;
    }
    if (replyMode.isWanted() && connection.isTooMuch(replyBytes)) {
      state.cutOff();
    }
    return state.isCutOff();
  }

  @Override
  public boolean hasRoomForReply(long bytes) {
    boolean mayRefuse = peer == Peer.USER && runningReply.isRunning() && replyMode.isWanted();
    return !mayRefuse || runningReply.reserve(output.replyChunks(), bytes);
  }

  /// A blocked command is served without admission, and a transaction may write after its reads.
  private boolean mayBeWriting() {
    return state.isWaiting() || (transaction != null && transaction.mayReplicate());
  }

  @Override
  public void reserveMemory(long bytes) {
    connection.reserveMemory(bytes);
  }

  @Override
  public void setTrackingBytes(long bytes) {
    usage.trackingBytes = bytes;
  }

  /// Estimates the memory that the client retains, without the running command.
  public long heldBytes() {
    return input.heldBytes()
        + usage.blockedCommandBytes
        + usage.awaitedKeyBytes
        + usage.trackingBytes
        + (state.isHeld() ? state.held().bytes() : 0)
        + (transaction == null ? 0 : transaction.heldBytes())
        + subscriptions.bytes()
        + name.length()
        + options.libraryName().length()
        + options.libraryVersion().length()
        + output.heldBytes();
  }

  /// The output that the peer has not read, which the output buffer limits apply to.
  public long unreadBytes() {
    return output.unreadBytes() + usage.sharedOutputBytes();
  }

  // Pub/Sub

  @Override
  public Subscriptions subscriptions() {
    return subscriptions;
  }

  @Override
  public void deliver(byte[] message) {
    delivery.accept(this, message);
  }

  @Override
  public void deliverPublished(byte[] message) {
    if (deferredMessages == null) {
      deliver(message);
    } else {
      deferredMessages.add(message);
    }
  }

  /// Collects published messages in this list while the client's command runs; null ends that.
  void deferMessagesTo(@Nullable List<byte[]> messages) {
    deferredMessages = messages;
  }

  // Transactions

  @Override
  public @Nullable Transaction transaction() {
    return transaction;
  }

  @Override
  public void transaction(@Nullable Transaction newTransaction) {
    transaction = newTransaction;
  }

  /// Whether the client is between MULTI and EXEC.
  public boolean isInTransaction() {
    return transaction != null && transaction.isOpen();
  }

  /// Whether EXEC would run a write command.
  public boolean writesInTransaction() {
    return transaction != null && transaction.isOpen() && transaction.writes();
  }

  @Override
  public long queuedBytesMax() {
    return input.reader().limits().queryBufferMaxBytes();
  }

  @Override
  public void queueOverflowed() {
    usage.setExceeded(ExceededLimit.QUERY_BUFFER);
    closeAfterReply();
  }

  // Blocking and closing

  public ClientState state() {
    return state;
  }

  @Override
  public boolean await(
      Words command, ValueType type, long deadlineMillis, int firstKey, int behindKeys) {
    long keyBytes = (long) BYTES_PER_AWAITED_KEY * (behindKeys - firstKey);
    if (!state.isWaiting()) {
      reserveMemory(keyBytes + 2 * command.copyBytes());
    }
    waiters.begin(this, command, type, deadlineMillis, firstKey, behindKeys);
    usage.awaitedKeyBytes = keyBytes;
    return true;
  }

  @Override
  public @Nullable Slice readyKey() {
    return waiters.readyKey();
  }

  @Override
  public void waitsWith(@Nullable Words command) {
    usage.blockedCommandBytes = command == null ? 0 : command.wordBytes();
    usage.awaitedKeyBytes = 0;
    if (command != null) {
      state.await();
    }
  }

  /// Sends the reply to a blocked command, and schedules the commands that were held behind it.
  public void answer(Replies replies) {
    if (!replyMode.endLate()) {
      replies.clear();
    }
    connection.send(replies);
    if (state.isWaiting()) {
      resumeSoon();
    }
  }

  /// Schedules the held commands of a paused client. A blocked client stays blocked.
  public void resume() {
    if (state.isPaused()) {
      resumeSoon();
    }
  }

  private void resumeSoon() {
    state.resume();
    channel.eventLoop().execute(connection::resume);
  }

  /// Holds a command, and leaves in the socket whatever the client sends next.
  public void holdWithoutReading(Words command) {
    state.hold(command);
    channel.config().setAutoRead(false);
  }

  /// Ends [#holdWithoutReading].
  public void resumeReading() {
    resume();
    // The socket is read again once nothing is held. A command that blocks counts as held, but
    // its client must be read so that a disconnect is noticed.
    channel
        .eventLoop()
        .execute(() -> {
          if (state.isWaiting()) {
            channel.config().setAutoRead(true);
          }
        });
  }

  @Override
  public void closeAfterReply() {
    state.closing();
  }

  /// Removes the client after its last reply, and passes its open socket on.
  public void detachTo(Consumer<DuplexChannel> newOwner) {
    connection.detachTo(newOwner);
    closeAfterReply();
  }

  /// Closes the connection immediately.
  public void close() {
    connection.close();
  }
}
