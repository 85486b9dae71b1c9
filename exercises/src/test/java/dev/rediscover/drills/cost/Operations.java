package dev.rediscover.drills.cost;

import java.util.stream.Stream;

/// Counts the work of a drill in an [Instrumented] test. An operation is a call of one of its
/// methods, an iteration of one of its loops, or an element that the JDK visits or moves for it.
///
/// Thread: the test's.
public final class Operations {
  private static boolean isCounting;
  private static long count;

  private Operations() {}

  /// Runs `work` and returns the number of its operations.
  public static long of(Runnable work) {
    count = 0;
    isCounting = true;
    try {
      work.run();
    } finally {
      isCounting = false;
    }
    if (count == 0) {
      throw new IllegalStateException("nothing was counted: is the test @Instrumented?");
    }
    return count;
  }

  /// Called by instrumented code for a method entry or a loop iteration.
  public static void step() {
    count++;
  }

  /// Called by instrumented code before it calls the JDK.
  public static void libraryCall(String method, Object[] operands) {
    if (isCounting && operands.length > 0) {
      long cost = LibraryCosts.of(method, operands);
      count += cost;
    }
  }

  /// Called by instrumented code to count the elements that a stream delivers.
  public static <T> Stream<T> counted(Stream<T> stream) {
    return stream.peek(_ -> step());
  }
}
