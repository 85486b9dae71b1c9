package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.matching;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sends seeded random commands, and compares every reply with a [KeyspaceModel]. The last stages
/// of weeks 3 to 6 add their faults to it.
public final class Workload {
  /// Sends a command to the server that is responsible for it, and returns the reply.
  public interface Target {
    ServerReply call(Object... argv);
  }

  private static final int KEYS_OF_A_KIND = 4;
  private static final int MAX_MEMORY = 4_000_000;
  private static final int FILLER_BYTES = 40_000;

  /// A TTL is either so short that it ends during the check, or longer than any check.
  private static final int LONG_TTL_MILLIS = 3_600_000;

  private final StageRun run;
  private final RandomData random;
  private final List<String> prefixes;
  private final KeyspaceModel model;
  private final Queue<List<List<?>>> followUps = new ArrayDeque<>();
  private int combinationCount;
  private Target target;

  /// @param prefixes the beginnings of the keys; all keys of one command have the same
  public Workload(StageRun run, RandomData random, List<String> prefixes) {
    this.run = run;
    this.random = random;
    this.prefixes = prefixes;
    model = new KeyspaceModel(run);
  }

  /// The flags that turn on the AOF and eviction, followed by the given ones.
  public static String[] flags(String... more) {
    String common =
        "--appendonly yes --appendfsync always --maxmemory-policy allkeys-lru --maxmemory "
            + MAX_MEMORY;
    return Stream.concat(Stream.of(common.split(" ")), Stream.of(more)).toArray(String[]::new);
  }

  public void sendTo(Target target) {
    this.target = target;
  }

  /// Adds an event to the history that a failure shows for a key.
  public void mark(String event) {
    model.event(event);
  }

  public List<String> keys() {
    return model.keys();
  }

  /// Sends one command and checks its reply. A command that gets TRYAGAIN has not run.
  public ServerReply execute(Object... argv) {
    return executeOn(target, argv);
  }

  private ServerReply executeOn(Target server, Object... argv) {
    long sent = System.currentTimeMillis();
    ServerReply reply = server.call(argv);
    if (!reply.isError() || !reply.text().startsWith("TRYAGAIN")) {
      acknowledged(List.of(argv), sent, reply);
    }
    return reply;
  }

  /// Checks the reply to a command that the caller has sent itself.
  public void acknowledged(List<?> argv, long sent, ServerReply reply) {
    model.acknowledged(command(argv, sent), reply);
  }

  /// Records a command that may or may not have run, and that can no longer run now.
  public void unacknowledged(List<?> argv, long sent) {
    model.unacknowledged(command(argv, sent));
  }

  private static ModelCommand command(List<?> argv, long sent) {
    List<String> words = argv.stream().map(String::valueOf).toList();
    return new ModelCommand(words, sent, System.currentTimeMillis());
  }

  public void runCommands(int count) {
    for (int i = 0; i < count; i++) {
      execute(nextCommand(random.oneOf(prefixes)).toArray());
      if (!followUps.isEmpty()) {
        followUps.remove().forEach(command -> execute(command.toArray()));
      }
    }
  }

  /// Creates one key for each combination of a type, a kind of deadline and a write command. The
  /// next 88 random commands are each followed by one of those writes, so a fault can come between.
  /// Random commands alone would leave some combinations out.
  public void combineFeatures(String prefix) {
    var writes = new ArrayList<List<List<?>>>();
    for (String type : List.of("counter", "list")) {
      for (String deadline : List.of("none", "long", "short", "past")) {
        for (int i = 0; i < SampleCommands.writesOn("").size(); i++) {
          String key = prefix + type + "-" + deadline + "-" + combinationCount++;
          if (type.equals("list")) {
            execute("RPUSH", key, "a", "b");
          } else {
            execute("SET", key, 41);
          }
          if (deadline.equals("long") || deadline.equals("past")) {
            execute("PEXPIRE", key, deadline.equals("long") ? LONG_TTL_MILLIS : 1);
          }
          List<?> write = SampleCommands.writesOn(key).get(i);
          writes.add(
              deadline.equals("short")
                  ? List.of(List.of("PEXPIRE", key, 100), write)
                  : List.of(write));
        }
      }
    }
    followUps.addAll(random.shuffled(writes));
  }

  /// The keys that [#nextStringCommand] uses.
  public List<String> stringKeys() {
    return prefixes.stream()
        .flatMap(prefix -> Stream.of(prefix + "counter", prefix + "text"))
        .flatMap(name -> IntStream.rangeClosed(1, KEYS_OF_A_KIND).mapToObj(i -> name + i))
        .toList();
  }

  /// A command that the proxy of week 5 supports.
  public List<?> nextStringCommand(String prefix) {
    String counter = key(prefix, "counter");
    String text = key(prefix, "text");
    return switch (random.between(1, 12)) {
      case 1, 2, 3, 4 -> List.of("INCR", counter);
      case 5, 6, 7 -> List.of("SET", text, value());
      case 8 -> List.of("GET", counter);
      case 9 -> List.of("GET", text);
      case 10 -> List.of("INCR", text);
      case 11 -> List.of("EXISTS", counter, text);
      default -> List.of("DEL", text, counter);
    };
  }

  private List<?> nextCommand(String prefix) {
    String counter = key(prefix, "counter");
    String list = key(prefix, "list");
    String any = key(prefix, random.oneOf(List.of("counter", "text", "list")));
    int ttl = ttl();
    return switch (random.between(1, 32)) {
      case 1, 2 -> List.of("INCRBY", counter, random.between(-999, 999) * 10_000_019L);
      case 3 -> List.of("SET", counter, random.between(-70_000, 70_000), "PX", ttl);
      case 4 -> List.of("SET", key(prefix, "text"), value(), "EX", LONG_TTL_MILLIS / 1000);
      case 5 -> List.of("SET", any, value(), "PXAT", System.currentTimeMillis() + ttl);
      case 6, 7, 8 -> List.of("PEXPIRE", any, ttl);
      case 9 -> List.of("PEXPIREAT", any, System.currentTimeMillis() + ttl - 50);
      case 10, 11 -> List.of("PERSIST", any);
      case 12 -> List.of("PTTL", any);
      case 13, 14, 15, 16 -> List.of("RPUSH", list, random.word(), value());
      case 17, 18 -> List.of("LPUSH", list, random.word(), random.word());
      case 19 -> List.of("LPOP", list);
      case 20 -> popWithoutWaiting(prefix + "queue", list);
      case 21 -> List.of("LRANGE", list, 0, -1);
      case 22 -> List.of("RPUSH", any, random.word());
      case 23 -> List.of("DEL", any);
      case 24 -> List.of("INCR", any);
      default -> nextStringCommand(prefix);
    };
  }

  private List<?> popWithoutWaiting(String first, String second) {
    boolean isList = !model.mayBe(second, state -> !state.isList());
    return isList ? List.of("BLPOP", first, second, "0.01") : List.of("LLEN", second);
  }

  private String key(String prefix, String kind) {
    return prefix + kind + random.between(1, KEYS_OF_A_KIND);
  }

  private String value() {
    String value = random.bytes(random.oneOf(List.of(0, 5, 20, 70, 400))) + "\r\nx";
    return " " + value + "\n";
  }

  private int ttl() {
    int longTtl = random.between(LONG_TTL_MILLIS, 2 * LONG_TTL_MILLIS);
    return random.oneOf(List.of(random.between(1, 10), random.between(50, 200), longTtl, longTtl));
  }

  /// Blocks a client of this server in BLPOP, runs the action and then serves the client.
  public void whileBlocked(StageServer server, String prefix, Runnable action) {
    String key = prefix + "queue";
    execute("DEL", key);
    StageClient consumer = server.connect();
    List<?> pop = List.of("BLPOP", key, 0);
    consumer.send(pop.toArray());
    server.connect().awaitInfo("blocked_clients", 1);
    action.run();
    long sent = System.currentTimeMillis();
    execute("RPUSH", key, random.word(), random.word(), random.word());
    acknowledged(pop, sent, consumer.receive(matching("the reply to BLPOP", _ -> true)));
  }

  /// Writes more than fits in memory, finds out which keys were evicted, and then deletes enough to
  /// end eviction. From then on, an evicted key must stay missing and every other key must stay.
  ///
  /// @param between runs after each large write
  /// @return the large keys that were evicted
  public List<String> overfillMemory(String prefix, Runnable between) {
    mark("the memory limit is reached, and keys are evicted");
    model.setEvicting(true);
    String value = random.letters(FILLER_BYTES);
    int fit = MAX_MEMORY / FILLER_BYTES;
    List<String> fillers = IntStream.range(0, fit + 15).mapToObj(i -> prefix + "big" + i).toList();
    for (String key : fillers) {
      execute("SET", key, value);
      between.run();
    }
    // A DEL of an evicted key could hide that its eviction was not logged.
    List<String> kept = fillers.stream().filter(k -> execute("EXISTS", k).number() == 1).toList();
    if (kept.size() < fit / 4 || kept.size() > fit + 2) {
      String expected = fit / 4 + " to " + (fit + 2) + " values of " + FILLER_BYTES + " bytes";
      throw run.failure(expected + " within --maxmemory", kept.size() + " values");
    }
    kept.stream().skip(fit / 10).forEach(key -> execute("DEL", key));
    model.setEvicting(false);
    verify();
    return fillers.stream().filter(key -> !kept.contains(key)).toList();
  }

  /// Runs MIGRATE, which may shift the key's deadline by as long as it takes. The key may have been
  /// deleted since the caller saw it.
  public void migrate(String key, StageClient source, int port, Expected expected) {
    long start = System.currentTimeMillis();
    Expected reply = expected.or(Expected.status("NOKEY"));
    ServerReply got =
        source.expect(reply, "MIGRATE", "127.0.0.1", port, key, 0, run.limit().toMillis());
    model.migrated(key, System.currentTimeMillis() - start, got);
  }

  /// Waits until the short TTLs have passed and the primary has deleted those keys by itself.
  public void awaitExpirations(StageClient primary) {
    long last = model.lastDeadlineBefore(System.currentTimeMillis() + LONG_TTL_MILLIS / 10);
    while (System.currentTimeMillis() <= last) {
      StageRun.pause(5);
    }
    primary.eventually(model.size(System.currentTimeMillis()), "DBSIZE");
  }

  /// Compares the type, value and deadline of every key with the model.
  public void verify() {
    verify(target, keys());
  }

  /// Reads these keys from another server, which must have the same data.
  public void verify(Target other, List<String> keys) {
    verifyDeadlines(other, verifyValues(other, keys));
  }

  /// Compares only the types and values, and returns the keys that exist.
  public List<String> verifyValues(Target other, List<String> keys) {
    var existing = new ArrayList<String>();
    for (String key : keys) {
      String type = executeOn(other, "TYPE", key).text();
      if (!type.equals("none")) {
        executeOn(
            other,
            type.equals("list") ? new Object[] {"LRANGE", key, 0, -1} : new Object[] {"GET", key});
        existing.add(key);
      }
    }
    return existing;
  }

  public void verifyDeadlines(Target other, List<String> keys) {
    keys.forEach(key -> executeOn(other, "PTTL", key));
  }
}
