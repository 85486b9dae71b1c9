package dev.rediscover.history;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Commands on a key of which nobody knows whether they happened, in the order in which they were asked.
///
/// Thread: one.
final class Unanswered {
  private final List<Operation> operations;

  /// For each the last one before it with the same words, or -1. It makes no difference which of them happens, so
  /// they are taken in their order.
  private final int[] twins;

  Unanswered(List<Operation> operations) {
    this.operations = operations;
    twins = new int[operations.size()];
    Map<List<String>, Integer> latest = new HashMap<>();
    for (int i = 0; i < twins.length; i++) {
      Integer twin = latest.put(operations.get(i).command(), i);
      twins[i] = twin == null ? -1 : twin;
    }
  }

  /// The next one, from some place on, that can happen before a moment; or -1.
  int next(int from, BitSet used, long before) {
    int next = used.nextClearBit(from);
    while (next < twins.length && twins[next] >= 0 && !used.get(twins[next])) {
      next = used.nextClearBit(next + 1);
    }
    return next < twins.length && operations.get(next).from() < before ? next : -1;
  }

  List<String> command(int which) {
    return operations.get(which).command();
  }
}
