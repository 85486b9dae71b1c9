package dev.rediscover.replication;

import dev.rediscover.store.Drawing;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Draws the backlog's ring in stream order, starting with the block of `first`. A bar shows the
/// part of each block that lies between `first` and `end`.
@NullMarked
record BacklogDrawing(
    List<byte[]> blocks, int blockBytes, long first, long end, long capacity, long neededFrom) {
  private static final int MARKS = 8;

  String draw() {
    String pin = neededFrom == Long.MAX_VALUE ? "" : ", neededFrom = " + neededFrom;
    var rows = new ArrayList<String>();
    rows.add("first = " + first + ", end = " + end + ", capacity = " + capacity + pin);
    int count = blocks.size();
    int focus =
        IntStream.range(0, count).filter(i -> !fault(start(i)).isEmpty()).findFirst().orElse(0);
    rows.addAll(Drawing.around(focus, count, i -> Drawing.row(block(start(i)), fault(start(i)))));
    return String.join("\n", rows);
  }

  /// The offset at which the block of a row starts.
  private long start(int row) {
    return (Math.floorDiv(first, blockBytes) + row) * blockBytes;
  }

  private int slot(long start) {
    return Math.floorMod(start / blockBytes, blocks.size());
  }

  private boolean isKept(long from, int bytes) {
    return Math.max(from, first) < Math.min(from + bytes, end);
  }

  private String block(long start) {
    String name = "blocks[" + slot(start) + "]  ";
    String from = isKept(start, blockBytes) ? " starts at " + start : "";
    if (blocks.get(slot(start)) == null) {
      return name + "null" + (from.isEmpty() ? "" : "," + from);
    }
    var bar = new StringBuilder();
    for (int at = 0; at < blockBytes; at += blockBytes / MARKS) {
      bar.append(isKept(start + at, blockBytes / MARKS) ? '#' : '.');
    }
    return name + "[" + bar + "]" + from;
  }

  private String fault(long start) {
    if (blocks.get(slot(start)) == null) {
      return isKept(start, blockBytes) ? "missing" : "";
    }
    if (start > end) {
      return "not between first and end";
    }
    long after = start + blockBytes;
    return end - after < capacity || after > neededFrom ? "" : "not needed";
  }
}
