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
    // exercise 4.1 begin: append the bytes, and drop blocks that are no longer needed
    int done = 0;
    while (done < bytes.length()) {
      byte[] block = blockForWriting(end);
      int at = (int) (end % BLOCK_BYTES);
      int length = Math.min(BLOCK_BYTES - at, bytes.length() - done);
      System.arraycopy(bytes.array(), bytes.offset() + done, block, at, length);
      done += length;
      end += length;
    }
    forget();
    // exercise 4.1 end
  }

  /// Exercise 4.1: drops every block that holds none of the last [#capacity] bytes and no byte from
  /// [#neededFrom] onward. [#first] advances to the start of the oldest remaining block.
  private void forget() {
    // exercise 4.1 begin: drop the blocks that neither the capacity nor a replica needs
    long keep = Math.min(end - capacity, neededFrom);
    while (nextBlock(first) <= keep) {
      spare = blocks[slotOf(first)];
      blocks[slotOf(first)] = null;
      first = nextBlock(first);
    }
    // exercise 4.1 end
  }

  /// Exercise 4.1: whether a replica at this offset can be served: true from [#first()] to
  /// [#end()], both inclusive.
  public boolean holds(long offset) {
    // exercise 4.1 begin: return whether a replica can resume from this offset
    return first <= offset && offset <= end;
    // exercise 4.1 end
  }

  /// Exercise 4.1: sets `into` to the contiguous bytes from `offset` to the end of their block or
  /// of the stream, whichever comes first.
  ///
  /// @return `into`, valid until the next append, and empty at the end of the stream
  /// @throws IllegalArgumentException if the backlog does not hold the offset
  public Slice read(long offset, Slice into) {
    // exercise 4.1 begin: return the contiguous bytes that start at this offset
    if (!holds(offset)) {
      throw new IllegalArgumentException(
          "offset " + offset + " is not between " + first + " and " + end);
    }
    if (offset == end) {
      return into.set(new byte[0], 0, 0);
    }
    long until = Math.min(end, nextBlock(offset));
    int at = (int) (offset % BLOCK_BYTES);
    return into.set(blocks[slotOf(offset)], at, (int) (until - offset));
    // exercise 4.1 end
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
