package dev.rediscover.store;

import static dev.rediscover.store.AbstractDict.CELL;

import org.jspecify.annotations.NullMarked;

/// Moves the cells of records out of sparse pages of the [ByteArena], so that those pages can hold
/// cells of another size. Handles and values do not change, so a snapshot may be running.
///
/// Thread: engine.
@NullMarked
public final class CellEvacuation {
  private CellEvacuation() {}

  /// Returns the bytes of the free cells, apart from the page that each cell size is filling.
  public static long strandedBytes(ByteArena arena) {
    return arena.strandedBytes();
  }

  /// Begins a pass: chooses just enough pages that their cells fill the gaps in the others.
  public static void choosePages(ByteArena arena) {
    arena.choosePagesToDrain();
  }

  /// Moves a live record's cell if its page was chosen, which invalidates slices of it.
  ///
  /// @return whether the cell has moved
  public static boolean evacuate(ByteArena arena, Dict table, int handle) {
    int cell = table.records().get(handle, CELL);
    int moved = arena.evacuate(cell);
    if (moved != cell) {
      table.records().set(handle, CELL, moved);
    }
    return moved != cell;
  }

  /// As [#evacuate(ByteArena, Dict, int)], for a key.
  public static boolean evacuate(ByteArena arena, Keyspace keyspace, int handle) {
    return evacuate(arena, keyspace.dict, handle);
  }
}
