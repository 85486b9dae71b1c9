package dev.rediscover.hyperloglog;

import dev.rediscover.bytes.Slice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// A HyperLogLog's string and how its registers are kept there. It's looked at where it is, and copied
/// before the first change.
///
/// Thread: any one at a time.
abstract sealed class Registers permits DenseRegisters, SparseRegisters {
  /// In bulk, registers are handled as **words** of eight, which are the low 48 bits of a `long`.
  static final int PER_WORD = 8;

  static final int WORDS = Layout.REGISTERS / PER_WORD;
  static final int BITS = 6;
  static final int MASK = (1 << BITS) - 1;

  static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /// The string: `length` bytes of `array` from `start` on.
  byte[] array;

  int start;
  int length;
  boolean isShared = true;

  Registers(Slice value) {
    array = value.array();
    start = value.offset();
    length = value.length();
  }

  /// The value of a register.
  abstract int get(int register);

  /// Overwrites all words with the registers.
  ///
  /// @throws dev.rediscover.resp.RespError if there are not as many registers as there should be
  abstract void read(long[] words);

  final long[] words() {
    long[] words = new long[WORDS];
    read(words);
    return words;
  }

  /// Estimates the cardinality from the registers.
  long count() {
    return Estimate.of(words());
  }

  /// Makes room before a change.
  ///
  /// @param more so many bytes behind the string
  void reserve(int more) {
    if (isShared || array.length < length + more) {
      // Twice the room, so that most changes find it.
      byte[] own = new byte[length + 2 * more];
      System.arraycopy(array, start, own, 0, length);
      array = own;
      start = 0;
      isShared = false;
    }
  }

  /// The string as it is now.
  final Slice value() {
    return Slice.of(array, start, length);
  }

  /// The last estimate; negative if registers have changed since.
  final long estimate() {
    return (long) LONG.get(array, start + Layout.ESTIMATE);
  }

  final void estimate(long estimate) {
    reserve(0);
    LONG.set(array, start + Layout.ESTIMATE, estimate);
  }
}
