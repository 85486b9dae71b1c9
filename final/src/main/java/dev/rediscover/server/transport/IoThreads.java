package dev.rediscover.server.transport;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The threads of `io-threads`. As in Redis, the setting includes the engine thread, so by default
/// there are none.
///
/// Thread: engine.
@NullMarked
public final class IoThreads {
  /// Keeps a thread that has failed from blocking the others for good.
  private static final long BARRIER_TIMEOUT_SECONDS = 10;

  private final EventLoop engine;
  private final List<IoThread> threads = new ArrayList<>();
  private int next;

  IoThreads(int count, EventLoop engine, Consumer<Throwable> onFailure) {
    this.engine = engine;
    for (int i = 1; i <= count; i++) {
      threads.add(new IoThread("io-" + i, engine, onFailure));
    }
  }

  public boolean isActive() {
    return !threads.isEmpty();
  }

  /// Assigns an accepted socket to the next thread.
  ///
  /// @param socket not registered with an event loop yet
  /// @param prepare adds the handlers that run on the I/O thread, such as TLS
  /// @return the engine's end of the connection
  public DuplexChannel adopt(DuplexChannel socket, Consumer<Channel> prepare) {
    IoThread thread = threads.get(next);
    next = (next + 1) % threads.size();
    socket.config().setRecvByteBufAllocator(thread.readBuffer);
    prepare.accept(socket);
    RelayedChannel channel = new RelayedChannel(socket, thread, () -> awaitEverywhere(thread));
    engine.register(channel);
    return channel;
  }

  /// Ensures that a channel's flushed output is offered to its socket before anything that the
  /// engine flushes later, on any channel. Without I/O threads, the flush has done that already.
  public static void writeFirst(Channel channel) {
    if (channel instanceof RelayedChannel relayed) {
      relayed.writeFirst();
    }
  }

  /// Makes the other threads wait for the work that `first` has been given so far. The engine does
  /// not wait. The work is published before any thread can wait for it, so there is no deadlock.
  private void awaitEverywhere(IoThread first) {
    var done = new CountDownLatch(1);
    first.toSockets.post(done::countDown);
    first.toSockets.publish(first.loop);
    for (IoThread thread : threads) {
      if (!thread.equals(first)) {
        thread.toSockets.post(() -> await(done));
      }
    }
  }

  private static void await(CountDownLatch done) {
    try {
      done.await(BARRIER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Handles what the threads have received or finished sending.
  void receive() {
    for (int i = 0; i < threads.size(); i++) {
      threads.get(i).toEngine.drain();
    }
  }

  /// Passes on the writes of this iteration.
  void send() {
    for (int i = 0; i < threads.size(); i++) {
      threads.get(i).toSockets.publish(threads.get(i).loop);
    }
  }

  /// Thread: any, after the engine thread has ended.
  void stop(Duration timeout) throws InterruptedException {
    for (IoThread thread : threads) {
      if (!thread.loop.isShuttingDown()) {
        thread.stop(timeout);
      }
    }
  }
}
