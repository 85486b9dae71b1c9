package dev.rediscover.embedded.direct;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoRegistration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The event loop's transport, extended so that other threads can borrow the engine while the
/// engine thread sleeps. Running a command on the caller's thread saves two context switches, which
/// cost more than most commands.
///
/// The engine thread holds a lock at all times, except while it sleeps, so one thread at a time
/// touches the data. Netty waits for sockets and reports them in a single call, so the engine is
/// not lent while the server has a socket, for example to a primary. Callers then use [#handOver].
///
/// Thread: the one that holds the engine, unless a method says otherwise.
@NullMarked
final class EngineLender implements IoHandler {
  /// A longer wait suggests a script, during which only the engine thread can answer.
  private static final long BORROW_TIMEOUT_MILLIS = 1;

  private final IoHandler transport;
  private final Executor loop;
  private final ReentrantLock lock = new ReentrantLock();
  private final Queue<Runnable> handedOver = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> deliveries = new ArrayDeque<>();
  private final List<IoRegistration> sockets = new ArrayList<>();
  private volatile @Nullable Thread engineThread;
  private volatile boolean hasSockets;
  private volatile boolean isStopped;

  EngineLender(IoHandler transport, Executor loop) {
    this.transport = transport;
    this.loop = loop;
  }

  /// Tries to borrow the engine. After a success, the caller must call [#giveBack].
  ///
  /// Thread: any but the engine's.
  boolean tryBorrow() throws InterruptedException {
    if (hasSockets || !lock.tryLock(BORROW_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
      return false;
    }
    if (handedOver.isEmpty()) {
      return true;
    }
    // A command must not overtake the cancellation of a BLPOP, which would take its element.
    lock.unlock();
    return false;
  }

  void giveBack() {
    lock.unlock();
  }

  /// Runs work on the engine thread. Unlike a Netty task, it also runs during a busy script.
  ///
  /// Thread: any.
  void handOver(Runnable work) {
    handedOver.add(work);
    requestIteration();
  }

  /// Runs a delivery at the next [#deliverReplies], when the replies are complete.
  void deliverLater(Runnable delivery) {
    deliveries.add(delivery);
  }

  void deliverReplies() {
    runAll(deliveries);
  }

  /// Whether no more replies will come.
  ///
  /// Thread: any.
  boolean isStopped() {
    return isStopped;
  }

  @Override
  @SuppressWarnings("LockNotBeforeTry") // Released only while the engine thread sleeps.
  public void initialize() {
    lock.lock();
    engineThread = Thread.currentThread();
    transport.initialize();
  }

  @Override
  public int run(IoHandlerContext context) {
    deliverReplies();
    int handled = runAll(handedOver);
    // Java's selector releases a closed socket only when it is polled again.
    boolean wasSocketClosed = sockets.removeIf(socket -> !socket.isValid());
    hasSockets = !sockets.isEmpty();
    if (handled > 0 || wasSocketClosed) {
      requestIteration();
    }
    if (hasSockets || wasSocketClosed) {
      return handled + transport.run(context);
    }
    if (context.canBlock()) {
      sleep(context.delayNanos(System.nanoTime()));
    }
    return handled;
  }

  @SuppressWarnings("LockNotBeforeTry") // The reverse of the usual pattern.
  private void sleep(long nanos) {
    lock.unlock();
    try {
      LockSupport.parkNanos(this, nanos);
    } finally {
      lock.lock();
    }
  }

  private static int runAll(Queue<Runnable> queue) {
    int count = 0;
    for (Runnable work = queue.poll(); work != null; work = queue.poll()) {
      work.run();
      count++;
    }
    return count;
  }

  /// A pending task wakes the event loop and keeps it from sleeping.
  private void requestIteration() {
    try {
      loop.execute(() -> {});
    } catch (RejectedExecutionException stopped) {
      isStopped = true;
    }
  }

  @Override
  public void wakeup() {
    LockSupport.unpark(engineThread);
    transport.wakeup();
  }

  @Override
  public IoRegistration register(IoHandle handle) throws Exception {
    IoRegistration socket = transport.register(handle);
    sockets.add(socket);
    return socket;
  }

  @Override
  public boolean isCompatible(Class<? extends IoHandle> handleType) {
    return transport.isCompatible(handleType);
  }

  @Override
  public void prepareToDestroy() {
    transport.prepareToDestroy();
  }

  @Override
  public void destroy() {
    isStopped = true;
    transport.destroy();
  }
}
