package dev.rediscover.collection;

import dev.rediscover.store.AbstractKeyspace;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Packable;
import dev.rediscover.store.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The server's access to values that are packed into their key's cell: see [Packable].
///
/// The server also builds on a learner's [Keyspace] from version 1, which does not extend
/// [AbstractKeyspace] and packs nothing. That is why these methods test the keyspace's class.
///
/// Thread: engine.
@NullMarked
public final class PackedValues {
  private PackedValues() {}

  /// Returns a record's object, or null if it holds a string or a packed value.
  public static @Nullable Value objectUnlessPacked(Keyspace keyspace, int handle) {
    AbstractKeyspace packing = packing(keyspace);
    return packing != null && packing.isPacked(handle) ? null : keyspace.object(handle);
  }

  /// Stores a modified value in its record, because it may be a copy of a packed one.
  public static void writeBack(Keyspace keyspace, int handle, Value value) {
    AbstractKeyspace packing = packing(keyspace);
    if (packing != null && value instanceof Packable packable) {
      packing.writeBack(handle, packable);
    }
  }

  private static @Nullable AbstractKeyspace packing(Object keyspace) {
    return keyspace instanceof AbstractKeyspace packing ? packing : null;
  }
}
