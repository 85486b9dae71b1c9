package dev.rediscover.collection;

import java.util.Arrays;

/// The blocks of a stream in the order of their ids. New ones come at the end and old ones mostly go at the
/// front, so the row is an array with room at both ends; a block is found by halving.
///
/// A snapshot takes the blocks as they are with [#keep()], without a look into any of them. From then on a
/// block is copied before its first change. A [#copy()] shares the blocks in the same way.
///
/// Thread: engine.
/// Invariant: `bytes` is the sum of what was noted of each block, in `blockBytes`.
final class StreamBlocks {
  private static final int ROOM_MIN = 4;

  /// Of an object and its three arrays.
  private static final int OBJECT_BYTES = 40 + 3 * 16;

  /// Of the two objects that a block is besides its listpack.
  private static final int BLOCK_BYTES = 16 + 24;

  private static final int SLOT_BYTES = 4 + 4 + 1;

  private StreamBlock[] blocks = new StreamBlock[ROOM_MIN];
  private int[] blockBytes = new int[ROOM_MIN];

  /// Whether a snapshot or another stream may still read the block.
  private boolean[] kept = new boolean[ROOM_MIN];

  private int first;
  private int end;
  private long bytes;

  /// How many read what [#keep()] gave: a snapshot, and the way to another server.
  private int readers;

  /// Whether another stream may have some of the same blocks.
  private boolean isShared;

  private long copiedBytes;

  int size() {
    return end - first;
  }

  /// Bytes that the blocks and this take on the heap.
  long bytes() {
    return OBJECT_BYTES + (long) SLOT_BYTES * blocks.length + (long) BLOCK_BYTES * size() + bytes;
  }

  StreamBlock get(int index) {
    return blocks[first + index];
  }

  /// A block that is about to change: see [#changed(int)].
  StreamBlock toChange(int index) {
    int slot = first + index;
    if (kept[slot]) {
      copiedBytes += blockBytes[slot];
      blocks[slot] = blocks[slot].copy();
      kept[slot] = false;
    }
    return blocks[slot];
  }

  /// Notes anew how large a block is.
  void changed(int index) {
    int slot = first + index;
    int now = Math.toIntExact(blocks[slot].pack().heapBytes());
    bytes += now - blockBytes[slot];
    blockBytes[slot] = now;
  }

  /// The block that an entry with this id is in, or would be: the last one that begins at it or before, or -1.
  int find(StreamId id) {
    int low = first;
    int high = end - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (blocks[middle].base().isAfter(id)) {
        high = middle - 1;
      } else {
        low = middle + 1;
      }
    }
    return high - first;
  }

  /// Adds a block behind the last.
  void add(StreamBlock block) {
    if (end == blocks.length) {
      makeRoom();
    }
    blocks[end++] = block;
    changed(size() - 1);
  }

  private void makeRoom() {
    int size = size();
    // Where many have gone at the front, there is room.
    int room = size > blocks.length / 2 ? blocks.length + blocks.length / 2 : blocks.length;
    resize(room);
  }

  /// Allocates all three arrays first, so that a failure changes nothing.
  private void resize(int room) {
    StreamBlock[] newBlocks = Arrays.copyOf(Arrays.copyOfRange(blocks, first, end), room);
    int[] newBytes = Arrays.copyOf(Arrays.copyOfRange(blockBytes, first, end), room);
    kept = Arrays.copyOf(Arrays.copyOfRange(kept, first, end), room);
    blocks = newBlocks;
    blockBytes = newBytes;
    end -= first;
    first = 0;
  }

  /// Takes a block out.
  void remove(int index) {
    int slot = first + index;
    bytes -= blockBytes[slot];
    copiedBytes += kept[slot] ? blockBytes[slot] : 0;
    if (index == 0) {
      clear(first++);
    } else {
      int behind = end - slot - 1;
      System.arraycopy(blocks, slot + 1, blocks, slot, behind);
      System.arraycopy(blockBytes, slot + 1, blockBytes, slot, behind);
      System.arraycopy(kept, slot + 1, kept, slot, behind);
      clear(--end);
    }
    if (blocks.length > ROOM_MIN && size() < blocks.length / 4) {
      resize(Math.max(ROOM_MIN, blocks.length / 2));
    }
  }

  private void clear(int slot) {
    blocks[slot] = null;
    blockBytes[slot] = 0;
    kept[slot] = false;
  }

  /// Returns the same blocks for another stream. Each stream counts all of their bytes.
  StreamBlocks copy() {
    StreamBlocks copy = new StreamBlocks();
    for (int i = first; i < end; i++) {
      // The last block has spare room, which the copy does not need.
      copy.add(i == end - 1 ? blocks[i].copy() : blocks[i]);
      kept[i] |= i < end - 1;
      copy.kept[i - first] = i < end - 1;
    }
    isShared = true;
    copy.isShared = true;
    return copy;
  }

  /// The blocks in their order, for somebody who reads them until he says
  /// [#letGo()]: none of them will change.
  StreamBlock[] keep() {
    Arrays.fill(kept, first, end, true);
    copiedBytes = readers++ == 0 ? 0 : copiedBytes;
    return Arrays.copyOfRange(blocks, first, end);
  }

  /// Somebody reads what [#keep()] gave no longer.
  void letGo() {
    if (--readers == 0 && !isShared) {
      Arrays.fill(kept, false);
    }
  }

  /// Notes that the stream was deleted, so that only a snapshot can still hold its blocks.
  void abandon() {
    copiedBytes += bytes;
  }

  /// Returns the bytes that only the snapshot holds, since [#keep()].
  long copiedBytes() {
    return copiedBytes;
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  void checkInvariants() {
    long sum = 0;
    for (int i = first; i < end; i++) {
      blocks[i].pack().checkInvariants();
      check(blockBytes[i] == blocks[i].pack().heapBytes(), "the bytes of a block");
      check(
          i == first || blocks[i].base().isAfter(blocks[i - 1].base()), "the order of the blocks");
      sum += blockBytes[i];
    }
    check(sum == bytes, "the number of bytes");
  }

  private static void check(boolean holds, String what) {
    if (!holds) {
      throw new AssertionError("stream blocks: " + what + " is wrong");
    }
  }
}
