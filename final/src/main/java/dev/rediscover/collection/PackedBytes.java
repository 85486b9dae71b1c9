package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.Packable;
import org.jspecify.annotations.NullMarked;

/// Converts between the array of a small collection and the bytes in its key's cell: see
/// [Packable]. A listpack is stored without its length field and terminator, because the cell
/// records its length.
///
/// Thread: engine.
@NullMarked
final class PackedBytes {
  /// Each command copies a packed value, so a larger one remains an object. At this size the
  /// objects add only a seventh to the content.
  static final int MAX = 256;

  private static final int LENGTH_BYTES = Integer.BYTES;
  private static final byte TERMINATOR = (byte) 0xff;

  private PackedBytes() {}

  /// Points `into` at the bytes to store, unless the listpack is too large.
  ///
  /// @return whether it is small enough
  static boolean packListpack(byte[] listpack, Slice into) {
    int used = ListpackHeader.used(listpack, 0);
    if (used > MAX) {
      return false;
    }
    into.set(listpack, LENGTH_BYTES, used - LENGTH_BYTES - 1);
    return true;
  }

  /// Returns a new array for [Listpack#over(byte[])].
  static byte[] unpackListpack(Slice packed) {
    int used = LENGTH_BYTES + packed.length() + 1;
    byte[] listpack = new byte[used];
    ListpackHeader.used(listpack, 0, used);
    packed.copyTo(listpack, LENGTH_BYTES);
    listpack[used - 1] = TERMINATOR;
    return listpack;
  }

  /// As [#packListpack(byte[], Slice)] for an intset, which is stored whole.
  static boolean packIntSet(IntSet numbers, Slice into) {
    if (numbers.usedBytes() > MAX) {
      return false;
    }
    numbers.whole(into);
    return true;
  }
}
