package dev.rediscover.hyperloglog;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;

/// Counts how many *different* elements it has seen, with an error of about 0.8 %, in 12 kilobytes at the most
/// (Flajolet, Fusy, Gandouet, Meunier, HyperLogLog, 2007).
///
/// Half of all hashes end with a 1, a quarter with 10, one in 1,024 with ten zeros. So whoever has seen a hash
/// with ten zeros has probably seen about a thousand different ones. That's a rough guess. There are 16,384 of
/// them, called registers, each for its part of the hashes; together they're good.
///
/// Thread: any one at a time.
public final class HyperLogLog {
  private final int sparseBytesMax;
  private Registers registers;
  private boolean isChanged;

  private HyperLogLog(Registers registers, int sparseBytesMax) {
    this.registers = registers;
    this.sparseBytesMax = sparseBytesMax;
  }

  /// One that has seen nothing.
  ///
  /// @param sparseBytesMax how long the string may be before every register gets bits of its own
  public static HyperLogLog empty(int sparseBytesMax) {
    return new HyperLogLog(SparseRegisters.empty(), sparseBytesMax);
  }

  /// The one that a string is.
  ///
  /// @param string must stay as it is while this one is used
  /// @throws RespError if it's none
  public static HyperLogLog of(Slice string, int sparseBytesMax) {
    return of(string, sparseBytesMax, null);
  }

  /// As [#of(Slice, int)], but a dense string is changed in place.
  ///
  /// @param beforeWrite runs before the first such change
  public static HyperLogLog of(Slice string, int sparseBytesMax, Runnable beforeWrite) {
    Layout.check(string);
    boolean isDense = string.at(Layout.ENCODING) == Layout.DENSE;
    Registers registers =
        isDense ? new DenseRegisters(string, beforeWrite) : new SparseRegisters(string);
    return new HyperLogLog(registers, sparseBytesMax);
  }

  /// The string that it is now.
  public Slice value() {
    return registers.value();
  }

  /// Whether its string is another one than at the start.
  public boolean isChanged() {
    return isChanged;
  }

  /// Whether every register has bits of its own.
  public boolean isDense() {
    return registers instanceof DenseRegisters;
  }

  /// Sees an element, for the first time or again.
  ///
  /// @return whether that may change the estimate
  /// @throws RespError if the string is damaged
  public boolean add(Slice element) {
    long hash = Murmur.hash(element);
    int register = (int) hash & Layout.REGISTERS - 1;
    // The bit above the hash ends a run of nothing but zeros.
    long rest = hash >>> Layout.INDEX_BITS | 1L << Layout.VALUE_MAX - 1;
    return raise(register, Long.numberOfTrailingZeros(rest) + 1);
  }

  /// Gives a register a value, if it has a smaller one.
  boolean raise(int register, int value) {
    if (registers.get(register) >= value) {
      return false;
    }
    boolean isDone =
        registers instanceof SparseRegisters sparse
            && value <= SparseRegisters.VALUE_MAX
            && sparse.raise(register, value, sparseBytesMax);
    if (!isDone) {
      makeDense();
      ((DenseRegisters) registers).set(register, value);
    }
    forgetEstimate();
    return true;
  }

  /// Gives every register bits of its own, if it has none yet.
  ///
  /// @throws RespError if the string is damaged
  public void makeDense() {
    if (!isDense()) {
      registers = DenseRegisters.of(registers);
      isChanged = true;
    }
  }

  /// The next [#count()] has to look at the registers.
  public void forgetEstimate() {
    registers.estimate(registers.estimate() | Long.MIN_VALUE);
    isChanged = true;
  }

  /// How many different elements it has seen, about. Remembers that in its string.
  ///
  /// @throws RespError if the string is damaged
  public long count() {
    if (registers.estimate() < 0) {
      registers.estimate(registers.count());
      isChanged = true;
    }
    return registers.estimate();
  }

  /// The value of each register.
  ///
  /// @throws RespError if the string is damaged
  public byte[] values() {
    byte[] values = new byte[Layout.REGISTERS];
    for (int register = 0; register < values.length; register++) {
      values[register] = (byte) registers.get(register);
    }
    return values;
  }

  /// Shows how the registers are kept, if they are runs: see PFDEBUG DECODE.
  public String describe() {
    return registers.toString();
  }

  Registers registers() {
    return registers;
  }
}
