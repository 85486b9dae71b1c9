package dev.rediscover.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/// The layout that the ASCII drawings of the data structures share. A row starts with `!` if it
/// shows a fault.
///
/// A drawing may contain keys, so it must not become part of an exception or a log line.
@NullMarked
public final class Drawing {
  /// The columns beside a label of the failure screen.
  static final int COLUMNS = 68;

  /// The rows that [#around] shows of a long list.
  public static final int ROWS = 5;

  private Drawing() {}

  /// Returns a row, which is marked unless `fault` is empty.
  public static String row(String text, String fault) {
    return fault.isEmpty() ? "  " + text : "! " + text + " (" + fault + ")";
  }

  /// Returns a few of `count` rows around the index `focus`, and says how many are left out.
  public static List<String> around(int focus, int count, IntFunction<String> row) {
    int shown = count <= ROWS + 1 ? count : ROWS;
    int from = Math.clamp(focus - 1L, 0, count - shown);
    var rows = new ArrayList<String>();
    for (int index = from; index < from + shown; index++) {
      rows.add(row.apply(index));
    }
    if (shown < count) {
      rows.add("  ... " + (count - shown) + " other rows");
    }
    return rows;
  }
}
