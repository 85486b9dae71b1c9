package dev.rediscover.expiry;

import dev.rediscover.store.Drawing;
import dev.rediscover.store.IntColumn;
import dev.rediscover.store.LongColumn;
import dev.rediscover.store.Records;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Draws the list of deadlines around its first fault, with each handle's position and deadline. It
/// does not read the clock, because tests count those reads.
@NullMarked
record DeadlinesDrawing(IntColumn list, int size, IntColumn positions, LongColumn deadlines) {
  /// A column does not know its highest handle, so only these are searched for a stale position.
  private static final int HANDLES_SEARCHED = 4096;

  String draw() {
    int count = Math.max(0, size) + (list.get(size) == Records.NONE ? 0 : 1);
    int focus = IntStream.range(0, count).filter(i -> !fault(i).isEmpty()).findFirst().orElse(0);
    var rows = new ArrayList<String>();
    rows.add("size = " + size);
    rows.addAll(Drawing.around(focus, count, this::row));
    IntStream.range(0, HANDLES_SEARCHED)
        .filter(handle -> positions.get(handle) != 0)
        .filter(handle -> IntStream.range(0, count).noneMatch(i -> list.get(i) == handle))
        .findFirst()
        .ifPresent(handle -> rows.add(Drawing.row("handle    " + fields(handle), "not in list")));
    return String.join("\n", rows);
  }

  private String row(int index) {
    int handle = list.get(index);
    String element = handle == Records.NONE ? "NONE" : fields(handle);
    return Drawing.row("list[" + index + "] = " + element, fault(index));
  }

  private String fields(int handle) {
    return handle + "  deadline " + deadlines.get(handle) + "  position " + positions.get(handle);
  }

  private String fault(int index) {
    int handle = list.get(index);
    if (index >= size) {
      return "beyond size";
    }
    if (handle == Records.NONE) {
      return "a gap";
    }
    return positions.get(handle) == index + 1 ? "" : "should be " + (index + 1);
  }
}
