package dev.rediscover.connection;

import dev.rediscover.engine.CellLoans;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;

/// Part of a reply that refers to a stored value instead of copying it. If the value is changed or
/// freed first, the unsent bytes are copied to chunks at that moment (copy-on-write).
///
/// Thread: engine.
@NullMarked
final class LentValue extends CompositeByteBuf {
  private final ReplyChunks chunks;
  private final LongPredicate heap;
  private final CellLoans loans;
  private final byte[] cell;

  /// Not `this`, because the hash code of a buffer depends on its content.
  private final CellLoans.Borrower borrower = this::copyUnsent;

  private boolean isLost;

  /// @param heap admits the part of a copy that the direct memory has no room for
  LentValue(
      ReplyChunks chunks, LongPredicate heap, CellLoans loans, byte[] cell, int from, int to) {
    super(chunks.allocator(), false, Integer.MAX_VALUE);
    this.chunks = chunks;
    this.heap = heap;
    this.loans = loans;
    this.cell = cell;
    addComponent(true, Unpooled.wrappedBuffer(cell, from, to - from));
    loans.lend(cell, borrower);
  }

  /// Whether the value has changed and there was no memory for the copy. It must not be sent then.
  boolean isLost() {
    return isLost;
  }

  private void copyUnsent() {
    List<ByteBuf> copies = new ArrayList<>();
    try {
      ByteBuf copy = null;
      for (int at = readerIndex(); at < writerIndex(); at += ReplyChunks.BYTES) {
        boolean mayUseMargin = chunks.room(2) >= ReplyChunks.BYTES;
        copy = chunks.allocate(copy, () -> heap.test(ReplyChunks.BYTES), mayUseMargin);
        if (copy == null) {
          isLost = true;
          break;
        }
        copies.add(copy);
        copy.writeBytes(this, at, Math.min(ReplyChunks.BYTES, writerIndex() - at));
      }
    } catch (OutOfMemoryError full) {
      isLost = true;
    }
    if (isLost) {
      copies.forEach(ByteBuf::release);
      return;
    }
    clear();
    removeComponent(0);
    addComponents(true, copies);
  }

  /// False, so that no caller reads or writes the stored array behind the loan's back.
  @Override
  public boolean hasArray() {
    return false;
  }

  @Override
  public boolean isWritable() {
    return false;
  }

  @Override
  protected void deallocate() {
    loans.giveBack(cell, borrower);
    super.deallocate();
  }
}
