package dev.rediscover.collection;

import java.util.OptionalLong;

/// How far a group has come in its stream: how many entries there were up to one, and how many are still to
/// come. Redis counts the entries that were ever added and not those that are there, so neither is known where an
/// entry in between was deleted by its id.
///
/// Thread: engine.
public final class StreamProgress {
  private StreamProgress() {}

  /// How many entries there were up to one, that included.
  ///
  /// @return [StreamGroup#UNKNOWN] if that can't be said: it's neither at an end nor beyond one, or there are gaps
  public static long upTo(StreamValue stream, StreamId id) {
    if (stream.added() == 0) {
      return 0;
    }
    int toLast = id.compareTo(stream.last());
    if (stream.length() == 0 && toLast <= 0) {
      return stream.added();
    }
    if (!id.equals(StreamId.MIN) && id.isBefore(stream.lastDeleted())) {
      return StreamGroup.UNKNOWN;
    }
    if (toLast == 0) {
      return stream.added();
    }
    boolean hasGaps =
        !stream.lastDeleted().equals(StreamId.MIN)
            && !stream.lastDeleted().isBefore(stream.first());
    if (toLast > 0 || hasGaps || id.isAfter(stream.first())) {
      return StreamGroup.UNKNOWN;
    }
    return stream.added() - stream.length() + (id.equals(stream.first()) ? 1 : 0);
  }

  /// Whether an entry from this one on may have been deleted by its id.
  private static boolean hasGapsFrom(StreamValue stream, StreamId id) {
    return stream.length() > 0
        && !stream.lastDeleted().equals(StreamId.MIN)
        && !id.isAfter(stream.lastDeleted());
  }

  /// A group gets the entry that follows on all that it was given.
  public static void advance(StreamValue stream, StreamGroup group, StreamId id) {
    long read = group.read();
    // Trimming leaves no tombstone, so a group before the first entry may have missed entries.
    boolean mayHaveMissed =
        group.last().isBefore(stream.first()) || hasGapsFrom(stream, group.last());
    if (read != StreamGroup.UNKNOWN && !mayHaveMissed) {
      read++;
    } else if (stream.added() != 0) {
      read = upTo(stream, id);
    }
    group.reached(id, read);
  }

  /// How many entries a group has still to get, if that can be said.
  public static OptionalLong lag(StreamValue stream, StreamGroup group) {
    if (stream.added() == 0 || stream.length() == 0) {
      return OptionalLong.of(0);
    }
    if (group.last().isBefore(stream.first()) && stream.lastDeleted().isBefore(stream.first())) {
      return OptionalLong.of(stream.length());
    }
    boolean isCounted = group.read() != StreamGroup.UNKNOWN && !hasGapsFrom(stream, group.last());
    long read = isCounted ? group.read() : upTo(stream, group.last());
    return read == StreamGroup.UNKNOWN
        ? OptionalLong.empty()
        : OptionalLong.of(stream.added() - read);
  }
}
