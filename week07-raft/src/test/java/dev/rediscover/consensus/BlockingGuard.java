package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Fails a test as soon as a Ratis callback waits for a future that only the test can complete.
///
/// `join` and `get` on such a future, or on a stage derived from it, are caught when they are
/// called. Any other wait (a latch, `allOf`, a polling loop) is caught by watching the calling
/// thread's state and CPU time, so a slow machine does not fail correct code.
final class BlockingGuard {
  private static final String RETURNS = "it returns while the future is pending";
  private static final int PARKED_SAMPLES_MAX = 50;
  private static final long CPU_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  private volatile Thread caller;
  private volatile CompletableFuture<?> pending;
  private volatile String waitsBy;

  /// A pending future that the guarded call must not wait for.
  <T> CompletableFuture<T> pending() {
    var future = new GuardedFuture<T>();
    pending = future;
    return future;
  }

  /// Runs `callback`, the method called `name`, and fails if it blocks.
  <T> T call(String name, Supplier<T> callback) {
    pending = null;
    var task = new FutureTask<T>(callback::get);
    caller = Thread.ofPlatform().daemon().name("ratis-callback").unstarted(task);
    caller.start();
    try {
      watch(caller);
      if (waitsBy != null) {
        // Release the thread, so that it does not wait or spin through the remaining tests.
        caller.interrupt();
        if (pending != null) {
          pending.cancel(false);
        }
        rule(name + " must not block on the engine's future: attach a callback instead")
            .did("Ratis calls " + name, "the future that the engine returned is still pending")
            .expectThat(RETURNS, String.class, RETURNS::equals)
            .got(waitsBy);
      }
      return task.get();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted during " + name, stopped);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      }
      throw failed.getCause() instanceof Error error ? error : new AssertionError(failed);
    }
  }

  /// Whether the current thread is the one that runs the guarded call.
  boolean isCaller() {
    return Thread.currentThread().equals(caller);
  }

  private void watch(Thread thread) throws InterruptedException {
    var threads = ManagementFactory.getThreadMXBean();
    int parked = 0;
    while (!thread.join(Duration.ofMillis(2)) && waitsBy == null) {
      boolean hasPending = pending != null;
      Thread.State state = thread.getState();
      if (hasPending && (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING)) {
        parked++;
      }
      if (parked > PARKED_SAMPLES_MAX) {
        waitsBy = "it parks or sleeps until the future completes";
      } else if (hasPending && threads.getThreadCpuTime(thread.threadId()) > CPU_NANOS_MAX) {
        waitsBy = "it spins until the future completes";
      }
    }
  }

  private final class GuardedFuture<T> extends CompletableFuture<T> {
    private static final int POLLS_MAX = 1_000;

    private int polls;

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      return new GuardedFuture<>();
    }

    @Override
    public T join() {
      refuse("it calls join()");
      return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
      refuse("it calls get()");
      return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      refuse("it calls get(timeout, unit)");
      return super.get(timeout, unit);
    }

    @Override
    public boolean isDone() {
      if (++polls > POLLS_MAX) {
        refuse("it polls isDone() in a loop");
      }
      return super.isDone();
    }

    private void refuse(String how) {
      if (!super.isDone() && isCaller()) {
        waitsBy = how;
        throw new AssertionError(how);
      }
    }
  }
}
