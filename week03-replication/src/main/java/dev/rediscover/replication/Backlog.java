package dev.rediscover.replication;

import dev.rediscover.bytes.Slice;

/// The most recent bytes of the replication stream, from offset `first` to `end`, in the ring
/// `blocks`. These fields, `capacity`, `neededFrom` and `spare` are inherited, and so are
/// `slotOf(offset)` and `blockForWriting(offset)`.
public final class Backlog extends BacklogBase {
  /// An empty backlog, at the beginning of a stream.
  ///
  /// @param capacity bytes that are kept in any case
  public Backlog(long capacity) {
    this(capacity, 0);
  }

  /// An empty backlog of a stream that has begun elsewhere: with a snapshot.
  ///
  /// @param capacity bytes that are kept in any case
  /// @param offset bytes of the stream that are in the snapshot
  public Backlog(long capacity, long offset) {
    this.capacity = capacity;
    this.first = offset;
    this.end = offset;
  }

  /// Exercise 4.1: appends bytes of any length to the replication stream, and drops the old blocks
  /// that are no longer needed.
  public void append(Slice bytes) {
    throw new UnsupportedOperationException(
        "exercise 4.1: append the bytes, and drop blocks that are no longer needed");
  }

  /// Exercise 4.1: drops every block that holds none of the last [#capacity] bytes and no byte from
  /// [#neededFrom] onward. [#first] advances to the start of the oldest remaining block.
  private void forget() {
    throw new UnsupportedOperationException(
        "exercise 4.1: drop the blocks that neither the capacity nor a replica needs");
  }

  /// Exercise 4.1: whether a replica at this offset can be served: true from [#first()] to
  /// [#end()], both inclusive.
  public boolean holds(long offset) {
    throw new UnsupportedOperationException(
        "exercise 4.1: return whether a replica can resume from this offset");
  }

  /// Exercise 4.1: sets `into` to the contiguous bytes from `offset` to the end of their block or
  /// of the stream, whichever comes first.
  ///
  /// @return `into`, valid until the next append, and empty at the end of the stream
  /// @throws IllegalArgumentException if the backlog does not hold the offset
  public Slice read(long offset, Slice into) {
    throw new UnsupportedOperationException(
        "exercise 4.1: return the contiguous bytes that start at this offset");
  }

  /// The start of the block after the one that an offset is in.
  private static long nextBlock(long offset) {
    return (offset / BLOCK_BYTES + 1) * BLOCK_BYTES;
  }

  @Override
  void forgetAfterLimitChange() {
    forget();
  }
}
