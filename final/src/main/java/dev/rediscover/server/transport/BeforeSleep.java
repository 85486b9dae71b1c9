package dev.rediscover.server.transport;

import dev.rediscover.ops.EventLoopStats;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A transport that does something each time before it waits for sockets: when all who had sent
/// something have been served and all that was put off has been done. Redis calls that `beforeSleep`.
///
/// A task on the event loop could do the same, but would have to be handed over each time.
///
/// Thread: the event loop's.
final class BeforeSleep implements IoHandler {
  /// As in Redis' `processEventsWhileBlocked`: enough to accept a client and read its command.
  private static final int LOOKS_MAX = 4;

  private static final IoHandlerContext NOW =
      new IoHandlerContext() {
        @Override
        public boolean canBlock() {
          return false;
        }

        @Override
        public long delayNanos(long currentTimeNanos) {
          return 0;
        }

        @Override
        public long deadlineNanos() {
          return -1;
        }
      };

  private IoHandler transport;
  private final Runnable work;
  private final Consumer<Throwable> onFailure;

  private final Queue<QueuedHandle> ready = new ArrayDeque<>();
  private final EventLoopStats stats;
  private long pollEndNanos = System.nanoTime();

  private BeforeSleep(
      IoHandler transport, Runnable work, Consumer<Throwable> onFailure, EventLoopStats stats) {
    this.stats = stats;
    this.transport = transport;
    this.work = work;
    this.onFailure = onFailure;
  }

  /// Creates an event loop on Netty 4.2.
  ///
  /// @param onFailure receives what `work` or the transport throws
  static PollableLoop newLoop(
      ThreadFactory threads, Runnable work, Consumer<Throwable> onFailure, EventLoopStats stats) {
    IoHandlerFactory transport = Transport.best().newHandler();
    BeforeSleep[] handler = new BeforeSleep[1];
    IoHandlerFactory wrapping =
        executor -> {
          handler[0] = new BeforeSleep(transport.newHandler(executor), work, onFailure, stats);
          return handler[0];
        };
    // Without a group, whose termination would start Netty's global executor thread.
    EventLoop loop = new SingleThreadIoEventLoop(null, threads, wrapping);
    return new PollableLoop(loop, handler[0]::lookNow, handler[0]::wrapTransport);
  }

  private void wrapTransport(UnaryOperator<IoHandler> wrapper) {
    transport = wrapper.apply(transport);
  }

  /// Serves those who have sent something, in the middle of serving somebody: a long script does that.
  void lookNow() {
    serveReady();
    for (int i = 0; i < LOOKS_MAX && transport.run(NOW) > 0; i++) {
      serveReady();
    }
  }

  private void serveReady() {
    for (QueuedHandle socket = ready.poll(); socket != null; socket = ready.poll()) {
      socket.serve();
    }
  }

  @Override
  public void initialize() {
    transport.initialize();
  }

  @Override
  public int run(IoHandlerContext context) {
    try {
      work.run();
      stats.countCycle(System.nanoTime() - pollEndNanos);
      int events = transport.run(context);
      pollEndNanos = System.nanoTime();
      serveReady();
      return events;
    } catch (RuntimeException | Error fault) {
      onFailure.accept(fault);
      throw fault;
    }
  }

  @Override
  public void prepareToDestroy() {
    transport.prepareToDestroy();
  }

  @Override
  public void destroy() {
    transport.destroy();
  }

  @Override
  public IoRegistration register(IoHandle handle) throws Exception {
    return Transport.best() == Transport.EPOLL
        ? new LastingRegistration(transport.register(new QueuedEpollHandle(handle, ready)))
        : transport.register(new QueuedNioHandle(handle, ready));
  }

  @Override
  public void wakeup() {
    transport.wakeup();
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> handle) {
    return transport.isCompatible(handle);
  }
}
