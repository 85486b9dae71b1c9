package dev.rediscover.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/// Reads that wait at a leader until they can't be old: the leader led after they had come, and all that was
/// committed by then is applied.
final class Reads {
  private record Read(long id, long round, long index) {}

  private final Deque<Read> waiting = new ArrayDeque<>();

  /// @param round a round of heartbeats that must be confirmed first
  /// @param index what must be applied first
  void add(long id, long round, long index) {
    waiting.add(new Read(id, round, index));
  }

  /// Whoever asked will ask another leader.
  void clear() {
    waiting.clear();
  }

  /// Lets those go that have waited long enough.
  void release(long confirmed, long applied, LongConsumer readable) {
    while (!waiting.isEmpty()
        && waiting.getFirst().round() <= confirmed
        && waiting.getFirst().index() <= applied) {
      readable.accept(waiting.removeFirst().id());
    }
  }
}
