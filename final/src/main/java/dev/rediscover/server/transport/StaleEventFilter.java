package dev.rediscover.server.transport;

import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.unix.FileDescriptor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Drops the events of the poll during which a socket was registered. Netty dispatches epoll events
/// by file descriptor, so such an event belongs to a closed socket that had the same descriptor.
///
/// Thread: the event loop's.
@NullMarked
@SuppressWarnings("try") // Netty declares that close() throws Exception.
record StaleEventFilter(EpollIoHandle socket, LongSupplier currentPoll, long registrationPoll)
    implements EpollIoHandle {
  /// Wraps an epoll handle that is about to be registered, and returns any other handle as it is.
  static IoHandle wrap(IoHandle handle, LongSupplier currentPoll) {
    return handle instanceof EpollIoHandle epoll
        ? new StaleEventFilter(epoll, currentPoll, currentPoll.getAsLong())
        : handle;
  }

  @Override
  public void handle(IoRegistration registration, IoEvent event) {
    if (currentPoll.getAsLong() != registrationPoll) {
      socket.handle(registration, event);
    }
  }

  @Override
  public FileDescriptor fd() {
    return socket.fd();
  }

  @Override
  public void registered() {
    socket.registered();
  }

  @Override
  public void unregistered() {
    socket.unregistered();
  }

  @Override
  public void close() throws Exception {
    socket.close();
  }
}
