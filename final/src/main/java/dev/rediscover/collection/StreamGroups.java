package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The consumer groups of a stream and their total size. Each group reports its own growth, because
/// the keyspace asks for the stream's size after every write.
///
/// Thread: engine.
/// Invariant: `bytes` is the sum over all groups.
@NullMarked
final class StreamGroups {
  /// A tree node and the name's slice and array.
  private static final int ENTRY_BYTES = 40 + 24 + 16;

  private final TreeMap<Slice, StreamGroup> byName = new TreeMap<>();
  private long bytes;

  /// Returns a read-only view, sorted by name.
  Map<Slice, StreamGroup> byName() {
    return Collections.unmodifiableMap(byName);
  }

  long bytes() {
    return bytes;
  }

  /// Adds a group without consumers, and returns it, or null if the name is taken.
  @Nullable StreamGroup add(Slice name, StreamId last, long read) {
    if (byName.containsKey(name)) {
      return null;
    }
    StreamGroup group = new StreamGroup(last, read, growth -> bytes += growth);
    byName.put(name.copy(), group);
    bytes += bytesOf(name, group);
    return group;
  }

  /// Removes a group, which must not change afterwards, and returns whether it existed.
  boolean remove(Slice name) {
    StreamGroup group = byName.remove(name);
    if (group != null) {
      bytes -= bytesOf(name, group);
    }
    return group != null;
  }

  private static long bytesOf(Slice name, StreamGroup group) {
    return ENTRY_BYTES + name.length() + group.bytes();
  }

  /// Checks the invariant, for tests.
  void checkInvariants() {
    long sum = byName.entrySet().stream().mapToLong(e -> bytesOf(e.getKey(), e.getValue())).sum();
    if (sum != bytes) {
      throw new AssertionError("stream: the groups take " + sum + " bytes, not " + bytes);
    }
  }
}
