package dev.rediscover.types.stream;

import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbWriter;
import org.jspecify.annotations.NullMarked;

/// Splits a stream into its consumer groups and its entries. Commands can rebuild the entries, but
/// not the groups, because XCLAIM ignores a pending entry whose message was deleted.
///
/// Thread: engine.
@NullMarked
public final class StreamParts {
  /// An entry's ID in the group and in its consumer, its delivery time and its count.
  private static final int PENDING_ENTRY_BYTES = 49;

  private StreamParts() {}

  /// Estimates the output of [#writeGroups].
  public static long groupBytes(StreamValue stream) {
    return PENDING_ENTRY_BYTES
        * stream.groups().values().stream().mapToLong(group -> group.pending().size()).sum();
  }

  /// Writes a stream that has these groups and has never had an entry.
  public static void writeGroups(StreamValue stream, RdbWriter out) {
    out.length(0);
    StreamFormat.writeRest(new StreamValue(), stream, out);
  }

  /// Freezes the stream without its groups.
  public static KeptValue keepEntries(StreamValue stream) {
    return new KeptStream(stream, new StreamValue());
  }
}
