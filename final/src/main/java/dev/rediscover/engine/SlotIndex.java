package dev.rediscover.engine;

import dev.rediscover.bytes.ReusedSlices;
import dev.rediscover.bytes.Slice;
import dev.rediscover.eviction.Evictions;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.store.KeyIndex;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.SpareInts;
import java.util.Arrays;
import java.util.function.IntConsumer;

/// The keys of each slot of a cluster, so that nobody has to look at all keys to find them.
///
/// ```
///   first[slot] ──▶ record ⇄ record ⇄ record      the links are two ints in each record
/// ```
///
/// So it costs 8 bytes a key, and 128 KiB.
///
/// Thread: engine.
/// Invariant: a record is in the list of its key's slot, once, and in no other.
public final class SlotIndex implements KeyIndex {
  /// Spare ints that each record must have for it, behind those of eviction.
  static final int SPARE_INTS = 2;

  private static final int NEXT = Evictions.SPARE_INTS;
  private static final int BEFORE = NEXT + 1;

  private final Keyspace keyspace;
  private final SpareInts links;
  private final int[] first = new int[Slots.COUNT];
  private final int[] sizes = new int[Slots.COUNT];
  private final Slice key = new Slice();

  /// Slots whose keys nobody sees who looks through all.
  private SlotSet hidden = new SlotSet();

  /// How often all keys have gone at once.
  private int clearings;

  /// @param keyspace whose records have the ints that it needs
  SlotIndex(Keyspace keyspace) {
    this.keyspace = keyspace;
    this.links = keyspace.spareInts();
  }

  /// That of a keyspace.
  ///
  /// @throws ClassCastException outside a cluster
  public static SlotIndex of(Keyspace keyspace) {
    return (SlotIndex) keyspace.index();
  }

  /// How many keys a slot has, dead ones that nobody has met yet included.
  public int size(int slot) {
    return sizes[slot];
  }

  /// A key of a slot, or [Keyspace#NONE].
  int first(int slot) {
    return first[slot];
  }

  /// Returns the next key of the same slot, or [Keyspace#NONE].
  int next(int handle) {
    return links.get(handle, NEXT);
  }

  /// Shows some keys of a slot, the newest first. The visitor must not change the keyspace.
  ///
  /// @param most how many at most
  public void forEach(int slot, long most, IntConsumer visitor) {
    int handle = first[slot];
    for (long left = most; left > 0 && handle != Keyspace.NONE; left--) {
      visitor.accept(handle);
      handle = links.get(handle, NEXT);
    }
  }

  private int slotOf(int handle) {
    int slot = SlotHash.of(keyspace.key(handle, key));
    ReusedSlices.clear(key);
    return slot;
  }

  @Override
  public void added(int handle) {
    int slot = slotOf(handle);
    int second = first[slot];
    links.set(handle, NEXT, second);
    if (second != Keyspace.NONE) {
      links.set(second, BEFORE, handle);
    }
    first[slot] = handle;
    sizes[slot]++;
  }

  @Override
  public void removed(int handle) {
    int slot = slotOf(handle);
    int next = links.get(handle, NEXT);
    int before = links.get(handle, BEFORE);
    if (next != Keyspace.NONE) {
      links.set(next, BEFORE, before);
    }
    if (before == Keyspace.NONE) {
      first[slot] = next;
    } else {
      links.set(before, NEXT, next);
    }
    sizes[slot]--;
  }

  /// Lets a copy of a record, which has the same links, take the original's place in its list.
  void moved(int to) {
    int next = links.get(to, NEXT);
    int before = links.get(to, BEFORE);
    if (next != Keyspace.NONE) {
      links.set(next, BEFORE, to);
    }
    if (before == Keyspace.NONE) {
      first[slotOf(to)] = to;
    } else {
      links.set(before, NEXT, to);
    }
  }

  @Override
  public void cleared() {
    Arrays.fill(first, Keyspace.NONE);
    Arrays.fill(sizes, 0);
    clearings++;
  }

  /// Says whose keys are hidden from now on from who looks through all.
  public void hide(SlotSet slots) {
    hidden = slots.copy();
  }

  SlotSet hidden() {
    return hidden;
  }

  @Override
  public boolean hides(int handle) {
    return !hidden.isEmpty() && hidden.has(slotOf(handle));
  }

  @Override
  public int hiddenKeys() {
    int[] sum = new int[1];
    hidden.forEach(slot -> sum[0] += sizes[slot]);
    return sum[0];
  }

  /// How often all keys have gone at once.
  public int clearings() {
    return clearings;
  }

  @Override
  public long bytes() {
    return 2L * Slots.COUNT * Integer.BYTES;
  }
}
