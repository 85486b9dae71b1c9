package dev.rediscover.store;

import static dev.rediscover.store.AbstractDict.CELL;
import static dev.rediscover.store.AbstractDict.CHAIN;
import static dev.rediscover.store.AbstractDict.HASH;

import dev.rediscover.bytes.Slice;
import org.jspecify.annotations.NullMarked;

/// The entries of a [Dict], as linked list nodes that are identified by handles. Each entry is a
/// record in [Records] and a [Cell] in the arena.
@NullMarked
final class DictEntries {
  private final DictBase dict;
  private final Records records;

  DictEntries(DictBase dict) {
    this.dict = dict;
    this.records = dict.records;
  }

  /// Creates an entry with the key's hash and copies of the key and value. It is in no chain yet.
  ///
  /// @return its handle
  int create(Slice key, Slice value) {
    int cell = dict.newCell(key, value.length(), 0);
    Cell.setValue(dict.arena, cell, value);
    int handle = records.allocate();
    records.set(handle, HASH, dict.hashOf(key));
    records.set(handle, CELL, cell);
    return handle;
  }

  /// Frees an entry, which the caller must have unlinked from its chain.
  void free(int handle) {
    dict.freeCell(cellOf(handle));
    records.free(handle);
  }

  /// Returns the stored hash of the entry's key.
  int hash(int handle) {
    return records.get(handle, HASH);
  }

  /// Returns whether the entry's key has the same bytes as `key`.
  boolean hasKey(int handle, Slice key) {
    return Cell.hasKey(dict.arena, cellOf(handle), key);
  }

  /// Returns the handle of the next entry in the chain, or [Dict#NONE].
  int next(int handle) {
    return records.get(handle, CHAIN);
  }

  /// Makes `next`, which may be [Dict#NONE], the entry's successor.
  void setNext(int handle, int next) {
    records.set(handle, CHAIN, next);
  }

  private int cellOf(int handle) {
    int cell = records.get(handle, CELL);
    if (cell == ByteArena.NOWHERE) {
      throw new IllegalArgumentException(
          "handle " + handle + " is not an entry: it is NONE, or its entry has been freed");
    }
    return cell;
  }
}
