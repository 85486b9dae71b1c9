package dev.rediscover.engine;

import dev.rediscover.command.WriteLog;
import dev.rediscover.transaction.TransactionLog;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Terminates the server without saving when a change to the data set fails half-way, whether for
/// lack of memory or because of a bug. Such a change can be neither finished nor undone, so nothing
/// more is logged, and a restart recovers the state before it.
///
/// Thread: engine.
@NullMarked
public final class FailStop {
  /// Not a literal at its use, because the JVM would have to allocate that on a full heap.
  private static final String OUT_OF_MEMORY =
      "Out of memory in the middle of a write. The data in memory may differ from the log and is"
          + " not saved. Restart with a larger -Xmx";

  private static final String INTERNAL_ERROR =
      "Internal error in the middle of a write. The data in memory may differ from the log and is"
          + " not saved";

  private final TransactionLog log;
  private final MemoryUse memory;
  private Predicate<Throwable> isTolerated = _ -> false;
  private Consumer<Throwable> bugLog = _ -> {};
  private Consumer<String> terminate = _ -> {};
  private boolean hasStopped;

  FailStop(TransactionLog log, MemoryUse memory) {
    this.log = log;
    this.memory = memory;
  }

  /// @param tolerated the faults that do not stop the server
  /// @param bugs logs a fault other than a failed allocation
  /// @param exit terminates the server with a reason
  public void connect(
      Predicate<Throwable> tolerated, Consumer<Throwable> bugs, Consumer<String> exit) {
    isTolerated = tolerated;
    bugLog = bugs;
    terminate = exit;
  }

  /// Runs a change to the data set, and stops the server if it throws.
  public void guard(Runnable change) {
    try {
      change.run();
    } catch (RuntimeException | Error fault) {
      stop(fault);
      throw fault;
    }
  }

  /// Runs a change that may be refused with an exception, and stops the server only if an
  /// allocation fails.
  public void guardAllocations(Runnable change) {
    try {
      change.run();
    } catch (OutOfMemoryError full) {
      stop(full);
      throw full;
    }
  }

  /// Stops the server. This returns in an embedded server, so the caller must rethrow the fault.
  public void stop(Throwable fault) {
    if (hasStopped || isTolerated.test(fault)) {
      return;
    }
    hasStopped = true;
    log.passTo(WriteLog.NONE);
    memory.releaseSpare();
    if (fault instanceof OutOfMemoryError) {
      terminate.accept(OUT_OF_MEMORY);
      return;
    }
    try {
      bugLog.accept(fault);
    } finally {
      terminate.accept(INTERNAL_ERROR);
    }
  }
}
