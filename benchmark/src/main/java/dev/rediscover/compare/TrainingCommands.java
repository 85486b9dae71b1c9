package dev.rediscover.compare;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One command of each family, and those that clients send when they connect. A class that the
/// training does not load is missing from the AOT cache, and every client waits while the engine
/// thread loads it later. But every start loads all classes in the cache, so the list is short.
@NullMarked
final class TrainingCommands {
  /// Each has one reply and at most one key, which suits a cluster node.
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("HELLO", "2"),
          List.of("CLIENT", "SETINFO", "LIB-NAME", "training"),
          List.of("CLIENT", "INFO"),
          List.of("COMMAND", "DOCS"),
          List.of("SETBIT", "bitmap", "7", "1"),
          List.of("HSET", "hash", "field", "value"),
          List.of("LPUSH", "list", "element"),
          List.of("SADD", "set", "member"),
          List.of("ZADD", "zset", "1", "member"),
          List.of("XADD", "stream", "*", "field", "value"),
          List.of("GEOADD", "geo", "13.4", "52.5", "member"),
          List.of("PFADD", "hyperloglog", "element"),
          List.of("PUBLISH", "channel", "message"),
          List.of("MULTI"),
          List.of("INCR", "counter"),
          List.of("EXEC"),
          List.of("EVAL", "return redis.call('GET', KEYS[1])", "1", "counter"));

  private TrainingCommands() {}

  /// A server that is built on a learner's weeks may refuse a command, which is only logged.
  static void send(Connection connection) throws IOException {
    for (List<String> command : COMMANDS) {
      try {
        connection.call(command.toArray(String[]::new));
      } catch (RedisError refused) {
        System.out.println("Not trained: " + command.getFirst() + ": " + refused.getMessage());
      }
    }
  }
}
