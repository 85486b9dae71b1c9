package dev.rediscover.raft;

import java.util.PriorityQueue;

/// What is to happen when, in milliseconds of a time that nobody waits for. It keeps nothing of the past, so a run may
/// be as long as you like.
///
/// Thread: one.
final class Agenda {
  private record Point(long at, long number, Runnable what) implements Comparable<Point> {
    @Override
    public int compareTo(Point other) {
      return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
    }
  }

  private final PriorityQueue<Point> points = new PriorityQueue<>();
  private long now;
  private long count;

  long now() {
    return now;
  }

  void after(long millis, Runnable what) {
    points.add(new Point(now + millis, count++, what));
  }

  /// Lets everything happen up to a moment.
  void runUntil(long end) {
    while (!points.isEmpty() && points.peek().at() <= end) {
      Point next = points.remove();
      now = next.at();
      next.what().run();
    }
    now = end;
  }
}
