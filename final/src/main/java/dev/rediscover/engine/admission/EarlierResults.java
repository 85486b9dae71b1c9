package dev.rediscover.engine.admission;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Command;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Estimates what the commands of a transaction put into each key, so that a later command can be
/// charged for copying it. Keys are known by name only, because MOVE and COPY cross databases.
///
/// Thread: engine.
@NullMarked
final class EarlierResults {
  /// Keeps sums from overflowing when results are copied again and again.
  private static final long BYTES_MAX = 1L << 36;

  private final Map<Slice, Long> added = new HashMap<>();

  /// Returns how many copies of its sources a command makes.
  static int copies(Command command) {
    return switch (CommandTraits.cost(command)) {
      case APPEND, COPY, SUNION, SINTER, SDIFF, ZRANGESTORE -> 1;
      case BITOP, ZUNION, ZINTER, ZDIFF, GEORADIUS, GEOSEARCHSTORE, SORT -> 2;
      default -> 0;
    };
  }

  /// Notes the next write, and returns what it needs for its copies of earlier results.
  ///
  /// @param growth its estimate against the data as it is before EXEC
  long add(Command command, Words words, Slice written, Keyspace keyspace, long growth) {
    boolean moves = CommandTraits.cost(command) == CostModel.MOVE;
    long result = moves ? WriteCost.usedBytes(keyspace, words.word(1)) : growth;
    long copied = 0;
    if (moves || copies(command) > 0) {
      for (Slice source : sources(command, words, written)) {
        long bytes = added.getOrDefault(source, 0L);
        copied += bytes;
        result += source.equals(written) ? 0 : bytes;
      }
    }
    result = Math.max(result, added.getOrDefault(written, 0L)) + WriteCost.ofElements(words);
    added.put(written, Math.min(result, BYTES_MAX));
    return Math.min(copies(command) * copied, BYTES_MAX);
  }

  /// The written key is a source only if the command names it twice, or names no other.
  private static List<Slice> sources(Command command, Words words, Slice written) {
    List<Slice> keys = new ArrayList<>();
    command.keys().forEach(words, (position, _) -> keys.add(words.word(position)));
    if (keys.size() > 1) {
      keys.remove(written);
    }
    return keys;
  }
}
