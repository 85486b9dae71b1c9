package dev.rediscover.drills.versions;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A key-value store that can be read at past times. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class VersionedStore {
  /// Creates an empty store.
  public VersionedStore() {}

  /// Adds a version.
  ///
  /// @param time positive, and larger than that of every earlier write
  public void put(String key, String value, long time) {
    throw new UnsupportedOperationException("exercise versioned-store: add a version");
  }

  /// Returns the value that a key had at a time, or null if it had none.
  public @Nullable String get(String key, long time) {
    throw new UnsupportedOperationException(
        "exercise versioned-store: return the value at that time, or null");
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public boolean delete(String key, long time) {
    throw new UnsupportedOperationException("exercise versioned-store: see level 2");
  }

  /// Level 2.
  public List<String> keys(long time) {
    throw new UnsupportedOperationException("exercise versioned-store: see level 2");
  }

  /// Level 3.
  public int snapshot() {
    throw new UnsupportedOperationException("exercise versioned-store: see level 3");
  }

  /// Level 3.
  public @Nullable String read(int snapshot, String key) {
    throw new UnsupportedOperationException("exercise versioned-store: see level 3");
  }

  /// Level 3.
  public void release(int snapshot) {
    throw new UnsupportedOperationException("exercise versioned-store: see level 3");
  }

  /// Level 4.
  public int compact(long horizon) {
    throw new UnsupportedOperationException("exercise versioned-store: see level 4");
  }
}
