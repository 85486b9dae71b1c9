package dev.rediscover.collection;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// An indexed binary min-heap of deadlines. Each belongs to an ID, a small non-negative number, by
/// which it can be read in O(1) and changed or removed in O(log N).
///
/// ```
///   row i:  | deadline at heap position i | ID at position i | 1 + position of ID i, or 0 |
/// ```
///
/// The rows lie in pages, so that a heap of millions never copies itself. Only the first page grows
/// gradually, which keeps a heap of a few deadlines small.
///
/// Thread: engine.
@NullMarked
final class DeadlineHeap {
  /// The deadline of an ID that has none.
  static final long NONE = -1;

  static final int ROW_BYTES = 2 * Long.BYTES;

  private static final int PAGE_BITS = 10;
  private static final int PAGE_ROWS = 1 << PAGE_BITS;
  private static final int HEADER_BYTES = 16;
  private static final long LOW_HALF = 0xffff_ffffL;
  private static final long[] NO_PAGE = {};
  private static final long[][] NO_PAGES = {};

  private long[][] pages = NO_PAGES;
  private int allocatedRows;
  private int size;

  int size() {
    return size;
  }

  /// The earliest deadline, or `Long.MAX_VALUE` if the heap is empty.
  long earliest() {
    return size == 0 ? Long.MAX_VALUE : deadlineAt(0);
  }

  /// The ID with the earliest deadline. The heap must not be empty.
  int earliestId() {
    return idAt(0);
  }

  /// The deadline of an ID, or [#NONE].
  long get(int id) {
    int position = positionOf(id);
    return position < 0 ? NONE : deadlineAt(position);
  }

  /// Adds or changes the deadline of an ID.
  void put(int id, long deadline) {
    int position = positionOf(id);
    if (position < 0) {
      allocate(id);
      allocate(size);
      position = size++;
    }
    sift(position, id, deadline);
  }

  /// Removes the deadline of an ID, if it has one.
  void remove(int id) {
    int position = positionOf(id);
    if (position < 0) {
      return;
    }
    setPosition(id, -1);
    size--;
    if (position < size) {
      sift(position, idAt(size), deadlineAt(size));
    } else if (size == 0 && pages.length > 1) {
      pages = NO_PAGES;
      allocatedRows = 0;
    }
  }

  /// Transfers the deadline of an ID, if it has one, to an ID that has none.
  void renumber(int from, int to) {
    int position = positionOf(from);
    if (position >= 0) {
      allocate(to);
      setPosition(from, -1);
      place(position, to, deadlineAt(position));
    }
  }

  /// Releases the rows that IDs up to `highestId` do not need. No higher ID may have a deadline.
  void trim(int highestId) {
    int pageCount = (highestId >>> PAGE_BITS) + 1;
    if (pages.length > pageCount) {
      long[][] before = pages;
      pages = Arrays.copyOf(before, pageCount);
      for (int page = pageCount; page < before.length; page++) {
        allocatedRows -= before[page].length / 2;
      }
    }
    int rows = highestId + 1;
    if (pages.length == 1 && allocatedRows / 2 > rows) {
      pages[0] = Arrays.copyOf(pages[0], 2 * rows);
      allocatedRows = rows;
    }
  }

  /// Lowers every ID above `unusedId` by one, in O(N).
  void closeGap(int unusedId) {
    for (int position = 0; position < size; position++) {
      setPosition(idAt(position), -1);
    }
    for (int position = 0; position < size; position++) {
      int id = idAt(position);
      int lowered = id > unusedId ? id - 1 : id;
      allocate(lowered);
      place(position, lowered, deadlineAt(position));
    }
  }

  /// Counts the deadlines before a time, and visits no others but their children.
  int countBefore(long millis) {
    return countBefore(millis, 0);
  }

  private int countBefore(long millis, long position) {
    if (position >= size || deadlineAt((int) position) >= millis) {
      return 0;
    }
    return 1 + countBefore(millis, 2 * position + 1) + countBefore(millis, 2 * position + 2);
  }

  /// The heap memory of this object and its pages.
  long bytes() {
    long pageList = HEADER_BYTES + (long) pages.length * Integer.BYTES;
    return 24 + pageList + HEADER_BYTES + (long) allocatedRows * ROW_BYTES;
  }

  /// Stores an entry at the vacant position `from`, or as far above or below as the order requires.
  private void sift(int from, int id, long deadline) {
    int position = from;
    while (position > 0 && deadlineAt((position - 1) / 2) > deadline) {
      int parent = (position - 1) / 2;
      place(position, idAt(parent), deadlineAt(parent));
      position = parent;
    }
    while (position < size / 2) {
      int child = 2 * position + 1;
      if (child + 1 < size && deadlineAt(child + 1) < deadlineAt(child)) {
        child++;
      }
      if (deadlineAt(child) >= deadline) {
        break;
      }
      place(position, idAt(child), deadlineAt(child));
      position = child;
    }
    place(position, id, deadline);
  }

  private void place(int position, int id, long deadline) {
    long[] page = pages[position >>> PAGE_BITS];
    int at = offset(position);
    page[at] = deadline;
    page[at + 1] = ((long) id << Integer.SIZE) | (page[at + 1] & LOW_HALF);
    setPosition(id, position);
  }

  private long deadlineAt(int position) {
    return pages[position >>> PAGE_BITS][offset(position)];
  }

  private int idAt(int position) {
    return (int) (pages[position >>> PAGE_BITS][offset(position) + 1] >>> Integer.SIZE);
  }

  private int positionOf(int id) {
    long[] page = id >>> PAGE_BITS < pages.length ? pages[id >>> PAGE_BITS] : NO_PAGE;
    return offset(id) < page.length ? (int) page[offset(id) + 1] - 1 : -1;
  }

  private void setPosition(int id, int position) {
    long[] page = pages[id >>> PAGE_BITS];
    int at = offset(id) + 1;
    page[at] = (page[at] & ~LOW_HALF) | (position + 1L);
  }

  private static int offset(int row) {
    return 2 * (row & (PAGE_ROWS - 1));
  }

  private void allocate(int row) {
    int number = row >>> PAGE_BITS;
    if (number >= pages.length) {
      int before = pages.length;
      pages = Arrays.copyOf(pages, Math.max(number + 1, before + before / 2));
      Arrays.fill(pages, before, pages.length, NO_PAGE);
    }
    if (offset(row) >= pages[number].length) {
      int rows = pages[number].length / 2;
      int wanted = number > 0 ? PAGE_ROWS : Math.clamp(rows + rows / 2, row + 1, PAGE_ROWS);
      pages[number] = Arrays.copyOf(pages[number], 2 * wanted);
      allocatedRows += wanted - rows;
    }
  }
}
