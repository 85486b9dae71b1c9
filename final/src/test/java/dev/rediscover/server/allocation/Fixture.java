package dev.rediscover.server.allocation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The state of the server before a command. Each one has a key of every type: `s` and `n`
/// (strings), `l`, `h`, `e` and `e2` (sets), `z`, `x` (a stream), `g` (geo) and `p` (HyperLogLog).
enum Fixture {
  /// Small values in their compact encodings.
  COMPACT,
  /// Values in tables that have just begun to grow, under `allkeys-lru`.
  LARGE,
  /// As [#COMPACT], but all keys have expired, except `h`, of which one field has.
  EXPIRED,
  /// As [#EXPIRED], but with large values and while a snapshot is running.
  SNAPSHOT,
  /// A cluster node that serves all slots. It has only the strings `key:0` to `key:9`.
  CLUSTER;

  /// How long after the fixture's commands the clock stands, for the keys to expire.
  long ageMillis() {
    return this == EXPIRED || this == SNAPSHOT ? 2_000 : 0;
  }

  List<String> commands() {
    if (this == CLUSTER) {
      return List.of("CLUSTER ADDSLOTSRANGE 0 16383", "DEBUG POPULATE 10");
    }
    boolean isLarge = this == LARGE || this == SNAPSHOT;
    String more = isLarge ? elements() : "";
    String pairs = more.replaceAll(" (\\w+)", " 7 $1");
    List<String> commands =
        new ArrayList<>(
            List.of(
                "CONFIG SET maxmemory-policy " + (isLarge ? "allkeys-lru" : "noeviction"),
                "SELECT 1",
                "SET other 1 EX 500",
                "SELECT 0",
                "MSET s text n 10",
                "RPUSH l a b c" + more,
                "HSET h a 1 b 2 c 3" + more.replaceAll(" (\\w+)", " $1 7"),
                "SADD e a b c" + more,
                "SADD e2 a",
                "ZADD z 1 a 2 b 3 c" + pairs,
                "XADD x 1-1 f v",
                "XADD x 2-1 f v",
                "XGROUP CREATE x g 0",
                "XREADGROUP GROUP g c COUNT 1 STREAMS x >",
                "GEOADD g 13 38 a 13.1 38 b",
                "PFADD p a b c"));
    if (isLarge) {
      commands.add("CONFIG SET list-max-listpack-size 4");
      commands.add("RPUSH l" + more);
      commands.add("CONFIG SET list-max-listpack-size -2");
    }
    if (ageMillis() > 0) {
      commands.add("HEXPIRE h 1 FIELDS 1 a");
      for (String key : "s n l e e2 z x g p".split(" ", -1)) {
        commands.add("EXPIRE " + key + " 1");
      }
    }
    return List.copyOf(commands);
  }

  /// Six more elements, of which the first is too long for a compact encoding.
  private static String elements() {
    return IntStream.range(0, 6)
        .mapToObj(i -> " m" + i + (i == 0 ? "x".repeat(80) : ""))
        .collect(Collectors.joining());
  }
}
