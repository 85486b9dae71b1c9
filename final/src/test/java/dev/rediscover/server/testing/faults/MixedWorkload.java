package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.faults.WorkloadConnection.Result;
import dev.rediscover.server.testing.faults.WriteAttempt.Kind;
import dev.rediscover.server.testing.faults.WriteAttempt.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Ten clients that write a counter, a list, a stream with a consumer group, scripts, transactions
/// and expiring keys during one round of a fault test. Every write carries a unique ID and is
/// recorded, so that [WorkloadCheck] can tell what each member must hold afterwards.
///
/// Thread: one, besides its clients'.
public final class MixedWorkload implements AutoCloseable {
  static final String GROUP = "group";

  private static final int CLIENTS = 10;

  /// Each client pauses for up to this long after a write, which bounds the load.
  private static final Duration MAX_PAUSE = Duration.ofMillis(80);

  /// Half of the clients give up on a frozen server, and the others wait to hear its late reply.
  private static final List<Duration> TIMEOUTS =
      List.of(Duration.ofMillis(700), Duration.ofSeconds(8));

  /// Makes a transaction span several Raft log entries.
  private static final String PADDING = "x".repeat(1_200_000);

  private static final int TRANSACTIONS_PER_PADDED_ONE = 150;

  /// TIME makes the script nondeterministic, so members diverge if they run it themselves.
  private static final String SCRIPT =
      """
      redis.call('RPUSH', KEYS[1], ARGV[1])
      return redis.call('HSET', KEYS[2], ARGV[1], redis.call('TIME')[2])
      """;

  private final String prefix;
  private final Queue<WriteAttempt> attempts = new ConcurrentLinkedQueue<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isStopped;

  private MixedWorkload(String prefix) {
    this.prefix = prefix;
  }

  /// Starts the clients.
  ///
  /// @param prefix of all keys; no earlier round has used it
  /// @param replicas that must confirm a write through WAIT before it counts as acknowledged
  static MixedWorkload start(String prefix, List<String> servers, long seed, int replicas) {
    var workload = new MixedWorkload(prefix);
    var random = new SplittableRandom(seed);
    try (var setup = new WorkloadConnection(servers, random.split(), TIMEOUTS.getLast(), 0)) {
      String[] create = {"XGROUP", "CREATE", prefix + "stream", GROUP, "0", "MKSTREAM"};
      Poll.eventually(
          "the group exists", () -> setup.send(create).outcome() == Outcome.ACKNOWLEDGED);
    }
    for (int i = 0; i < CLIENTS; i++) {
      var connection =
          new WorkloadConnection(servers, random.split(), TIMEOUTS.get(i % 2), replicas);
      var client = workload.new Writer("c" + i, connection, random.split());
      workload.threads.add(Thread.ofPlatform().daemon().name("workload " + i).start(client));
    }
    return workload;
  }

  String prefix() {
    return prefix;
  }

  List<WriteAttempt> attempts() {
    return List.copyOf(attempts);
  }

  public int acknowledged() {
    return acknowledged.get();
  }

  /// Waits until so many more writes have been acknowledged.
  public void awaitWrites(int more) {
    int wanted = acknowledged.get() + more;
    Poll.eventually("writes succeed", () -> acknowledged.get() >= wanted || !failures.isEmpty());
    rethrowFailure();
  }

  /// Stops the clients, and fails if one of them got an unexpected reply.
  void stop() {
    close();
    Poll.eventually("the clients stop", () -> threads.stream().noneMatch(Thread::isAlive));
    rethrowFailure();
  }

  private void rethrowFailure() {
    if (!failures.isEmpty()) {
      throw new AssertionError("a client failed: " + failures.peek(), failures.peek());
    }
  }

  @Override
  public void close() {
    isStopped = true;
  }

  /// One client.
  private final class Writer implements Runnable {
    private final String name;
    private final WorkloadConnection connection;
    private final SplittableRandom random;
    private String id = "";

    Writer(String name, WorkloadConnection connection, SplittableRandom random) {
      this.name = name;
      this.connection = connection;
      this.random = random;
    }

    @Override
    public void run() {
      try (connection) {
        for (int n = 0; !isStopped; n++) {
          id = name + "." + n;
          step();
          LockSupport.parkNanos(random.nextLong(MAX_PAUSE.toNanos()));
        }
      } catch (RuntimeException | AssertionError failure) {
        failures.add(failure);
      }
    }

    private void step() {
      switch (random.nextInt(16)) {
        case 0, 1 -> send(Kind.INCR, words("INCR @counter"));
        case 2, 3 -> send(Kind.RPUSH, words("RPUSH @queue #"));
        case 4, 5 -> send(Kind.BLPOP, words("BLPOP @queue 0.1"));
        case 6, 7 -> send(Kind.XADD, words("XADD @stream * id #"));
        case 8, 9 -> consume();
        case 10, 11 ->
            send(
                Kind.EVAL,
                new String[] {"EVAL", SCRIPT, "2", prefix + "eval-list", prefix + "eval-hash", id});
        case 12, 13 -> transaction();
        case 14 ->
            send(Kind.LONG_TTL, words("SET @long:# # EX 864000"), words("PEXPIRETIME @long:#"));
        default -> send(Kind.SHORT_TTL, words("SET @short:# # PX " + random.nextInt(1, 100)));
      }
    }

    private void consume() {
      String read =
          String.format(
              Locale.ROOT,
              "XREADGROUP GROUP %s %s COUNT 1 BLOCK 100 STREAMS @stream >",
              GROUP,
              name);
      List<String> reply = send(Kind.XREADGROUP, words(read));
      if (!reply.isEmpty() && random.nextBoolean()) {
        id = reply.get(1);
        send(Kind.XACK, words("XACK @stream " + GROUP + " #"));
      }
    }

    private void transaction() {
      String value = random.nextInt(TRANSACTIONS_PER_PADDED_ONE) == 0 ? PADDING : "x";
      send(
          Kind.MULTI,
          words("RPUSH @multi-list #"),
          new String[] {"SET", prefix + "padding", value},
          words("DEL @padding"),
          words("HSET @multi-hash # 1"));
    }

    /// Splits a command, in which `@` stands for the key prefix and `#` for the write's ID.
    private String[] words(String command) {
      return command.replace("#", id).replace("@", prefix).split(" ");
    }

    private List<String> send(Kind kind, String[]... commands) {
      Result result = connection.send(commands);
      List<String> reply = List.of();
      if (result.outcome() == Outcome.ACKNOWLEDGED) {
        reply = RespValues.of(result.reply());
        acknowledged.incrementAndGet();
      }
      attempts.add(new WriteAttempt(kind, name, id, result.outcome(), reply));
      return reply;
    }
  }
}
