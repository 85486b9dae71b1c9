package dev.rediscover.engine.admission;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.rdb.Codecs;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Dict;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Estimates, before a write command runs, how much memory it allocates beyond the size of its
/// arguments. An estimate errs on the high side and never changes the keyspace. Invalid arguments
/// cost nothing, because the command rejects them with its own error.
///
/// Thread: engine.
@NullMarked
public final class WriteCost {
  /// What a key or an element takes in a table or tree besides its own bytes.
  public static final int ELEMENT_BYTES = 64;

  private static final int APPEND_SPARE_MAX = 1 << 20;
  private static final int CELL_HEADER_BYTES = 64;
  private static final int PENDING_ENTRY_BYTES = 160;

  /// The XCLAIM that is logged for each delivered entry, without the names in it.
  private static final int CLAIM_BYTES = 160;

  private WriteCost() {}

  /// Returns whether a command that is flagged as a write only reads with these arguments.
  static boolean onlyReads(CostModel kind, Words words) {
    boolean mayStore = kind == CostModel.SORT || kind == CostModel.GEORADIUS;
    return mayStore && find(words, 2, "STORE") < 0 && find(words, 2, "STOREDIST") < 0;
  }

  /// Returns the size of the arguments as elements of the data set.
  static long ofElements(Words words) {
    return words.wordBytes() + (long) ELEMENT_BYTES * words.count();
  }

  /// Returns the cost of the arguments: their stored form and their copies for the write logs.
  static long ofRequest(Words words, int logCopies) {
    long bytes = words.wordBytes();
    long encoded = bytes + 16L * words.count();
    return bytes + bytes / 8 + (long) ELEMENT_BYTES * words.count() + logCopies * encoded;
  }

  /// Returns what the command needs in addition to [#ofRequest(Words, int)].
  static long ofGrowth(CostModel kind, Words words, Keyspace keyspace, int logCopies) {
    return switch (kind) {
      case PLAIN, REMOVAL -> 0;
      case INSERT -> tableGrowth(object(keyspace, words.word(1)), words.count());
      case APPEND, SETRANGE, SETBIT, BITFIELD ->
          stringGrowth(keyspace, words.word(1), newLength(kind, words, keyspace));
      case BITOP -> 2 * longestString(words, keyspace);
      case COPY -> usedBytes(keyspace, words.word(1));
      case MOVE -> move(words, keyspace);
      case RESTORE -> Codecs.restoreCost(words.word(3));
      case SUNION, SINTER, SDIFF -> setOperation(kind, false, words, keyspace);
      case ZUNION, ZINTER, ZDIFF -> setOperation(kind, true, words, keyspace);
      case ZRANGESTORE -> rangeStore(words, keyspace);
      case GEORADIUS -> onlyReads(kind, words) ? 0 : geoStore(words, 1, keyspace);
      case GEOSEARCHSTORE -> geoStore(words, 2, keyspace);
      case SORT ->
          onlyReads(kind, words)
              ? 0
              : SortCost.of(words, keyspace, option(words, 2, "LIMIT", 2), ELEMENT_BYTES);
      // The members are copied before they are removed.
      case SPOP -> (1 + logCopies) * elements(object(keyspace, words.word(1)), number(words, 2, 1));
      case MIGRATE -> payloads(words, keyspace);
      case XREADGROUP -> delivery(words, keyspace, logCopies);
      case XCLAIM, XAUTOCLAIM -> claim(kind, words, keyspace, logCopies);
    };
  }

  /// Returns the length of the string that a command extends, or 0 if it extends none.
  static long newLength(CostModel kind, Words words, Keyspace keyspace) {
    long length =
        switch (kind) {
          case APPEND -> stringLength(keyspace, words.word(1)) + words.word(2).length();
          case SETRANGE ->
              words.word(3).isEmpty() ? 0 : number(words, 2, 0) + words.word(3).length();
          case SETBIT -> number(words, 2, 0) / Byte.SIZE + 1;
          case BITFIELD -> bitFieldEnd(words);
          default -> 0;
        };
    return length < 0 || length > Keyspace.STRING_BYTES_MAX ? 0 : length;
  }

  private static long bitFieldEnd(Words words) {
    long end = 0;
    for (int i = 2; i + 2 < words.count(); i++) {
      if (is(words, i, "SET") || is(words, i, "INCRBY")) {
        Slice offset = words.word(i + 2);
        boolean isIndex = !offset.isEmpty() && offset.at(0) == '#';
        long bit = isIndex ? tail(offset) * tail(words.word(i + 1)) : number(words, i + 2, 0);
        if (bit / Byte.SIZE < Keyspace.STRING_BYTES_MAX) {
          end = Math.max(end, Math.min(bit / Byte.SIZE + 9, Keyspace.STRING_BYTES_MAX));
        }
      }
    }
    return end;
  }

  /// Parses the number in `#12` or `u8`.
  private static long tail(Slice word) {
    return word.isEmpty()
        ? 0
        : Numbers.parseLong(Slice.of(word.array(), word.offset() + 1, word.length() - 1)).orElse(0);
  }

  /// A string that outgrows its cell moves to a new one with spare room.
  private static long stringGrowth(Keyspace keyspace, Slice key, long length) {
    long room = usedBytes(keyspace, key) - key.length() - CELL_HEADER_BYTES;
    long old = stringLength(keyspace, key);
    if (length <= Math.max(room, old)) {
      return 0;
    }
    long cell = old == 0 ? length : length + Math.min(length, APPEND_SPARE_MAX);
    // Sizes of cells are rounded up.
    return cell + Math.min(cell, APPEND_SPARE_MAX) / 8;
  }

  private static long longestString(Words words, Keyspace keyspace) {
    long longest = 0;
    for (int i = 3; i < words.count(); i++) {
      longest = Math.max(longest, stringLength(keyspace, words.word(i)));
    }
    return longest;
  }

  private static long tableGrowth(@Nullable Value value, int added) {
    Dict table = value instanceof CollectionValue collection ? collection.table() : null;
    return table == null ? 0 : bucketGrowth(table.size() + (long) added, table.bucketCount());
  }

  /// Returns the size of the new bucket array if a table has to double for this many entries.
  static long bucketGrowth(long entries, long buckets) {
    return entries < buckets ? 0 : 2 * Long.highestOneBit(entries) * Integer.BYTES;
  }

  private static long move(Words words, Keyspace keyspace) {
    Value source = object(keyspace, words.word(1));
    if (source == null) {
      int handle = keyspace.record(words.word(1));
      boolean isFree = handle == Keyspace.NONE || keyspace.movesWithoutCopy(handle, words.word(2));
      return isFree ? 0 : stringLength(keyspace, words.word(1));
    }
    return 2 * elements(source, 1) + tableGrowth(object(keyspace, words.word(2)), 1);
  }

  private static long setOperation(
      CostModel kind, boolean isSorted, Words words, Keyspace keyspace) {
    int first = isSorted ? 3 : 2;
    long sources = isSorted ? number(words, 2, 0) : words.count();
    long end = first + Math.min(sources, words.count() - first);
    long result = 0;
    for (int i = first; i < end; i++) {
      long source = elements(object(keyspace, words.word(i)), Long.MAX_VALUE);
      if (i == first || kind == CostModel.SUNION || kind == CostModel.ZUNION) {
        result += source;
      } else if (kind == CostModel.SINTER || kind == CostModel.ZINTER) {
        result = Math.min(result, source);
      }
    }
    // Sorted sets are combined in a table of their own, and then inserted in order.
    return isSorted ? 2 * result : result;
  }

  private static long rangeStore(Words words, Keyspace keyspace) {
    Value source = object(keyspace, words.word(2));
    if (find(words, 5, "BYSCORE") >= 0 || find(words, 5, "BYLEX") >= 0) {
      return elements(source, option(words, 5, "LIMIT", 2));
    }
    long size = size(source);
    return elements(source, rank(words, 4, size) - rank(words, 3, size) + 1);
  }

  private static long rank(Words words, int position, long size) {
    long rank = Numbers.parseLong(words.word(position)).orElse(0);
    return Math.clamp(rank < 0 ? rank + size : rank, 0, size);
  }

  /// All matches are collected and sorted before COUNT applies.
  private static long geoStore(Words words, int sourceAt, Keyspace keyspace) {
    Value source = object(keyspace, words.word(sourceAt));
    return elements(source, Long.MAX_VALUE) + elements(source, option(words, 3, "COUNT", 1));
  }

  /// Each value is serialized into a buffer that doubles, and then copied into a command.
  private static long payloads(Words words, Keyspace keyspace) {
    long largest = usedBytes(keyspace, words.word(3));
    int keys = find(words, 6, "KEYS");
    for (int i = keys + 1; keys >= 0 && i < words.count(); i++) {
      largest = Math.max(largest, usedBytes(keyspace, words.word(i)));
    }
    return 3 * largest;
  }

  private static long delivery(Words words, Keyspace keyspace, int logCopies) {
    int first = find(words, 4, "STREAMS") + 1;
    int streams = first == 0 ? 0 : (words.count() - first) / 2;
    long count = option(words, 4, "COUNT", 1);
    long most = count == 0 ? Long.MAX_VALUE : count;
    long sum = 0;
    for (int i = first; i < first + streams; i++) {
      if (object(keyspace, words.word(i)) instanceof StreamValue stream) {
        StreamGroup group = stream.groups().get(words.word(2));
        if (group != null && is(words, i + streams, ">")) {
          long names = (long) words.word(i).length() + words.word(2).length();
          long each =
              PENDING_ENTRY_BYTES + logCopies * (CLAIM_BYTES + names + words.word(3).length());
          sum += each * stream.count(group.last(), StreamId.MAX, most);
        }
      }
    }
    return sum;
  }

  private static long claim(CostModel kind, Words words, Keyspace keyspace, int logCopies) {
    long entries = words.count();
    if (kind == CostModel.XAUTOCLAIM && object(keyspace, words.word(1)) instanceof StreamValue s) {
      StreamGroup group = s.groups().get(words.word(2));
      long count = find(words, 6, "COUNT") < 0 ? 100 : option(words, 6, "COUNT", 1);
      entries = group == null ? 0 : Math.min(count, group.pending().size());
    }
    long names = (long) words.word(1).length() + words.word(2).length() + words.word(3).length();
    return entries * (PENDING_ENTRY_BYTES + logCopies * (CLAIM_BYTES + names));
  }

  /// Returns the size of a new collection with up to `count` average elements of this one.
  private static long elements(@Nullable Value value, long count) {
    long size = size(value);
    if (value == null || size == 0) {
      return 0;
    }
    return Math.clamp(count, 0, size) * (value.bytes() / size + ELEMENT_BYTES);
  }

  static long size(@Nullable Value value) {
    return value instanceof CollectionValue collection ? collection.size() : 0;
  }

  private static @Nullable Value object(Keyspace keyspace, Slice key) {
    int handle = keyspace.record(key);
    return handle == Keyspace.NONE ? null : keyspace.object(handle);
  }

  static long usedBytes(Keyspace keyspace, Slice key) {
    int handle = keyspace.record(key);
    return handle == Keyspace.NONE ? 0 : keyspace.usedBytes(handle);
  }

  static long stringLength(Keyspace keyspace, Slice key) {
    int handle = keyspace.record(key);
    boolean isString = handle != Keyspace.NONE && keyspace.object(handle) == null;
    return isString ? keyspace.string(handle, new Slice()).length() : 0;
  }

  /// Returns the number that stands `distance` arguments after an option's name, or
  /// `Long.MAX_VALUE` if the option is absent or negative.
  static long option(Words words, int from, String name, int distance) {
    int at = find(words, from, name);
    return at < 0 ? Long.MAX_VALUE : number(words, at + distance, Long.MAX_VALUE);
  }

  private static long number(Words words, int position, long otherwise) {
    long number =
        position < words.count() ? Numbers.parseLong(words.word(position)).orElse(-1) : -1;
    return number < 0 ? otherwise : number;
  }

  private static int find(Words words, int from, String name) {
    for (int i = from; i < words.count(); i++) {
      if (is(words, i, name)) {
        return i;
      }
    }
    return -1;
  }

  private static boolean is(Words words, int position, String upperCase) {
    return words.word(position).equalsIgnoreCase(upperCase);
  }
}
