package dev.rediscover.collection;

/// Which old entries a stream is to lose: all but the newest so many, or all before an id.
///
/// Thread: any.
///
/// @param length how many are to stay, or -1 if `from` says it
/// @param from the id that the entries which are to stay begin at, or null if `length` says it
/// @param wholeBlocks whether only blocks go of which no entry is to stay: that's fast, and leaves a few
///     entries too many
/// @param most how many entries may go, or 0 for any number
public record StreamTrim(long length, StreamId from, boolean wholeBlocks, long most) {
  /// Whether all entries of a block are to go.
  ///
  /// @param live how many it has
  /// @param all how many the stream has
  boolean takesBlock(long live, long all, StreamBlock block) {
    return from == null ? all - live >= length : StreamCursor.last(block).isBefore(from);
  }

  /// Whether the first entry is to stay.
  ///
  /// @param all how many the stream has
  boolean keeps(StreamId id, long all) {
    return from == null ? all <= length : !id.isBefore(from);
  }
}
