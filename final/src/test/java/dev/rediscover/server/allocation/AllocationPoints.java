package dev.rediscover.server.allocation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Receives the calls that [InstrumentingLoader] inserts before allocations, and makes one fail.
///
/// Thread: one at a time. Allocations on other threads are ignored.
public final class AllocationPoints {
  /// An allocation site, and how often it has been reached from one caller, this time included.
  ///
  /// @param caller the method that has called the allocating one
  record Point(String site, String caller, int visit) {
    String place() {
      return site + caller;
    }
  }

  private static final List<Point> reached = new ArrayList<>();
  private static final Map<String, Integer> visits = new HashMap<>();
  private static volatile Thread watched;
  private static Point failing;

  private AllocationPoints() {}

  /// Runs `work` and returns the points that it has reached.
  ///
  /// @param failure the point that throws `OutOfMemoryError`, or null
  static List<Point> watch(Point failure, Runnable work) {
    reached.clear();
    visits.clear();
    failing = failure;
    watched = Thread.currentThread();
    try {
      work.run();
    } finally {
      watched = null;
    }
    return List.copyOf(reached);
  }

  /// Called by the instrumented code.
  public static void before(String site) {
    if (Thread.currentThread().equals(watched)) {
      // A run with a failure needs no other site, and walking the stack is slow.
      if (failing != null && !failing.site().equals(site)) {
        return;
      }
      String caller =
          StackWalker.getInstance()
              .walk(frames -> frames.skip(2).findFirst())
              .map(frame -> frame.getClassName() + "." + frame.getMethodName())
              .orElseThrow();
      Point point = new Point(site, caller, visits.merge(site + caller, 1, Integer::sum));
      reached.add(point);
      if (point.equals(failing)) {
        throw new OutOfMemoryError("injected at " + site);
      }
    }
  }
}
