package dev.rediscover.replication;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The given half of `Backlog`: its fields, the ring of blocks and the invariant checks.
///
/// ```
///     offset 0                first()                      readers             end()
///        |                       |                            |                  |
///        +-----------------------+--------+--------+--------+-+------+--------+--+-----+
///        | forgotten             | block  | block  | block  | block  | block  | block  |
///        +-----------------------+--------+--------+--------+--------+--------+--------+
///                                                             the block that is being filled
/// ```
///
/// An offset is the number of bytes before a position in the stream. All replicas share the same
/// blocks, and each reads them at its own offset.
///
/// One fixed array would not be enough, because a replica that loads a snapshot later needs every
/// write that happened meanwhile. The ring therefore grows to keep those: see [#keepFrom(long)].
///
/// Thread: engine.
/// Invariant: `end() - first()` is at most the capacity and a block, unless a replica needs more.
@NullMarked
public abstract class BacklogBase {
  static final int BLOCK_BYTES = 16 << 10;

  /// The value of [#neededFrom] while no replica needs any byte.
  static final long NOBODY = Long.MAX_VALUE;

  /// The number of recent bytes that are always kept.
  long capacity;

  /// The ring: block number n of the stream is at `n % blocks.length`. Unused slots are null.
  byte[][] blocks = new byte[4][];

  /// The block that was dropped last, for reuse.
  byte @Nullable [] spare;

  long first;
  long end;

  /// The lowest offset that a replica still needs.
  long neededFrom = NOBODY;

  BacklogBase() {}

  /// Runs `forget` of exercise 4.1.
  abstract void forgetAfterLimitChange();

  /// The number of recent bytes that are always kept.
  public long capacity() {
    return capacity;
  }

  /// Changes the capacity, and drops the blocks that are then no longer needed.
  public void capacity(long bytes) {
    capacity = bytes;
    forgetAfterLimitChange();
  }

  /// The offset of the oldest byte that is kept.
  public long first() {
    return first;
  }

  /// Bytes of the stream so far: Redis' `master_repl_offset`.
  public long end() {
    return end;
  }

  /// Bytes that are kept.
  public long size() {
    return end - first;
  }

  /// Keeps every byte from this offset on, whatever the capacity.
  ///
  /// @param offset the offset of the slowest replica, or [Long#MAX_VALUE] if there is none
  public void keepFrom(long offset) {
    neededFrom = offset;
    forgetAfterLimitChange();
  }

  /// The index in [#blocks] of the block that contains an offset.
  int slotOf(long offset) {
    return (int) (offset / BLOCK_BYTES % blocks.length);
  }

  /// The block that contains an offset, allocated if necessary.
  byte[] blockForWriting(long offset) {
    long held = offset / BLOCK_BYTES - first / BLOCK_BYTES + 1;
    if (held > blocks.length) {
      grow();
    }
    int slot = slotOf(offset);
    if (blocks[slot] == null) {
      blocks[slot] = spare == null ? new byte[BLOCK_BYTES] : spare;
      spare = null;
    }
    return blocks[slot];
  }

  private void grow() {
    byte[][] old = blocks;
    blocks = new byte[2 * old.length][];
    long oldest = first / BLOCK_BYTES;
    for (long number = oldest; number < oldest + old.length; number++) {
      blocks[(int) (number % blocks.length)] = old[(int) (number % old.length)];
    }
  }

  /// Checks the invariants, for tests.
  ///
  /// @throws AssertionError if one is violated
  public void checkInvariants() {
    long needed = neededFrom == NOBODY ? end : Math.min(end, neededFrom);
    long allowed = Math.max(capacity, end - needed) + BLOCK_BYTES;
    if (size() > allowed) {
      throw new AssertionError(
          String.format(Locale.ROOT, "%d bytes are kept, and %d would be enough", size(), allowed));
    }
    long held = Arrays.stream(blocks).filter(block -> block != null).count();
    if (held > size() / BLOCK_BYTES + 2) {
      throw new AssertionError(
          String.format(Locale.ROOT, "%d blocks are kept for %d bytes", held, size()));
    }
  }

  /// Draws the offsets and the ring of blocks, without their bytes.
  @Override
  public String toString() {
    return new BacklogDrawing(Arrays.asList(blocks), BLOCK_BYTES, first, end, capacity, neededFrom)
        .draw();
  }
}
