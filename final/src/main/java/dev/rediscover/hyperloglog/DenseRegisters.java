package dev.rediscover.hyperloglog;

import dev.rediscover.bytes.Slice;

/// Registers of six bits, one behind the other, the lowest bits first:
///
/// ```text
///   │ 11000000 │ 22221111 │ 33333322 │        which register each bit belongs to
/// ```
///
/// Thread: any one at a time.
final class DenseRegisters extends Registers {
  private static final int WORD_BYTES = PER_WORD * BITS / Byte.SIZE;

  /// A word is accessed together with the two bytes before it, because the last one has none behind.
  private static final int FIRST_WORD = Layout.HEADER_BYTES - 2;

  /// The length of the string.
  static final int VALUE_BYTES = Layout.HEADER_BYTES + Layout.REGISTERS * BITS / Byte.SIZE;

  private final Runnable beforeWrite;

  /// @param beforeWrite makes the string writable in place; if null, the first change copies it
  DenseRegisters(Slice value, Runnable beforeWrite) {
    super(value);
    this.beforeWrite = beforeWrite;
  }

  @Override
  void reserve(int more) {
    if (beforeWrite == null) {
      super.reserve(more);
    } else if (isShared) {
      beforeWrite.run();
      isShared = false;
    }
  }

  /// The same registers as some others have, and the same estimate.
  ///
  /// @throws dev.rediscover.resp.RespError if those are damaged
  static DenseRegisters of(Registers others) {
    DenseRegisters all =
        new DenseRegisters(Slice.of(Layout.header(Layout.DENSE, VALUE_BYTES)), null);
    all.isShared = false;
    all.estimate(others.estimate());
    all.write(others.words());
    return all;
  }

  @Override
  int get(int register) {
    int at = start + Layout.HEADER_BYTES + register * BITS / Byte.SIZE;
    int shift = register * BITS % Byte.SIZE;
    int bits = array[at] & 0xff;
    if (shift + BITS > Byte.SIZE) {
      bits |= (array[at + 1] & 0xff) << Byte.SIZE;
    }
    return bits >> shift & MASK;
  }

  void set(int register, int value) {
    reserve(0);
    int at = start + Layout.HEADER_BYTES + register * BITS / Byte.SIZE;
    int shift = register * BITS % Byte.SIZE;
    array[at] = (byte) (array[at] & ~(MASK << shift) | value << shift);
    if (shift + BITS > Byte.SIZE) {
      int rest = Byte.SIZE - shift;
      array[at + 1] = (byte) (array[at + 1] & ~(MASK >> rest) | value >> rest);
    }
  }

  @Override
  void read(long[] words) {
    byte[] bytes = array;
    int first = start + FIRST_WORD;
    for (int i = 0; i < WORDS; i++) {
      words[i] = (long) LONG.get(bytes, first + i * WORD_BYTES) >>> Short.SIZE;
    }
  }

  /// Overwrites all registers. Each word clears two bytes of its predecessor, so the last goes first.
  void write(long[] words) {
    long estimate = estimate();
    reserve(0);
    for (int i = WORDS - 1; i >= 0; i--) {
      LONG.set(array, start + FIRST_WORD + i * WORD_BYTES, words[i] << Short.SIZE);
    }
    estimate(estimate);
  }
}
