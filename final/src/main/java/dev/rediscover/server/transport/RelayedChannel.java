package dev.rediscover.server.transport;

import dev.rediscover.connection.handler.ClientHandler;
import dev.rediscover.connection.handler.Closing;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The engine's end of a connection whose socket, the channel's parent, belongs to an I/O thread.
/// It behaves like a socket on the engine's own event loop, so its handlers need no locks: reading
/// can be paused, and a write is pending until the socket has taken it.
///
/// Thread: engine.
@NullMarked
final class RelayedChannel extends SocketlessChannel implements SocketRelay.Listener {
  private static final int BATCH_BYTES = 1 << 18;

  /// About what a socket would have taken at once before it was closed.
  private static final int LAST_BATCH_BYTES = 1 << 22;

  /// With this many unfinished batches, the socket is taken to be full.
  private static final int IN_FLIGHT_MAX = 1024;

  private final DuplexChannel socket;
  private final Runnable barrier;
  private final Mailbox toSocket;
  private final SocketRelay relay;
  private final ChannelConfig config = new RelayedConfig();
  private final Deque<ByteBuf> inputs = new ArrayDeque<>(2);
  private final @Nullable SocketAddress local;
  private final @Nullable SocketAddress remote;
  private @Nullable ChannelOutboundBuffer output;
  private final Deque<WriteBatch> inFlight = new ArrayDeque<>(2);

  /// How many of the oldest batches the socket has taken.
  private int sentBatches;

  private boolean isDeliveryScheduled;
  private boolean isInputShutdown;
  private boolean isOutputShutdown;
  private boolean isOpen = true;

  /// @param barrier makes the other I/O threads wait for what `thread` has been given
  RelayedChannel(DuplexChannel socket, IoThread thread, Runnable barrier) {
    super(socket);
    this.socket = socket;
    this.barrier = barrier;
    local = socket.localAddress();
    remote = socket.remoteAddress();
    toSocket = thread.toSockets;
    relay = new SocketRelay(socket, thread, this);
    config.setAllocator(socket.alloc());
    toSocket.post(relay::start);
  }

  @Override
  public void received(ByteBuf input) {
    if (isOpen) {
      inputs.add(input);
      deliver(false);
    }
  }

  private void deliver(boolean evenIfPaused) {
    while (!inputs.isEmpty() && (evenIfPaused || config.isAutoRead())) {
      ByteBuf input = inputs.removeFirst();
      relay.consuming(input);
      pipeline().fireChannelRead(input).fireChannelReadComplete();
    }
  }

  /// Delivers in a task, because the caller of `setAutoRead` may hold earlier input.
  @Override
  protected void doBeginRead() {
    if (!inputs.isEmpty() && config.isAutoRead() && !isDeliveryScheduled) {
      isDeliveryScheduled = true;
      eventLoop()
          .execute(() -> {
            isDeliveryScheduled = false;
            deliver(false);
          });
    }
  }

  @Override
  public void inputEnded() {
    afterInput(() -> {
      isInputShutdown = true;
      pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    });
  }

  @Override
  public void failed(Throwable cause) {
    afterInput(() -> pipeline().fireExceptionCaught(cause));
  }

  @Override
  public void closed() {
    afterInput(this::close);
  }

  /// As with epoll, the end of the input is delivered even while reading is paused.
  private void afterInput(Runnable event) {
    deliver(true);
    if (isOpen) {
      event.run();
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer buffer) {
    output = buffer;
    while (sentBatches > 0) {
      sentBatches--;
      inFlight.removeFirst().remove(buffer);
    }
    if (inFlight.isEmpty() && isOpen && !buffer.isEmpty()) {
      send(WriteBatch.of(buffer, 0, BATCH_BYTES));
    }
  }

  /// See [IoThreads#writeFirst].
  void writeFirst() {
    if (isOpen && inFlight.size() < IN_FLIGHT_MAX) {
      sendRest();
      barrier.run();
    }
  }

  /// Sends the flushed bytes that would otherwise wait for the batches in flight.
  private void sendRest() {
    if (output == null || inFlight.isEmpty() || inFlight.getLast().isFile()) {
      return;
    }
    int sentBytes = inFlight.stream().mapToInt(WriteBatch::bytes).sum();
    WriteBatch rest = WriteBatch.of(output, sentBytes, LAST_BATCH_BYTES);
    if (!rest.messages().isEmpty()) {
      send(rest);
    }
  }

  private void send(WriteBatch batch) {
    List<Object> messages = batch.messages();
    toSocket.post(() -> relay.write(messages));
    inFlight.add(batch);
  }

  @Override
  public void sent() {
    sentBatches++;
    continueWriting();
    if (isOpen && inFlight.isEmpty()) {
      pipeline().fireUserEventTriggered(ClientHandler.OUTPUT_SENT);
    }
  }

  @Override
  protected void doClose() {
    sendRest();
    isOpen = false;
    inputs.clear();
    toSocket.post(socket::close);
  }

  /// The caller has waited for its last write.
  @Override
  public ChannelFuture shutdownOutput(ChannelPromise promise) {
    isOutputShutdown = true;
    toSocket.post(() -> Closing.shutOutput(socket));
    return promise.setSuccess();
  }

  @Override
  public ChannelFuture shutdownInput(ChannelPromise promise) {
    toSocket.post(socket::shutdownInput);
    return promise.setSuccess();
  }

  @Override
  public ChannelFuture shutdown(ChannelPromise promise) {
    shutdownInput();
    return shutdownOutput(promise);
  }

  @Override
  public boolean isInputShutdown() {
    return isInputShutdown || !isOpen;
  }

  @Override
  public boolean isOutputShutdown() {
    return isOutputShutdown || !isOpen;
  }

  @Override
  public boolean isShutdown() {
    return isInputShutdown() && isOutputShutdown();
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  protected @Nullable SocketAddress localAddress0() {
    return local;
  }

  @Override
  protected @Nullable SocketAddress remoteAddress0() {
    return remote;
  }

  /// Passes socket options on to the socket.
  private final class RelayedConfig extends DefaultChannelConfig {
    RelayedConfig() {
      super(RelayedChannel.this);
    }

    @Override
    public <T> boolean setOption(ChannelOption<T> option, T value) {
      if (!super.setOption(option, value)) {
        toSocket.post(() -> {
          if (socket.isOpen()) {
            socket.config().setOption(option, value);
          }
        });
      }
      return true;
    }
  }
}
