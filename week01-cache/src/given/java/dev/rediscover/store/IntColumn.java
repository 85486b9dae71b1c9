package dev.rediscover.store;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One `int` beside every record, by handle: 0 until it is set.
///
/// Pages come into being with the first value in them, so a column that few records use costs little.
/// A page is released with its last value.
///
/// You may skip this file until week 2, whose timing wheel is made of them.
///
/// Thread: engine.
public final class IntColumn {
  private static final int PAGE_BITS = 12;
  private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

  private int[][] pages = {};
  private final ColumnPages<int[]> used = new ColumnPages<>(() -> new int[1 << PAGE_BITS]);

  public int get(int handle) {
    int page = handle >>> PAGE_BITS;
    return page < pages.length && pages[page] != null ? pages[page][handle & PAGE_MASK] : 0;
  }

  public void set(int handle, int value) {
    int page = handle >>> PAGE_BITS;
    if (page >= pages.length || pages[page] == null) {
      if (value == 0) {
        return;
      }
      pages = used.add(pages, page);
    }
    int at = handle & PAGE_MASK;
    int change = (value == 0 ? 0 : 1) - (pages[page][at] == 0 ? 0 : 1);
    pages[page][at] = value;
    if (change != 0) {
      used.count(pages, page, change);
    }
  }

  /// Bytes that the column's pages take.
  public long bytes() {
    return (long) used.inUse() * Integer.BYTES << PAGE_BITS;
  }

  /// The first 20 values that are not 0, by handle.
  @Override
  public String toString() {
    return IntStream.range(0, pages.length << PAGE_BITS)
        .filter(handle -> get(handle) != 0)
        .limit(20)
        .mapToObj(handle -> handle + "=" + get(handle))
        .collect(Collectors.joining(", ", "IntColumn{", "}"));
  }
}
