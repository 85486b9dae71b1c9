package dev.rediscover.engine.admission;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.HashValue;
import dev.rediscover.collection.ListValue;
import dev.rediscover.collection.SetValue;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Estimates the memory that SORT with STORE needs. Its BY and GET patterns copy values of other
/// keys, once for each element, so this class looks those values up.
///
/// Thread: engine.
@NullMarked
final class SortCost {
  private SortCost() {}

  /// Returns the size of the working copy plus that of the result.
  ///
  /// @param limit the most elements that are stored
  /// @param elementBytes what an element takes besides its own bytes
  static long of(Words words, Keyspace keyspace, long limit, int elementBytes) {
    int handle = keyspace.record(words.word(1));
    if (handle == Keyspace.NONE || keyspace.object(handle) == null) {
      return 0;
    }
    Value source = keyspace.object(handle);
    long size = source instanceof CollectionValue collection ? collection.size() : 0;
    long elements = source.bytes() + size * elementBytes;
    long stored = Math.min(size, limit);
    double share = (double) stored / Math.max(1, size);
    long sum = elements + (long) (share * elements);
    for (int i = 2; i + 1 < words.count(); i++) {
      if (words.word(i).equalsIgnoreCase("BY")) {
        sum += lookedUpBytes(source, words.word(++i), keyspace);
      } else if (words.word(i).equalsIgnoreCase("GET")) {
        sum += (long) (share * (elements + 2 * lookedUpBytes(source, words.word(++i), keyspace)));
      }
    }
    return sum;
  }

  private static long lookedUpBytes(Value source, Slice patternBytes, Keyspace keyspace) {
    String pattern = text(patternBytes);
    int star = pattern.indexOf('*');
    if (star < 0) {
      return 0;
    }
    int arrow = pattern.indexOf("->", star);
    boolean hasField = arrow >= 0 && arrow + 2 < pattern.length();
    String prefix = pattern.substring(0, star);
    String suffix = pattern.substring(star + 1, hasField ? arrow : pattern.length());
    Slice field = bytes(hasField ? pattern.substring(arrow + 2) : "");
    Slice value = new Slice();
    long[] sum = {0};
    forEach(
        source,
        element -> {
          int handle = keyspace.record(bytes(prefix + text(element) + suffix));
          if (handle == Keyspace.NONE) {
            return;
          }
          if (keyspace.object(handle) == null) {
            sum[0] += keyspace.string(handle, value).length();
          } else if (keyspace.object(handle) instanceof HashValue hash && hash.get(field, value)) {
            sum[0] += value.length();
          }
        });
    return sum[0];
  }

  private static void forEach(Value source, Consumer<Slice> visitor) {
    switch (source) {
      case ListValue list -> list.forEach(0, list.size(), visitor::accept);
      case SetValue set -> set.forEach(visitor);
      case SortedSetValue set -> set.forEachScored((member, _) -> visitor.accept(member));
      default -> {}
    }
  }

  private static String text(Slice bytes) {
    return new String(bytes.array(), bytes.offset(), bytes.length(), ISO_8859_1);
  }

  private static Slice bytes(String text) {
    return Slice.of(text.getBytes(ISO_8859_1));
  }
}
