package dev.rediscover.server.migration;

import static dev.rediscover.server.migration.MigrationCluster.MOVING;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Seeded requests for the keys of the moving slot. A request is one command or a transaction, and
/// its replies depend only on the data and the clock.
final class MigrationWorkload {
  /// The TTL of the keys and fields that [#renewals] keeps alive.
  static final int SESSION_MILLIS = 8000;

  /// Writes to the keys whose TTLs are renewed.
  private static final List<String> SESSIONS =
      List.of(
          "INCR @counter",
          "RPUSH @queue #",
          "SADD @tags #",
          "ZINCRBY @ranking 1 #",
          "HINCRBY @profile # 1",
          "XADD @events * n #");

  /// `@` stands for the hash tag, `?` for a digit, `#` for a number, `%` for a short TTL and `&`
  /// for a key of any type.
  private static final List<String> COMMANDS =
      List.of(
          "SET @string? #",
          "SET @string? # PX %",
          "SET @string? # KEEPTTL",
          "APPEND @string? #",
          "GETEX @string? PX %",
          "COPY @string? @string? REPLACE",
          "SETBIT @bits? # 1",
          "PFADD @sketch? # #",
          "PFCOUNT @sketch?",
          "GEOADD @places? 1?.# 4?.# #",
          "RPUSH @list? # # #",
          "LPOP @list?",
          "LMOVE @list? @list? LEFT RIGHT",
          "SADD @set? # m# #",
          "SMOVE @set? @set? #",
          "SUNIONSTORE @set? @set? @set?",
          "ZADD @zset? # m# # m#",
          "ZPOPMIN @zset?",
          "HSET @hash? f? # f? #",
          "HINCRBY @hash? f? 1",
          "HPEXPIRE @hash? % FIELDS 2 f? f?",
          "HPERSIST @hash? FIELDS 1 f?",
          "HDEL @hash? f?",
          "XADD @stream? MAXLEN 8 * n #",
          "XGROUP CREATE @stream? readers 0 MKSTREAM",
          "XREADGROUP GROUP readers c? COUNT 2 STREAMS @stream? >",
          "XAUTOCLAIM @stream? readers c? 0 0 COUNT 1",
          "PEXPIRE @& %",
          "PEXPIRE @& %",
          "PERSIST @&",
          "DEL @&");

  private static final List<String> TYPES =
      List.of("string", "bits", "sketch", "places", "list", "set", "zset", "hash", "stream");

  private static final String SCRIPT =
      "redis.call('HINCRBY', KEYS[1], 'runs', 1); return redis.call('INCR', KEYS[2])";

  private final SplittableRandom random;

  MigrationWorkload(SplittableRandom random) {
    this.random = random;
  }

  /// A script that writes to the slot without declaring the key.
  static String[] undeclaredWrite() {
    return new String[] {"EVAL", "return redis.call('INCR', '" + MOVING + "undeclared')", "0"};
  }

  List<String[]> next() {
    return switch (random.nextInt(8)) {
      case 0, 1 -> nextWrite();
      case 2 -> transaction(command(), command(), command());
      default -> List.<String[]>of(command());
    };
  }

  /// A command, a script or a transaction that certainly writes.
  List<String[]> nextWrite() {
    String source = (random.nextBoolean() ? "#!lua\n" : "") + SCRIPT;
    String[] script = {"EVAL", source, "2", MOVING + "scripts", MOVING + "total"};
    return switch (random.nextInt(3)) {
      case 0 -> List.<String[]>of(expand("INCR @total"));
      case 1 -> List.<String[]>of(script);
      default -> transaction(script, expand("GET @total"));
    };
  }

  /// Writes to a key of every type and to a hash field, and renews their TTLs.
  List<String[]> renewals() {
    List<String[]> commands = new ArrayList<>();
    for (String session : SESSIONS) {
      String[] write = expand(session);
      commands.add(write);
      commands.add(new String[] {"PEXPIRE", write[1], "" + SESSION_MILLIS});
    }
    commands.add(expand("HINCRBY @fields renewed 1"));
    commands.add(expand("HPEXPIRE @fields " + SESSION_MILLIS + " FIELDS 1 renewed"));
    return commands;
  }

  private static List<String[]> transaction(String[]... commands) {
    List<String[]> all = new ArrayList<>(List.of(commands));
    all.addFirst(new String[] {"MULTI"});
    all.add(new String[] {"EXEC"});
    return all;
  }

  private String[] command() {
    return expand(COMMANDS.get(random.nextInt(COMMANDS.size())));
  }

  private String[] expand(String template) {
    StringBuilder command = new StringBuilder();
    IntStream.range(0, template.length()).forEach(i -> command.append(fill(template.charAt(i))));
    return command.toString().split(" ", -1);
  }

  private String fill(char placeholder) {
    return switch (placeholder) {
      case '@' -> MOVING;
      case '?' -> "" + random.nextInt(3);
      case '#' -> "" + random.nextInt(50);
      case '%' -> "" + random.nextInt(1, 2 * SESSION_MILLIS);
      case '&' -> TYPES.get(random.nextInt(TYPES.size())) + fill('?');
      default -> "" + placeholder;
    };
  }
}
