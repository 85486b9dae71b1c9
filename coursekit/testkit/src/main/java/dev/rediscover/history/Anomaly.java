package dev.rediscover.history;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/// Answers on one key that no order explains: the shortest beginning of its history for which that is so.
///
/// @param operations that beginning. Whatever was not answered until then has no answer
/// @param wrong the last answer in it; without that one there is an order
/// @param possible what it could have been instead. It may be empty, if another answer depends on this one
public record Anomaly(List<Operation> operations, Operation wrong, Set<String> possible) {
  private static final int ROWS = 24;

  /// Finds the beginning, in a history that has no order.
  ///
  /// @param explained all that was answered before this moment has one
  static Anomaly in(List<Operation> operations, Model<?> model, long explained) {
    long[] ends = operations.stream().mapToLong(Operation::to).sorted().toArray();
    int low = Arrays.binarySearch(ends, explained);
    int high = ends.length - 1;
    // It's nearly always the first, so the steps are small at first.
    for (int step = 0; low < high; ) {
      int at = Math.min(low + step, (low + high) >>> 1);
      if (new OrderSearch<>(model, until(ends[at], operations)).succeeds()) {
        low = at + 1;
        step = 2 * step + 1;
      } else {
        high = at;
      }
    }
    return at(ends[low], operations, model);
  }

  private static List<Operation> until(long moment, List<Operation> operations) {
    return operations.stream()
        .filter(operation -> operation.from() < moment)
        .map(operation -> operation.asOf(moment))
        .toList();
  }

  private static Anomaly at(long moment, List<Operation> all, Model<?> model) {
    List<Operation> operations = until(moment, all);
    Operation wrong =
        operations.stream().filter(operation -> operation.to() == moment).findFirst().orElseThrow();
    OrderSearch<?> search = new OrderSearch<>(model, operations);
    search.succeeds();
    return new Anomaly(operations, wrong, search.possible());
  }

  /// The end of the beginning as a table, with a picture of what overlaps what.
  @Override
  public String toString() {
    return table(ROWS);
  }

  /// As [#toString()], with the last `rows` operations. The wrong reply and the write that it
  /// returned are shown even if they are older.
  public String table(int rows) {
    return new AnomalyTable(this, rows).toString();
  }
}
