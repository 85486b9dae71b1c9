package dev.rediscover.connection;

import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The reply of a client's running command. If [ReplyBuffer] has no memory for it, it marks the
/// reply as lost, and [CommandRunner] takes it back when the command has ended.
///
/// Positions are marks of the reply writer.
///
/// Thread: engine.
@NullMarked
final class RunningReply {
  private static final long NONE = Long.MAX_VALUE;

  private final BooleanSupplier mayWrite;
  private long start = NONE;
  private long lostFrom = NONE;
  private @Nullable ReplyHeap heap;

  /// What the reply may take from the heap without another check.
  private long reservedBytes;

  /// @param mayWrite whether the command may write although the engine has not admitted a write
  RunningReply(BooleanSupplier mayWrite) {
    this.mayWrite = mayWrite;
  }

  /// @param newHeap null if the reply may use only direct memory
  void begin(long mark, @Nullable ReplyHeap newHeap) {
    start = mark;
    heap = newHeap;
    reservedBytes = 0;
  }

  boolean isRunning() {
    return start != NONE;
  }

  /// Returns what admits the running command's reply to the heap.
  LongPredicate heapAdmission() {
    return heap == null ? _ -> false : heap.admission(mayWrite.getAsBoolean());
  }

  /// Returns whether there is room for this much more. If so, the chunks for it are admitted.
  boolean reserve(ReplyChunks chunks, long bytes) {
    boolean fits = !isLost() && (bytes == 0 || chunks.canHold(heapAdmission(), bytes));
    reservedBytes += fits ? bytes : 0;
    return fits;
  }

  /// Admits the chunk that begins at this position to the heap. The replies before the running one
  /// count as reads, because they can use the margin, which ends a pipeline that is not read.
  boolean admitChunk(long position) {
    if (reservedBytes > 0) {
      reservedBytes -= ReplyChunks.BYTES;
      return true;
    }
    return position < start
        ? heap != null && heap.admitsRead(ReplyChunks.BYTES)
        : heapAdmission().test(ReplyChunks.BYTES);
  }

  /// Returns whether the reply is lost. It stays so until the writer is rolled back.
  boolean end() {
    start = NONE;
    return isLost();
  }

  /// Returns how many bytes of the reply precede a position; negative if that is not in the reply.
  long bytesBefore(long position) {
    return position - start;
  }

  boolean isLost() {
    return lostFrom != NONE;
  }

  /// Notes that no byte from this position on is stored.
  void loseFrom(long position) {
    lostFrom = position;
  }

  /// Returns how many of the bytes that were written are stored.
  long storedOf(long written) {
    return Math.min(written, lostFrom);
  }

  /// Notes a rollback. The reply is whole again if that removes all that was lost.
  void truncate(long length) {
    if (length <= lostFrom) {
      lostFrom = NONE;
    }
  }
}
