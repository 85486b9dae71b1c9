package dev.rediscover.engine.admission;

import dev.rediscover.engine.admission.MemoryAccount.Limit;
import dev.rediscover.resp.RespError;
import dev.rediscover.transaction.TransactionCommands;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/// Admission control for the heap that requests take outside the data set: unfinished requests,
/// their parsed arguments, and what a connection keeps, such as subscriptions.
///
/// An allocation is admitted only if some **headroom** stays free behind it, because on a full heap
/// any thread can fail. Half of the headroom is then spent without another look at the heap, so
/// many small requests are checked like one large one.
///
/// Thread: engine.
@NullMarked
public final class RequestAdmission {
  /// The reply to a command that could not get its working memory.
  public static final String NO_MEMORY = TransactionCommands.NO_MEMORY;

  /// Replaces a reply that does not fit, if its command has changed no data.
  public static final String REPLY_LOST =
      "OOM the command has run, but there is not enough memory for its reply";

  /// A connection may always hold this much, so that a full server stays usable.
  public static final int UNCHECKED_BYTES = 16 << 10;

  private final MemoryBudget budget;
  private long credit;

  public RequestAdmission(MemoryBudget budget) {
    this.budget = budget;
  }

  /// Returns whether this much may be allocated. It may use the reserve, and evicts no key.
  public boolean canAllocate(long bytes) {
    return admit(bytes, budget::canAllocate);
  }

  /// As [#canAllocate(long)], but see [MemoryBudget#makeRoomForRequest(long)].
  public boolean makeRoom(long bytes) {
    return admit(bytes, budget::makeRoomForRequest);
  }

  /// As [#canAllocate(long)], but safe in the middle of a write: see [MemoryBudget#canHoldReply].
  public boolean canHoldReply(long bytes) {
    return admit(bytes, budget::canHoldReply);
  }

  private boolean admit(long bytes, LongPredicate heapHasRoom) {
    if (bytes <= credit) {
      credit -= bytes;
      return true;
    }
    long headroom = budget.ceiling().share(Share.HEADROOM);
    long wanted = bytes + headroom;
    boolean fits =
        (bytes < headroom / 2 && budget.ceiling().isHeapUnused(wanted)) || heapHasRoom.test(wanted);
    credit = fits ? headroom / 2 : 0;
    return fits;
  }

  /// Admits memory that a connection keeps after its command. It counts against the ceiling.
  ///
  /// @throws RespError if there is none
  public void reserve(long bytes) {
    if (!budget.tryTake(bytes) && !budget.take(bytes, Limit.OVERDRAFT)) {
      throw new RespError(NO_MEMORY);
    }
  }
}
