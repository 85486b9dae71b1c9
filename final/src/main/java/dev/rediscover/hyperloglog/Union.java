package dev.rediscover.hyperloglog;

import dev.rediscover.resp.RespError;
import java.util.Arrays;

/// What several HyperLogLogs have seen together: each register has the largest value that it has in any of them.
///
/// Thread: any one at a time.
public final class Union {
  /// The highest bit of each register in a word.
  private static final long TOPS = 0x8208_2082_0820L;

  private final long[] words = new long[Registers.WORDS];
  private final long[] added = new long[Registers.WORDS];
  private boolean hasDense;

  /// Empties it for reuse.
  public void clear() {
    Arrays.fill(words, 0);
    hasDense = false;
  }

  /// Sees all that another one has seen.
  ///
  /// @throws RespError if its string is damaged
  public void add(HyperLogLog other) {
    other.registers().read(added);
    for (int i = 0; i < Registers.WORDS; i++) {
      words[i] = max(words[i], added[i]);
    }
    hasDense |= other.isDense();
  }

  /// The larger register at each position of two words.
  private static long max(long a, long b) {
    // Compares the low five bits. A register borrows from its own top bit, not from its neighbor.
    long isLowAtLeast = (a | TOPS) - (b & ~TOPS);
    // Where the top bits differ, they decide. The JIT would not vectorize a longer formula.
    long differing = a ^ b;
    long isAtLeast = (isLowAtLeast ^ (isLowAtLeast ^ a) & differing) & TOPS;
    long fromA = (isAtLeast << 1) - (isAtLeast >>> Registers.BITS - 1);
    return b ^ differing & fromA;
  }

  /// How many different elements there were, about.
  public long count() {
    return Estimate.of(words);
  }

  /// Shows another one all that this one has seen. It becomes dense if any of these was.
  ///
  /// @param target is empty, or has been added to this union
  public void addTo(HyperLogLog target) {
    if (hasDense) {
      target.makeDense();
    }
    target.forgetEstimate();
    for (int i = 0; i < words.length && !target.isDense(); i++) {
      int register = i * Registers.PER_WORD;
      for (long rest = words[i]; rest != 0; rest >>>= Registers.BITS, register++) {
        if ((rest & Registers.MASK) != 0) {
          target.raise(register, (int) rest & Registers.MASK);
        }
      }
    }
    if (target.registers() instanceof DenseRegisters dense) {
      dense.write(words);
    }
  }
}
