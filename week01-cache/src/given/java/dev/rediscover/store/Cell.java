package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import java.util.Arrays;

/// What lies in a cell of the arena: a key and its value.
///
/// ```
///   | key length | value length | key | value | room |      the lengths have 2 bytes each
///   | key length | value length | value | room | key |      a large cell: 4 bytes each
/// ```
///
/// A large cell has an array of its own, and its key comes last so that RENAME can replace the key
/// without moving the value.
///
/// The room is what the cell has more than it needs: the value may grow into it. One bit beside the
/// value's length says whether it was changed in part since it was set: Redis shows that.
///
/// Thread: engine.
final class Cell {
  private static final int SMALL_HEADER = 4;
  private static final int LARGE_HEADER = 8;

  /// The room that every large cell gets for a longer key.
  private static final int KEY_ROOM = 64;

  /// Set in the first int of a large cell, which makes that int negative.
  private static final int LARGE = 1 << 31;

  /// The lowest bit of the value field. The other bits hold the length.
  private static final int IN_PART = 1;

  private Cell() {}

  /// A new cell with this key. What is in the value is undefined.
  ///
  /// @param valueLength in bytes
  /// @param room bytes that the value is sure to grow by, without another cell
  /// @return its address
  static int allocate(ByteArena arena, Slice key, int valueLength, int room) {
    int content = key.length() + valueLength + room;
    boolean isLarge = content > ByteArena.CELL_BYTES_MAX - SMALL_HEADER;
    int cell = arena.allocate((isLarge ? LARGE_HEADER + KEY_ROOM : SMALL_HEADER) + content);
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    Bits.setInt(array, at, isLarge ? LARGE | key.length() : key.length() << Short.SIZE);
    setValueField(array, at, valueLength << 1);
    key.copyTo(array, keyStart(array, at));
    return cell;
  }

  /// Whether the cell's key has the same bytes as `key`.
  static boolean hasKey(ByteArena arena, int cell, Slice key) {
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    int length = keyLength(array, at);
    int from = keyStart(array, at);
    return length == key.length()
        && Arrays.equals(
            array, from, from + length, key.array(), key.offset(), key.offset() + length);
  }

  /// Points `into` at the key.
  static Slice key(ByteArena arena, int cell, Slice into) {
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    return into.set(array, keyStart(array, at), keyLength(array, at));
  }

  /// Returns whether the cell has a large value, and room for this key in place of its own.
  static boolean canReplaceKey(ByteArena arena, int cell, Slice key) {
    int length = valueLength(arena, cell);
    return length > ByteArena.CELL_BYTES_MAX
        && key.length() <= arena.capacity(cell) - LARGE_HEADER - length;
  }

  /// Replaces the key of a cell, if [#canReplaceKey] allows it.
  static void replaceKey(ByteArena arena, int cell, Slice key) {
    arena.changing(cell);
    byte[] array = arena.array(cell);
    Bits.setInt(array, 0, LARGE | key.length());
    key.copyTo(array, keyStart(array, 0));
  }

  /// Points `into` at the value.
  static Slice value(ByteArena arena, int cell, Slice into) {
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    return into.set(array, valueStart(array, at), valueField(array, at) >>> 1);
  }

  static int valueLength(ByteArena arena, int cell) {
    return valueField(arena.array(cell), arena.offset(cell)) >>> 1;
  }

  /// Whether the value's length was set since the value was.
  static boolean isChangedInPart(ByteArena arena, int cell) {
    return (valueField(arena.array(cell), arena.offset(cell)) & IN_PART) != 0;
  }

  /// Writes a value that has room in the cell. It may lie in the cell itself.
  static void setValue(ByteArena arena, int cell, Slice value) {
    arena.changing(cell);
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    setValueField(array, at, value.length() << 1);
    value.copyTo(array, valueStart(array, at));
  }

  /// Makes a value `length` bytes long that has room for it. New bytes are 0.
  static void setValueLength(ByteArena arena, int cell, int length) {
    arena.changing(cell);
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    int before = valueLength(arena, cell);
    setValueField(array, at, length << 1 | IN_PART);
    if (length > before) {
      int from = valueStart(array, at);
      Arrays.fill(array, from + before, from + length, (byte) 0);
    }
  }

  /// Whether the cell has room for a value of `length` bytes.
  static boolean hasRoom(ByteArena arena, int cell, int length) {
    return size(arena, cell, length) <= arena.capacity(cell);
  }

  /// Whether a value of `length` bytes belongs into the cell: it has room, and would not leave most
  /// of the cell empty.
  static boolean fits(ByteArena arena, int cell, int length) {
    if (length == valueLength(arena, cell)) {
      return true;
    }
    int need = size(arena, cell, length);
    int capacity = arena.capacity(cell);
    return need <= capacity && (need > capacity / 2 || ByteArena.cellBytes(need) == capacity);
  }

  private static int size(ByteArena arena, int cell, int valueLength) {
    byte[] array = arena.array(cell);
    int at = arena.offset(cell);
    return (isLarge(array, at) ? LARGE_HEADER : SMALL_HEADER) + keyLength(array, at) + valueLength;
  }

  private static boolean isLarge(byte[] array, int at) {
    return Bits.getInt(array, at) < 0;
  }

  private static int keyLength(byte[] array, int at) {
    int first = Bits.getInt(array, at);
    return first < 0 ? first & ~LARGE : first >>> Short.SIZE;
  }

  private static int keyStart(byte[] array, int at) {
    return isLarge(array, at) ? array.length - keyLength(array, at) : at + SMALL_HEADER;
  }

  private static int valueStart(byte[] array, int at) {
    return isLarge(array, at) ? LARGE_HEADER : at + SMALL_HEADER + keyLength(array, at);
  }

  private static int valueField(byte[] array, int at) {
    int first = Bits.getInt(array, at);
    return first < 0 ? Bits.getInt(array, at + Integer.BYTES) : first & 0xffff;
  }

  private static void setValueField(byte[] array, int at, int field) {
    int first = Bits.getInt(array, at);
    if (first < 0) {
      Bits.setInt(array, at + Integer.BYTES, field);
    } else {
      Bits.setInt(array, at, first & ~0xffff | field);
    }
  }
}
