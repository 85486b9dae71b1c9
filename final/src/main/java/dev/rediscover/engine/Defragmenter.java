package dev.rediscover.engine;

import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.PackedValues;
import dev.rediscover.command.Databases;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.CellEvacuation;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Walks over all keys and the elements of large collections in small steps, and moves their cells
/// out of sparse pages: see [CellEvacuation]. No caller may hold a slice of a stored value.
///
/// A pass starts when the free cells exceed what the caller tolerates. It leaves one partly used
/// page of each cell size, so a data set of constant size causes no further passes. It visits every
/// key, but moves only about as many bytes as it reclaims.
///
/// Thread: engine.
@NullMarked
final class Defragmenter {
  /// Fewer unused bytes are not worth a pass.
  private static final long STRANDED_BYTES_MIN = 4L * ByteArena.PAGE_BYTES;

  private final Databases databases;
  private final ByteArena arena;
  private boolean isRunning;
  private boolean hasMoved;

  /// The unused bytes before the last pass if that moved nothing, and otherwise 0. This happens
  /// when the sparse pages hold deleted values that a snapshot still needs.
  private long unreachableBytes;

  private long strandedAtStart;
  private int database;

  /// The key that was visited last, and the last visited element of its table.
  private int key;

  private int element;

  Defragmenter(Databases databases, ByteArena arena) {
    this.databases = databases;
    this.arena = arena;
  }

  /// Visits up to `steps` handles if a pass is running or due, and returns whether one was.
  boolean step(long steps, long toleratedBytes) {
    if (!isRunning) {
      long stranded = CellEvacuation.strandedBytes(arena);
      isRunning =
          stranded > Math.max(toleratedBytes, STRANDED_BYTES_MIN)
              && Math.abs(stranded - unreachableBytes) > STRANDED_BYTES_MIN;
      hasMoved = false;
      strandedAtStart = stranded;
      if (isRunning) {
        CellEvacuation.choosePages(arena);
      }
    }
    boolean wasRunning = isRunning;
    for (long step = 0; step < steps && isRunning; step++) {
      visitNext(databases.get(database));
    }
    return wasRunning;
  }

  private void visitNext(Keyspace keyspace) {
    // Commands have run since the last step, so the handle may name another key by now.
    Dict table = tableOfKey(keyspace);
    if (table != null && element < table.records().highest()) {
      element++;
      hasMoved |= table.isLive(element) && CellEvacuation.evacuate(arena, table, element);
      return;
    }
    element = 0;
    if (key < keyspace.highestRecord()) {
      key++;
      hasMoved |= keyspace.isRecord(key) && CellEvacuation.evacuate(arena, keyspace, key);
      return;
    }
    key = 0;
    database = (database + 1) % databases.count();
    if (database == 0) {
      isRunning = false;
      unreachableBytes = hasMoved ? 0 : strandedAtStart;
    }
  }

  private @Nullable Dict tableOfKey(Keyspace keyspace) {
    return PackedValues.objectUnlessPacked(keyspace, key) instanceof CollectionValue value
        ? value.table()
        : null;
  }
}
