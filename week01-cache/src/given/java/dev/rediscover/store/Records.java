package dev.rediscover.store;

import java.util.Arrays;
import java.util.function.IntFunction;

/// Records of a few ints each, in pages, named by handles.
///
/// ```
///   handle 1 .. n        page = handle >>> 12       the record's ints, side by side
///   +--------------------------------+--------------------------------+----
///   | f0 f1 f2 .. | f0 f1 f2 .. |    | f0 f1 f2 .. |                  |
///   +--------------------------------+--------------------------------+----
/// ```
///
/// An object for each record would cost 12 to 16 bytes of header, 4 for each reference to it, and a
/// visit by the garbage collector; a record here costs its ints and nothing else. Growing adds a
/// page, so no record ever moves (only the first page doubles while the table is tiny). When the last
/// record goes, the pages go back to the [ArrayPool]. The final server also shrinks a table that
/// still has records: it copies the highest ones to free handles, and calls [#dropHighest()].
///
/// Thread: engine.
/// Invariant: handle 0 names no record; every other one up to [#highest()] is live or on the list
/// of free ones.
public final class Records {
  /// The handle that names no record.
  public static final int NONE = 0;

  private static final int PAGE_BITS = 12;
  private static final int PAGE_RECORDS = 1 << PAGE_BITS;
  private static final int PAGE_MASK = PAGE_RECORDS - 1;
  private static final int FIRST_PAGE_RECORDS = 8;

  /// The fields that link a free record into the free list. The first record's `PREVIOUS` is stale.
  private static final int NEXT = 0;

  private static final int PREVIOUS = 1;

  private int width;
  private final ArrayPool pool;
  private int[][] pages;
  private int highest;
  private int firstFree = NONE;

  /// The record that has been free for longest, if any is free.
  private int lastFree;

  private int live;

  /// @param width ints a record has, at least 1
  public Records(int width) {
    this(width, ArrayPool.ofFew());
  }

  /// @param width ints a record has, at least 1
  /// @param pool where pages come from and go back to
  Records(int width, ArrayPool pool) {
    this.width = width;
    this.pool = pool;
    pages = new int[][] {new int[FIRST_PAGE_RECORDS * width]};
  }

  /// How many records are in use.
  public int live() {
    return live;
  }

  /// The highest handle ever handed out.
  public int highest() {
    return highest;
  }

  /// Bytes that one record takes.
  public int recordBytes() {
    return width * Integer.BYTES;
  }

  public int get(int handle, int field) {
    return pages[handle >>> PAGE_BITS][(handle & PAGE_MASK) * width + field];
  }

  public void set(int handle, int field, int value) {
    pages[handle >>> PAGE_BITS][(handle & PAGE_MASK) * width + field] = value;
  }

  /// Takes a record into use.
  ///
  /// @return its handle; its ints are all 0
  public int allocate() {
    if (firstFree != NONE) {
      int handle = firstFree;
      firstFree = get(handle, NEXT);
      clearLinks(handle);
      live++;
      return handle;
    }
    makeRoomFor(highest + 1);
    live++;
    return ++highest;
  }

  /// Gives a record back: its ints are 0, but for the first two. Its handle may name another
  /// record soon.
  public void free(int handle) {
    int at = (handle & PAGE_MASK) * width;
    Arrays.fill(pages[handle >>> PAGE_BITS], at, at + width, 0);
    set(handle, NEXT, firstFree);
    if (firstFree == NONE) {
      lastFree = handle;
    } else if (width > PREVIOUS) {
      set(firstFree, PREVIOUS, handle);
    }
    firstFree = handle;
    live--;
    if (live == 0 && highest > PAGE_RECORDS) {
      clear();
    }
  }

  /// Copies a record to the handle that has been free for longest, and returns that handle. There
  /// must be a free one, and records must have at least two ints.
  int duplicate(int handle) {
    int copy = lastFree;
    unlinkFree(copy);
    live++;
    for (int field = 0; field < width; field++) {
      set(copy, field, get(handle, field));
    }
    return copy;
  }

  /// Gives up the highest handle, whose record must be free and have at least two ints, and the
  /// memory that is no longer needed. A failed allocation leaves only that memory behind.
  void dropHighest() {
    int page = highest >>> PAGE_BITS;
    unlinkFree(highest);
    highest--;
    int have = Math.min(pages[0].length / width, PAGE_RECORDS);
    if (highest >>> PAGE_BITS < page) {
      int[] unused = pages[page];
      pages[page] = null;
      pool.give(unused);
      if (page < pages.length / 4) {
        pages = Arrays.copyOf(pages, pages.length / 2);
      }
    } else if (highest < have / 2 && have > FIRST_PAGE_RECORDS) {
      pages[0] = Arrays.copyOf(pages[0], have / 2 * width);
    }
  }

  private void unlinkFree(int handle) {
    int next = get(handle, NEXT);
    int previous = handle == firstFree ? NONE : get(handle, PREVIOUS);
    if (previous == NONE) {
      firstFree = next;
    } else {
      set(previous, NEXT, next);
    }
    if (next == NONE) {
      lastFree = previous;
    } else {
      set(next, PREVIOUS, previous);
    }
    clearLinks(handle);
  }

  private void clearLinks(int handle) {
    set(handle, NEXT, 0);
    if (width > PREVIOUS) {
      set(handle, PREVIOUS, 0);
    }
  }

  /// Forgets all records, and gives their pages back.
  public void clear() {
    for (int[] page : pages) {
      if (page != null && page.length == PAGE_RECORDS * width) {
        pool.give(page);
      }
    }
    pages = new int[][] {new int[FIRST_PAGE_RECORDS * width]};
    highest = 0;
    firstFree = NONE;
    live = 0;
  }

  /// Inserts `count` fields that are 0 before `field` in every record. If an allocation fails, no
  /// record changes.
  void insertFields(int field, int count) {
    insertFields(field, count, int[]::new);
  }

  /// As [#insertFields(int, int)], with an allocator that a test can make fail.
  ///
  /// All pages are lengthened first, one at a time and with their layout unchanged, so the heap
  /// never holds the table twice. The records are then spread out in place, which cannot fail.
  void insertFields(int field, int count, IntFunction<int[]> allocator) {
    int wider = width + count;
    int perPage = Math.min(pages[0].length / width, PAGE_RECORDS);
    try {
      resizePages(perPage * wider, allocator);
    } catch (OutOfMemoryError e) {
      // This returns the memory taken so far. If it fails too, some pages keep an unused tail.
      resizePages(perPage * width, allocator);
      throw e;
    }
    for (int page = 0; page < pages.length && pages[page] != null; page++) {
      int[] ints = pages[page];
      for (int record = perPage - 1; record >= 0; record--) {
        int from = record * width;
        int to = record * wider;
        System.arraycopy(ints, from + field, ints, to + field + count, width - field);
        System.arraycopy(ints, from, ints, to, field);
        Arrays.fill(ints, to + field, to + field + count, 0);
      }
    }
    width = wider;
  }

  private void resizePages(int length, IntFunction<int[]> allocator) {
    for (int page = 0; page < pages.length && pages[page] != null; page++) {
      if (pages[page].length != length) {
        int[] copy = allocator.apply(length);
        System.arraycopy(pages[page], 0, copy, 0, Math.min(length, pages[page].length));
        pages[page] = copy;
      }
    }
  }

  private void makeRoomFor(int handle) {
    int page = handle >>> PAGE_BITS;
    if (page == 0) {
      int have = pages[0].length / width;
      if (handle >= have) {
        int[] larger = pool.takeInts(Math.min(2 * have, PAGE_RECORDS) * width);
        System.arraycopy(pages[0], 0, larger, 0, pages[0].length);
        pages[0] = larger;
      }
      return;
    }
    if (page == pages.length) {
      pages = Arrays.copyOf(pages, pages.length + Math.max(4, pages.length / 2));
    }
    if (pages[page] == null) {
      pages[page] = pool.takeInts(PAGE_RECORDS * width);
    }
  }

  @Override
  public String toString() {
    return "Records[live=" + live + ", highest=" + highest + "]";
  }
}
