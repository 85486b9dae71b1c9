package dev.rediscover.store;

import static dev.rediscover.store.BucketPages.PAGE_BUCKETS;
import static dev.rediscover.store.BucketPages.PAGE_MASK;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A [Dict] whose resizing causes no pause that grows with the number of keys.
///
/// [Dict] allocates a doubled bucket array at once, and the JVM has to clear all of it. So here
/// [Dict] manages the buckets only until they fill one page. That array then becomes the first of
/// the [BucketPages], and [Dict] takes it back when the table has shrunk.
///
/// Thread: engine.
@NullMarked
final class PagedDict extends Dict {
  private static final int BUCKETS_MIN = 4;

  /// Null while the superclass manages the buckets.
  private @Nullable BucketPages pages;

  PagedDict(ByteArena arena, SipHash hash, int spareInts) {
    super(arena, hash, spareInts, BUCKETS_MIN, PAGE_BUCKETS);
  }

  @Override
  public Dict sibling(int spareInts) {
    return new PagedDict(arena, hash, spareInts);
  }

  @Override
  public int find(Slice key) {
    if (pages == null) {
      return super.find(key);
    }
    int hashOfKey = hashOf(key);
    int handle = pages.pageOf(hashOfKey)[hashOfKey & PAGE_MASK];
    while (handle != NONE
        && !(records.get(handle, HASH) == hashOfKey
            && Cell.hasKey(arena, records.get(handle, CELL), key))) {
      handle = records.get(handle, CHAIN);
    }
    return handle;
  }

  @Override
  public int insert(Slice key, Slice value) {
    BucketPages large = pagesForChange();
    if (large == null) {
      return super.insert(key, value);
    }
    int cell = newCell(key, value.length(), 0);
    Cell.setValue(arena, cell, value);
    int handle = records.allocate();
    records.set(handle, HASH, hashOf(key));
    records.set(handle, CELL, cell);
    large.link(handle);
    return handle;
  }

  @Override
  public void remove(int handle) {
    BucketPages large = pagesForChange();
    if (large == null) {
      super.remove(handle);
      return;
    }
    guard.changing(handle);
    large.unlink(handle);
    freeCell(records.get(handle, CELL));
    records.free(handle);
  }

  /// If the table is large, takes the resize step that precedes a change and returns the pages.
  private @Nullable BucketPages pagesForChange() {
    if (isPagingDue() || (pages != null && !isExpecting())) {
      rehash(1);
    }
    return pages;
  }

  private boolean isPagingDue() {
    return pages == null
        && size() >= PAGE_BUCKETS
        && super.bucketCount() == PAGE_BUCKETS
        && !super.isRehashing();
  }

  @Override
  public boolean rehash(int steps) {
    if (isPagingDue()) {
      pages = new BucketPages(records, super.bucketArrayHolding(0), PAGE_BUCKETS);
    }
    if (pages == null) {
      return super.rehash(steps) || isPagingDue();
    }
    for (int step = 0; step < steps && !pages.isSettled(); step++) {
      pages.step();
    }
    if (!pages.fitsOnePage()) {
      return !pages.isSettled();
    }
    pages = null;
    return super.rehash(0);
  }

  @Override
  public long scan(long cursor, IntConsumer visitor) {
    return pages == null ? super.scan(cursor, visitor) : pages.scan(cursor, visitor);
  }

  @Override
  int[] bucketArrayHolding(int hashOfKey) {
    return pages == null ? super.bucketArrayHolding(hashOfKey) : pages.pageOf(hashOfKey);
  }

  @Override
  void resetBucketArrays(int count) {
    super.resetBucketArrays(Math.min(count, PAGE_BUCKETS));
    pages =
        count > PAGE_BUCKETS ? new BucketPages(records, super.bucketArrayHolding(0), count) : null;
  }

  @Override
  public long overheadBytes() {
    long pageBytes = pages == null ? 0 : pages.addedBytes();
    return super.overheadBytes() + pageBytes + RecordCompaction.keptBytes(records);
  }

  @Override
  public int bucketCount() {
    return pages == null ? super.bucketCount() : pages.target();
  }

  @Override
  public boolean isRehashing() {
    return pages == null ? super.isRehashing() : pages.bucketsLeft() > 0;
  }

  @Override
  public int bucketsLeft() {
    return pages == null ? super.bucketsLeft() : pages.bucketsLeft();
  }

  @Override
  public void checkInvariants() {
    if (pages == null) {
      super.checkInvariants();
      return;
    }
    Slice key = new Slice();
    int[] linked = {0};
    long[] bytes = {-receivedBytes};
    long cursor = 0;
    do {
      cursor =
          scan(
              cursor,
              handle -> {
                if (!isLive(handle) || find(key(handle, key)) != handle || ++linked[0] > size()) {
                  throw new AssertionError("record " + handle + " is in the wrong chain");
                }
                bytes[0] += arena.costBytes(records.get(handle, CELL));
              });
    } while (cursor != 0);
    if (linked[0] != size() || bytes[0] != usedBytes() - overheadBytes()) {
      throw new AssertionError("the chains hold " + linked[0] + " records, size() is " + size());
    }
  }

  /// The inherited drawing would show keys, and it knows only the first page.
  @Override
  public String toString() {
    return "PagedDict[size=" + size() + "]";
  }
}
