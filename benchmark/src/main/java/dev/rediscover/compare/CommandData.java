package dev.rediscover.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The datasets of `./compare commands`: each type in each of its encodings.
@NullMarked
enum CommandData {
  INTEGER("an integer", 20, "SET %s {n}"),
  STRING_20("20 bytes", 20, "SET %s {value}"),
  STRING_1K("1,000 bytes", 1000, "SET %s {value}"),
  STRING_100K("100 KB", 100_000, "SET %s {value}"),
  BITMAP_320K("320 KB", 320_000, "SET %s {value}"),
  SPARSE("sparse", 200, "PFADD %s {e}"),
  DENSE("dense", 20_000, "PFADD %s {e}"),
  HASH_20("hash of 20", 20, "HSET %s {e} {i}"),
  HASH_20K("hash of 20,000", 20_000, HASH_20.load),
  HASH_TTL_20("20 fields with TTLs", 20, "HSET %1$s {e} {i}; HEXPIRE %1$s 1000 FIELDS 1 {e}"),
  HASH_TTL_20K("20,000 fields with TTLs", 20_000, HASH_TTL_20.load),
  LIST_20("list of 20", 20, "RPUSH %s {e}"),
  LIST_20K("list of 20,000", 20_000, LIST_20.load),
  INTSET_20("set of 20 integers", 20, "SADD %s {e}"),
  INTSET_500("set of 500 integers", 500, INTSET_20.load),
  SET_20("set of 20", 20, INTSET_20.load),
  SET_20K("set of 20,000", 20_000, INTSET_20.load),
  ZSET_20("sorted set of 20", 20, "ZADD %s {i} {e}"),
  ZSET_20K("sorted set of 20,000", 20_000, ZSET_20.load),
  FRACTIONS_20("20 fractional scores", 20, "ZADD %s {i}.{fraction} {e}"),
  FRACTIONS_20K("20,000 fractional scores", 20_000, FRACTIONS_20.load),
  LEX_20("20 equal scores", 20, "ZADD %s 0 {e}"),
  LEX_20K("20,000 equal scores", 20_000, LEX_20.load),
  GEO_20("20 points", 20, "GEOADD %s 13.{fraction} 52.{fraction} {e}"),
  GEO_20K("20,000 points", 20_000, GEO_20.load),
  STREAM_20("stream of 20", 20, "XADD %s {i}-1 field {e}"),
  STREAM_20K("stream of 20,000", 20_000, STREAM_20.load),
  KEYS_20("20 keys", 20, "SET {e} {i} EX 1000"),
  KEYS_20K("20,000 keys", 20_000, KEYS_20.load);

  final String label;

  /// The number of elements, or of bytes in a string.
  final int size;

  /// The commands that add one element to the key `%s`, in the notation of `commands.txt`.
  private final String load;

  CommandData(String label, int size, String load) {
    this.label = label;
    this.size = size;
    this.load = load;
  }

  /// The element with this index. Its order as text is that of the indexes, unless it is a number.
  String element(int index) {
    return name().startsWith("INTSET")
        ? Integer.toString(index)
        : "member:" + Integer.toString(100_000_000 + index).substring(1);
  }

  /// Random letters, which are the same for the same seed.
  String text(int seed) {
    return new Random(seed)
        .ints(size, 'a', 'z' + 1)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }

  /// The commands that write the dataset into an empty server.
  List<String[]> commands() {
    List<String[]> commands = new ArrayList<>();
    add("key", 0, commands);
    if (!name().startsWith("KEYS")) {
      add("other", size / 2, commands);
    }
    if (name().startsWith("STREAM")) {
      commands.add("XGROUP CREATE key group 0".split(" ", -1));
      commands.add("XREADGROUP GROUP group reader STREAMS key >".split(" ", -1));
    }
    return commands;
  }

  private void add(String key, int first, List<String[]> commands) {
    int count = load.contains("{e}") ? size : 1;
    List<Integer> indexes = new ArrayList<>(IntStream.range(first, first + count).boxed().toList());
    var random = new Random(first);
    if (!name().startsWith("LIST") && !name().startsWith("STREAM")) {
      Collections.shuffle(indexes, random);
    }
    var template = new CommandTemplate(String.format(Locale.ROOT, load, key));
    var values = new CommandTemplate.Values(this, text(first), "", random);
    indexes.forEach(index -> commands.addAll(template.expand(values, index, 0)));
  }
}
