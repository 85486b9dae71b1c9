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
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides which epoll events of a socket reach Netty.
///
/// It drops the events of the poll during which the socket was registered. Netty dispatches events
/// by file descriptor, so such an event belongs to a closed socket that had the same descriptor.
///
/// It offers a readable socket to [SharedReadBuffer#readIntoHeap] before Netty, which can only read
/// into memory outside the heap. Epoll is level-triggered, so it reports the socket again if a read
/// leaves input.
///
/// Thread: the event loop's.
@NullMarked
@SuppressWarnings("try") // Netty declares that close() throws Exception.
record EpollEventFilter(
    EpollIoHandle netty, @Nullable Channel channel, LongSupplier currentPoll, long registrationPoll)
    implements EpollIoHandle {
  /// Wraps an epoll handle that is about to be registered, and returns any other handle as it is.
  static IoHandle wrap(IoHandle handle, LongSupplier currentPoll) {
    if (!(handle instanceof EpollIoHandle epoll)) {
      return handle;
    }
    Channel channel =
        handle instanceof Channel.Unsafe unsafe ? unsafe.voidPromise().channel() : null;
    return new EpollEventFilter(epoll, channel, currentPoll, currentPoll.getAsLong());
  }

  @Override
  public void handle(IoRegistration registration, IoEvent event) {
    if (currentPoll.getAsLong() == registrationPoll) {
      return;
    }
    boolean isOnlyReadable = ((EpollIoEvent) event).ops().equals(EpollIoOps.EPOLLIN);
    if (channel == null
        || !isOnlyReadable
        || !SharedReadBuffer.readIntoHeap(channel, fd().intValue())) {
      netty.handle(registration, event);
    }
  }

  @Override
  public FileDescriptor fd() {
    return netty.fd();
  }

  @Override
  public void registered() {
    netty.registered();
  }

  @Override
  public void unregistered() {
    netty.unregistered();
  }

  @Override
  public void close() throws Exception {
    netty.close();
  }
}
