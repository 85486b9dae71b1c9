package dev.rediscover.store;

import static dev.rediscover.store.AbstractDict.CHAIN;
import static dev.rediscover.store.AbstractDict.HASH;
import static dev.rediscover.store.Records.NONE;

import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/// The buckets of a large hash table, in pages, resized in place by linear hashing (Litwin 1980).
///
/// ```
///   0              count - base            base               count
///   | split        | not split yet         | their upper halves |
/// ```
///
/// `base` is the largest power of two that does not exceed `count`. The table grows by splitting
/// bucket `count - base` into itself and bucket `count`, and shrinks by merging them again. A step
/// therefore allocates at most one page, and a resize leaves no old array behind.
///
/// Thread: engine.
/// Invariant: a record is in the chain of [#bucketOf(int)], and buckets from `count` on are empty.
@NullMarked
final class BucketPages {
  private static final int PAGE_BITS = 14;

  /// The buckets in a page. A hash's index in its page is `hash & PAGE_MASK` at any table size.
  static final int PAGE_BUCKETS = 1 << PAGE_BITS;

  static final int PAGE_MASK = PAGE_BUCKETS - 1;

  private static final int BUCKETS_MAX = 1 << 30;
  private static final int SHRINK_AT_ONE_IN = 8;
  private static final int EMPTY_BUCKETS_PASSED = 10;
  private static final int[] NO_PAGE = {};

  private final Records records;
  private int[][] pages;
  private int count;

  /// The power of two that `count` is moving to, or has reached.
  private int target;

  /// Takes over a full page of buckets, and adds empty pages up to `count` buckets.
  ///
  /// @param count a power of two, which may exceed one page only if there are no records
  BucketPages(Records records, int[] firstPage, int count) {
    this.records = records;
    this.count = count;
    target = count;
    pages = new int[count >>> PAGE_BITS][];
    Arrays.setAll(pages, page -> page == 0 ? firstPage : new int[PAGE_BUCKETS]);
  }

  /// Returns the page that holds the bucket of a hash.
  int[] pageOf(int hash) {
    return pages[bucketOf(hash) >>> PAGE_BITS];
  }

  private int bucketOf(int hash) {
    int base = Integer.highestOneBit(count);
    int split = hash & (2 * base - 1);
    // A mask selects the half, because a branch would be unpredictable during a resize.
    return split - (base & ((count - 1 - split) >> 31));
  }

  int target() {
    return target;
  }

  /// Returns how many buckets remain to be split or merged.
  int bucketsLeft() {
    return Math.abs(target - count);
  }

  /// Returns the bytes of all pages but the first.
  long addedBytes() {
    return (long) ((count - 1) >>> PAGE_BITS) * PAGE_BUCKETS * Integer.BYTES;
  }

  /// Returns whether all records are in the first page, and no growth is due.
  boolean fitsOnePage() {
    return count == PAGE_BUCKETS && isSettled();
  }

  /// Returns whether no resize is in progress or due.
  boolean isSettled() {
    return count == target && bucketsWanted() == count;
  }

  /// Starts a resize that is due, then skips at most ten empty buckets and moves one chain.
  void step() {
    if (count == target) {
      target = bucketsWanted();
    }
    boolean hasMoved = false;
    for (int i = 0; i <= EMPTY_BUCKETS_PASSED && !hasMoved && count != target; i++) {
      hasMoved = count < target ? split() : merge();
    }
  }

  private int bucketsWanted() {
    int keys = records.live();
    if (keys >= count) {
      return count < BUCKETS_MAX ? 2 * count : count;
    }
    if ((long) keys * SHRINK_AT_ONE_IN <= count) {
      return Math.max(PAGE_BUCKETS, 2 * Integer.highestOneBit(keys));
    }
    return count;
  }

  private boolean split() {
    if ((count & PAGE_MASK) == 0) {
      int page = count >>> PAGE_BITS;
      if (page == pages.length) {
        pages = Arrays.copyOf(pages, 2 * page);
      }
      pages[page] = new int[PAGE_BUCKETS];
    }
    int chain = detach(count - Integer.highestOneBit(count));
    count++;
    return relink(chain);
  }

  private boolean merge() {
    count--;
    int chain = detach(count);
    if ((count & PAGE_MASK) == 0) {
      pages[count >>> PAGE_BITS] = NO_PAGE;
    }
    return relink(chain);
  }

  private int first(int bucket) {
    return pages[bucket >>> PAGE_BITS][bucket & PAGE_MASK];
  }

  private int detach(int bucket) {
    int chain = first(bucket);
    pages[bucket >>> PAGE_BITS][bucket & PAGE_MASK] = NONE;
    return chain;
  }

  /// Links each record of a detached chain into its bucket, and returns whether there was one.
  private boolean relink(int chain) {
    for (int handle = chain; handle != NONE; ) {
      int next = records.get(handle, CHAIN);
      link(handle);
      handle = next;
    }
    return chain != NONE;
  }

  /// Puts a record at the front of the chain for its hash.
  void link(int handle) {
    int hash = records.get(handle, HASH);
    int[] page = pageOf(hash);
    records.set(handle, CHAIN, page[hash & PAGE_MASK]);
    page[hash & PAGE_MASK] = handle;
  }

  /// Takes a record out of its chain.
  void unlink(int handle) {
    int hash = records.get(handle, HASH);
    int[] page = pageOf(hash);
    int next = records.get(handle, CHAIN);
    int before = page[hash & PAGE_MASK];
    if (before == handle) {
      page[hash & PAGE_MASK] = next;
      return;
    }
    while (records.get(before, CHAIN) != handle) {
      before = records.get(before, CHAIN);
    }
    records.set(before, CHAIN, next);
  }

  /// Implements [Dict#scan(long, IntConsumer)] with the same cursors, by visiting one of the `base`
  /// buckets together with its upper half.
  long scan(long cursor, IntConsumer visitor) {
    int base = Integer.highestOneBit(count);
    for (int bucket = (int) cursor & (base - 1); bucket < count; bucket += base) {
      for (int at = first(bucket); at != NONE; at = records.get(at, CHAIN)) {
        visitor.accept(at);
      }
    }
    return Long.reverse(Long.reverse(cursor | -base) + 1);
  }
}
