package dev.rediscover.persistence;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The checksum at the end of a snapshot: CRC-64 with the polynomial of Jones, as Redis has it
/// (`crc64.c`).
///
/// A CRC is the remainder of a division: the bytes are read as one long row of bits, and divided by
/// the polynomial, where XOR takes the place of minus. The remainder changes with any single flipped
/// bit, and with any burst of flips that is shorter than 65 bits.
///
/// ```
///   a bit at a time      8 steps for each byte
///   a byte at a time     one look into a table: what 8 steps do to each of the 256 bytes
///   8 bytes at a time    eight looks that don't wait for each other, in eight tables
/// ```
///
/// Redis divides with the lowest bit first, begins with 0, and changes nothing at the end.
///
/// Thread: any.
///
/// Exercise 3.4.
public final class Crc64 {
  /// Jones' polynomial `ad93d23594c935a9`, its bits in reverse, because the lowest bit comes first.
  static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;

  private static final int SLICES = 8;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /// Made when the first checksum is asked for. Two threads may both make them: they are the same.
  private static volatile long[][] tables;

  private Crc64() {}

  /// Exercise 3.4: returns the table entry for a byte from 0 to 255: the remainder after eight
  /// steps of the bit-reflected division by [#POLYNOMIAL].
  static long ofByte(int value) {
    // exercise 3.4 begin: return the CRC table entry for one byte
    long crc = value;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      crc = crc >>> 1 ^ ((crc & 1) == 0 ? 0 : POLYNOMIAL);
    }
    return crc;
    // exercise 3.4 end
  }

  /// Table 0 has what a byte does to the remainder; table n what it does when n more zero bytes follow.
  private static long[][] tables() {
    long[][] made = tables;
    if (made == null) {
      made = newTables();
      tables = made;
    }
    return made;
  }

  private static long[][] newTables() {
    long[][] made = new long[SLICES][256];
    for (int value = 0; value < 256; value++) {
      made[0][value] = ofByte(value);
    }
    for (int slice = 1; slice < SLICES; slice++) {
      for (int value = 0; value < 256; value++) {
        long crc = made[slice - 1][value];
        made[slice][value] = made[0][(int) crc & 0xff] ^ crc >>> Byte.SIZE;
      }
    }
    return made;
  }

  /// Exercise 3.4: extends a checksum with a range of bytes.
  ///
  /// @param crc the checksum of the preceding bytes, or 0 if there are none
  /// @param from the index of the first byte
  /// @param length the number of bytes
  public static long update(long crc, byte[] bytes, int from, int length) {
    // exercise 3.4 begin: return the checksum extended by the given bytes
    long[][] all = tables();
    int at = from;
    int end = from + length;
    long sum = crc;
    for (; end - at >= SLICES; at += SLICES) {
      sum = eight(all, sum ^ (long) LONG.get(bytes, at));
    }
    for (; at < end; at++) {
      sum = all[0][(int) (sum ^ bytes[at]) & 0xff] ^ sum >>> Byte.SIZE;
    }
    return sum;
    // exercise 3.4 end
  }

  // solution 3.4 begin
  /// Eight bytes at once: the first of them is followed by seven, so it is looked up in table 7.
  private static long eight(long[][] all, long word) {
    return all[7][(int) word & 0xff]
        ^ all[6][(int) (word >>> 8) & 0xff]
        ^ all[5][(int) (word >>> 16) & 0xff]
        ^ all[4][(int) (word >>> 24) & 0xff]
        ^ all[3][(int) (word >>> 32) & 0xff]
        ^ all[2][(int) (word >>> 40) & 0xff]
        ^ all[1][(int) (word >>> 48) & 0xff]
        ^ all[0][(int) (word >>> 56)];
  }
  // solution 3.4 end
}
