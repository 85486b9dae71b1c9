package dev.rediscover.collection;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Packable;
import dev.rediscover.store.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The server's access to values that are packed into their key's cell: see [Packable].
///
/// Thread: engine.
@NullMarked
public final class PackedValues {
  private PackedValues() {}

  /// Returns a record's object, or null if it holds a string or a packed value.
  public static @Nullable Value objectUnlessPacked(Keyspace keyspace, int handle) {
    return keyspace.isPacked(handle) ? null : keyspace.object(handle);
  }

  /// Stores a modified value in its record, because it may be a copy of a packed one.
  public static void writeBack(Keyspace keyspace, int handle, Value value) {
    if (value instanceof Packable packable) {
      keyspace.writeBack(handle, packable);
    }
  }
}
