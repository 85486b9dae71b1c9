package dev.rediscover.hyperloglog;

import dev.rediscover.bytes.Slice;
import java.util.Arrays;

/// Registers as runs of equal ones, for a HyperLogLog that has seen little: most are 0 then.
///
/// | bytes | the run |
/// |---|---|
/// | `00llllll` | up to 64 zeros |
/// | `01llllll llllllll` | up to 16,384 zeros |
/// | `1vvvvvll` | up to 4 registers of the same value, at most 32 |
///
/// A length is kept less 1, and so is a value.
///
/// A string can be written to by anybody, so its runs may be anything. A byte that lacks at the end counts
/// as 0.
///
/// Thread: any one at a time.
final class SparseRegisters extends Registers {
  /// The largest value that a run can have.
  static final int VALUE_MAX = 32;

  private static final int VALUE = 0x80;
  private static final int LONG_ZEROS = 0x40;
  private static final long EACH_BYTE = 0x0101010101010101L;

  /// The longest run of zeros in one byte.
  static final int ZEROS_MAX = 64;

  private static final int VALUES_MAX = 4;

  /// So many runs are looked at to see whether two can be one.
  private static final int JOINED_MAX = 5;

  /// What one run can become when it's cut in three.
  private static final int CUT_BYTES_MAX = 5;

  /// Where the run begins that [#find(int)] has found, where the one before it does, and the first register
  /// of it.
  private int found;

  private int before;
  private int first;
  private int firstOfBefore;

  SparseRegisters(Slice value) {
    super(value);
  }

  /// Those of a HyperLogLog that has seen nothing.
  static SparseRegisters empty() {
    byte[] value = Layout.header(Layout.SPARSE, Layout.HEADER_BYTES + 2);
    write(value, Layout.HEADER_BYTES, 0, Layout.REGISTERS);
    return new SparseRegisters(Slice.of(value));
  }

  private int byteAt(int at) {
    return at < length ? array[start + at] & 0xff : 0;
  }

  private boolean isLongZeros(int at) {
    return (byteAt(at) & (VALUE | LONG_ZEROS)) == LONG_ZEROS;
  }

  private int bytes(int at) {
    return isLongZeros(at) ? 2 : 1;
  }

  private int value(int at) {
    int run = byteAt(at);
    return (run & VALUE) == 0 ? 0 : (run >> 2 & VALUE_MAX - 1) + 1;
  }

  private int count(int at) {
    int run = byteAt(at);
    if ((run & VALUE) != 0) {
      return (run & VALUES_MAX - 1) + 1;
    }
    int less = run & ZEROS_MAX - 1;
    return 1 + (isLongZeros(at) ? less << Byte.SIZE | byteAt(at + 1) : less);
  }

  @Override
  void read(long[] words) {
    Arrays.fill(words, 0);
    forEachRaised((register, value) ->
        words[register / PER_WORD] |= (long) value << register % PER_WORD * BITS);
  }

  @Override
  long count() {
    int[] histogram = new int[Estimate.VALUES];
    histogram[0] = Layout.REGISTERS - forEachRaised((_, value) -> histogram[value]++);
    return Estimate.of(histogram);
  }

  private interface Visitor {
    void visit(int register, int value);
  }

  /// Visits the registers that are not 0, and returns their number.
  private int forEachRaised(Visitor visitor) {
    int register = 0;
    int raised = 0;
    for (int at = Layout.HEADER_BYTES; at < length; at += bytes(at)) {
      int behind = register + count(at);
      if (behind > Layout.REGISTERS) {
        throw Layout.damaged();
      }
      for (int value = value(at); value > 0 && register < behind; raised++) {
        visitor.visit(register++, value);
      }
      register = behind;
    }
    if (register != Layout.REGISTERS) {
      throw Layout.damaged();
    }
    return raised;
  }

  /// Shows the runs: `Z:` and `z:` for zeros, in two bytes and in one, `v:` for a value and how many registers
  /// have it.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int at = Layout.HEADER_BYTES; at < length; at += bytes(at)) {
      text.append(text.isEmpty() ? "" : " ");
      if (value(at) > 0) {
        text.append("v:").append(value(at)).append(',');
      } else {
        text.append(isLongZeros(at) ? "Z:" : "z:");
      }
      text.append(count(at));
    }
    return text.toString();
  }

  /// Finds the run that a register is in. A change never moves the run before the changed one, so
  /// the search for a later register resumes there.
  private void find(int register) {
    boolean resumes = before > 0 && register >= firstOfBefore + count(before);
    found = resumes ? before : Layout.HEADER_BYTES;
    first = resumes ? firstOfBefore : 0;
    before = found;
    skipWords(register);
    for (; found < length; found += bytes(found)) {
      if (register < first + count(found)) {
        firstOfBefore = before == found ? first : first - count(before);
        return;
      }
      before = found;
      first += count(found);
    }
    throw Layout.damaged();
  }

  /// Passes over the runs before a register's, eight bytes at a time. A flag is a byte's lowest bit.
  private void skipWords(int register) {
    while (found + Long.BYTES <= length) {
      long runs = (long) LONG.get(array, start + found);
      // The second byte of a long run can look like a first one. Three such in a row are abnormal.
      long looksLong = ~runs >>> 7 & runs >>> 6 & EACH_BYTE;
      long isLong = looksLong & ~(looksLong << Byte.SIZE);
      // A long run that starts in the last byte is left to the next word.
      int left = (int) (isLong >>> 56);
      long mask = -1L >>> left * Byte.SIZE;
      long isFirst = ~(isLong << Byte.SIZE) & EACH_BYTE & mask;
      long low = runs & mask & ~((runs >>> 7 & isFirst) * 0xfc | isLong * 0xff);
      int count =
          sum(low) + (sum(runs & mask & isLong * 0x3f) << Byte.SIZE) + Long.bitCount(isFirst);
      if (register < first + count || (looksLong & isFirst & ~isLong) != 0) {
        return;
      }
      before = found + 7 - Long.numberOfLeadingZeros(isFirst) / Byte.SIZE;
      found += Long.BYTES - left;
      first += count;
    }
  }

  private static int sum(long bytes) {
    long pairs = (bytes & 0x00ff00ff00ff00ffL) + (bytes >>> Byte.SIZE & 0x00ff00ff00ff00ffL);
    return (int) (pairs * 0x0001000100010001L >>> 48);
  }

  @Override
  int get(int register) {
    find(register);
    return value(found);
  }

  /// Gives a register a larger value: cuts the run that it's in.
  ///
  /// @param value at most [#VALUE_MAX]
  /// @param bytesMax how long the string may become
  /// @return whether there was room for it; if not, nothing has changed
  boolean raise(int register, int value, int bytesMax) {
    find(register);
    int others = value(found);
    int behind = first + count(found);
    byte[] runs = new byte[CUT_BYTES_MAX];
    int end = write(runs, 0, others, register - first);
    end = write(runs, end, value, 1);
    end = write(runs, end, others, behind - register - 1);
    int growth = end - bytes(found);
    if (growth > 0 && length + growth > bytesMax) {
      return false;
    }
    reserve(CUT_BYTES_MAX);
    int next = found + bytes(found);
    System.arraycopy(array, next, array, next + growth, Math.max(0, length - next));
    System.arraycopy(runs, 0, array, found, end);
    length += growth;
    join();
    return true;
  }

  /// Writes a run.
  ///
  /// @return where the next one begins
  private static int write(byte[] runs, int at, int value, int count) {
    if (count == 0) {
      return at;
    }
    if (value > 0) {
      runs[at] = (byte) (VALUE | value - 1 << 2 | count - 1);
    } else if (count <= ZEROS_MAX) {
      runs[at] = (byte) (count - 1);
    } else {
      runs[at] = (byte) (LONG_ZEROS | count - 1 >> Byte.SIZE);
      runs[at + 1] = (byte) (count - 1);
      return at + 2;
    }
    return at + 1;
  }

  /// Makes one run of two with the same value, near the one that has changed.
  private void join() {
    int at = before;
    for (int looks = 0; looks < JOINED_MAX && at < length; looks++) {
      int value = value(at);
      if (value > 0 && value(at + 1) == value && count(at) + count(at + 1) <= VALUES_MAX) {
        write(array, at + 1, value, count(at) + count(at + 1));
        System.arraycopy(array, at + 1, array, at, length - at - 1);
        length--;
      } else {
        at += bytes(at);
      }
    }
  }
}
