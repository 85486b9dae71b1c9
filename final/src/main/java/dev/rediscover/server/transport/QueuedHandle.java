package dev.rediscover.server.transport;

import static java.util.Objects.requireNonNull;

import io.netty.channel.IoEvent;
import io.netty.channel.IoHandle;
import io.netty.channel.IoRegistration;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A socket that joins a queue when a poll reports it, and is served after that poll has returned.
///
/// Netty would serve it while iterating over the poll's results, which is unsafe for two reasons. A
/// busy script polls again, and so changes the selector's set or overwrites epoll's array. Epoll
/// also reports file descriptors, so a new socket could get the event of one that has been closed.
///
/// Thread: the event loop's.
@NullMarked
@SuppressWarnings("try") // Netty declares that close() throws Exception.
abstract class QueuedHandle implements IoHandle {
  private static final Logger LOG = LoggerFactory.getLogger(QueuedHandle.class);

  private final IoHandle netty;
  private final Queue<QueuedHandle> ready;
  private @Nullable IoRegistration registration;
  private @Nullable IoEvent event;

  QueuedHandle(IoHandle netty, Queue<QueuedHandle> ready) {
    this.netty = netty;
    this.ready = ready;
  }

  @Override
  public final void handle(IoRegistration registration, IoEvent event) {
    this.registration = registration;
    this.event = event;
    ready.add(this);
  }

  /// Handles the reported event, unless the socket has been closed since.
  final void serve() {
    try {
      if (requireNonNull(registration).isValid()) {
        dispatch(registration, requireNonNull(event));
      }
    } catch (RuntimeException failed) {
      // As in Netty's own loop, one socket's failure does not stop the others.
      LOG.warn("Cannot handle an event of a socket", failed);
    }
  }

  void dispatch(IoRegistration registration, IoEvent event) {
    netty.handle(registration, event);
  }

  @Override
  public final void registered() {
    netty.registered();
  }

  @Override
  public final void unregistered() {
    netty.unregistered();
  }

  @Override
  public final void close() throws Exception {
    netty.close();
  }
}
