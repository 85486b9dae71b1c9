package dev.rediscover.drills.database;

import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An in-memory database of records with named fields. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class Database {
  /// Creates an empty database.
  ///
  /// @param clock the time in milliseconds; monotonic
  public Database(LongSupplier clock) {
    throw new UnsupportedOperationException("exercise memory-database: create an empty database");
  }

  /// Creates or overwrites a field.
  public void set(String key, String field, String value) {
    throw new UnsupportedOperationException(
        "exercise memory-database: create or overwrite the field");
  }

  /// Returns the value of a field, or null if it does not exist.
  public @Nullable String get(String key, String field) {
    throw new UnsupportedOperationException("exercise memory-database: return the value or null");
  }

  /// Removes a field, and returns whether it existed.
  public boolean delete(String key, String field) {
    throw new UnsupportedOperationException("exercise memory-database: remove the field");
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public List<String> scan(String key, String prefix) {
    throw new UnsupportedOperationException("exercise memory-database: see level 2");
  }

  /// Level 2.
  public List<String> find(String field, String value) {
    throw new UnsupportedOperationException("exercise memory-database: see level 2");
  }

  /// Level 3.
  public boolean expire(String key, String field, long millis) {
    throw new UnsupportedOperationException("exercise memory-database: see level 3");
  }

  /// Level 3.
  public long ttl(String key, String field) {
    throw new UnsupportedOperationException("exercise memory-database: see level 3");
  }

  /// Level 4.
  public int backup() {
    throw new UnsupportedOperationException("exercise memory-database: see level 4");
  }

  /// Level 4.
  public boolean restore(int id) {
    throw new UnsupportedOperationException("exercise memory-database: see level 4");
  }
}
