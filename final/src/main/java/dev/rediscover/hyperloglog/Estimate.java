package dev.rediscover.hyperloglog;

/// How many different elements there were, given how many registers have which value. The formulas are those
/// of Otmar Ertl (New cardinality estimation algorithms for HyperLogLog sketches, 2017): one for all sizes,
/// without a table of corrections.
///
/// Thread: any.
final class Estimate {
  /// What a register can be: six bits. Beyond [Layout#VALUE_MAX] only damage leads.
  static final int VALUES = 64;

  /// 1 / (2 ln 2).
  private static final double ALPHA = 0.721347520444481703680;

  private Estimate() {}

  /// @param words the registers: see [Registers#WORDS]
  static long of(long[] words) {
    // Each position in a word has its own counters, so that an increment need not await the last.
    int[] counters = new int[Registers.PER_WORD * VALUES];
    for (long word : words) {
      if (word == 0) {
        counters[0] += Registers.PER_WORD;
        continue;
      }
      for (int i = 0; i < Registers.PER_WORD; i++) {
        counters[i * VALUES + ((int) (word >>> i * Registers.BITS) & Registers.MASK)]++;
      }
    }
    for (int i = VALUES; i < counters.length; i++) {
      counters[i % VALUES] += counters[i];
    }
    return of(counters);
  }

  /// @param histogram for each value, the number of registers that have it
  static long of(int[] histogram) {
    double all = Layout.REGISTERS;
    double sum = all * full((all - histogram[Layout.VALUE_MAX]) / all);
    for (int value = Layout.VALUE_MAX - 1; value >= 1; value--) {
      sum = (sum + histogram[value]) / 2;
    }
    sum += all * empty(histogram[0] / all);
    return Math.round(ALPHA * all * all / sum);
  }

  /// What the registers add that are still empty (σ in the paper).
  ///
  /// @param share how many of all they are
  private static double empty(double share) {
    if (share == 1) {
      return Double.POSITIVE_INFINITY;
    }
    double power = share;
    double factor = 1;
    double sum = share;
    double before;
    do {
      power *= power;
      before = sum;
      sum += power * factor;
      factor += factor;
    } while (sum != before);
    return sum;
  }

  /// What the registers add that can't grow any more (τ in the paper).
  ///
  /// @param share how many of all are others
  private static double full(double share) {
    if (share == 0 || share == 1) {
      return 0;
    }
    double root = share;
    double factor = 1;
    double sum = 1 - share;
    double before;
    do {
      root = Math.sqrt(root);
      before = sum;
      factor /= 2;
      sum -= (1 - root) * (1 - root) * factor;
    } while (sum != before);
    return sum / 3;
  }
}
