package dev.rediscover.server.transport;

import dev.rediscover.connection.handler.SharedReadBuffer;
import io.netty.channel.Channel;
import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoEvent;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A [QueuedHandle] for epoll.
///
/// It offers a readable socket to [SharedReadBuffer#readIntoHeap] before Netty, which can only read
/// into memory outside the heap. Epoll is level-triggered, so it reports the socket again if a read
/// leaves input.
///
/// Thread: the event loop's.
@NullMarked
@SuppressWarnings("try") // Netty declares that close() throws Exception.
final class QueuedEpollHandle extends QueuedHandle implements EpollIoHandle {
  private final EpollIoHandle netty;
  private final @Nullable Channel channel;

  QueuedEpollHandle(IoHandle netty, Queue<QueuedHandle> ready) {
    super(netty, ready);
    this.netty = (EpollIoHandle) netty;
    channel = netty instanceof Channel.Unsafe unsafe ? unsafe.voidPromise().channel() : null;
  }

  @Override
  void dispatch(IoRegistration registration, IoEvent event) {
    boolean isOnlyReadable = ((EpollIoEvent) event).ops().equals(EpollIoOps.EPOLLIN);
    if (channel == null
        || !isOnlyReadable
        || !SharedReadBuffer.readIntoHeap(channel, fd().intValue())) {
      super.dispatch(registration, event);
    }
  }

  @Override
  public FileDescriptor fd() {
    return netty.fd();
  }
}
