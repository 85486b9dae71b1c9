package dev.rediscover.server.transport;

import io.netty.channel.IoHandle;
import io.netty.channel.nio.NioIoHandle;
import java.nio.channels.SelectableChannel;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;

/// A [QueuedHandle] for Java's selector.
///
/// Thread: the event loop's.
@NullMarked
@SuppressWarnings("try") // Netty declares that close() throws Exception.
final class QueuedNioHandle extends QueuedHandle implements NioIoHandle {
  private final NioIoHandle netty;

  QueuedNioHandle(IoHandle netty, Queue<QueuedHandle> ready) {
    super(netty, ready);
    this.netty = (NioIoHandle) netty;
  }

  @Override
  public SelectableChannel selectableChannel() {
    return netty.selectableChannel();
  }
}
