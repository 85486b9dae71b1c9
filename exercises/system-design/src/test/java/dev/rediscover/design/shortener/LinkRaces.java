package dev.rediscover.design.shortener;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import redis.clients.jedis.Jedis;

/// Interleaves the operations of up to four servers on one link, and then compares what another
/// server resolves with the database.
final class LinkRaces implements AutoCloseable {
  static final String OLD = "https://old.example";
  static final String NEW = "https://new.example";
  static final String OTHER = "https://other.example";

  /// Bounds the schedules of a design in which one server waits for the other.
  private static final int MAX_STEPS = 10;

  /// Less than the minute that the contract allows, because real time passes too.
  private static final Duration STALL = Duration.ofSeconds(50);

  /// The link's state before a schedule.
  enum Start {
    UNKNOWN,
    UNCACHED,
    CACHED
  }

  /// One schedule, and its result.
  ///
  /// @param invented what overlapping reads returned although the link never had that target
  /// @param cached whether the link was served without a query after one further read
  record Outcome(
      List<String> timeline,
      String stored,
      String resolved,
      List<String> invented,
      boolean cached) {
    boolean isStale() {
      return !Objects.equals(stored, resolved);
    }
  }

  final LabServer server = new LabServer();
  final FakeLinkDatabase database = new FakeLinkDatabase();

  private final Map<String, Jedis> connections = new HashMap<>();
  private final Jedis observer = server.connect();
  private final WritePolicy policy;
  private int codes;

  LinkRaces(WritePolicy policy) {
    this.policy = policy;
  }

  /// A reads the old row and stalls, B updates the link, and A continues.
  Outcome slowReader() {
    try (var run = new Schedule(Start.UNCACHED, "A", "Redis", "Database", "B")) {
      SteppedCall<String> reader = run.resolve("A");
      reader.advanceTo(FakeLinkDatabase.READ::equals);
      reader.step();
      run.diagram.stall("A");
      SteppedCall<String> writer = run.update("B", NEW);
      // Outlast a writer that sleeps and deletes again, but not one that waits for the reader.
      long end = System.nanoTime() + Duration.ofSeconds(2).toNanos();
      while (!writer.isDone() && writer.steps().size() < MAX_STEPS && System.nanoTime() - end < 0) {
        writer.step();
      }
      return run.finish();
    }
  }

  List<Outcome> readAgainstWrite(Start start) {
    return explore(start, run -> run.resolve("A"), run -> run.update("B", NEW));
  }

  List<Outcome> writeAgainstWrite(Start start) {
    return explore(start, run -> run.update("A", OTHER), run -> run.update("B", NEW));
  }

  /// While A resolves the link, B updates it and then C starts to resolve it.
  List<Outcome> twoReadsAroundAWrite() {
    return explore(
        Start.UNCACHED,
        run -> run.resolve("A"),
        run -> {
          run.update("B", NEW).advance(MAX_STEPS);
          return run.resolve("C");
        });
  }

  /// A stalls before each of its steps, and B updates the link during one of these stalls.
  List<Outcome> longStalls(Start start, Function<Schedule, SteppedCall<String>> onA) {
    List<Outcome> outcomes = new ArrayList<>();
    boolean more = true;
    for (int point = 1; more && point <= MAX_STEPS; point++) {
      try (var run = new Schedule(start, "A", "Redis", "Database", "B")) {
        SteppedCall<String> slow = onA.apply(run);
        for (int i = 0; i < point; i++) {
          run.passTime();
          more = slow.advance(1);
        }
        SteppedCall<String> writer = run.update("B", NEW);
        writer.advance(MAX_STEPS);
        run.passTime();
        // A lock that B was waiting for may have expired now. B may be asleep between attempts.
        writer.advance(5 * MAX_STEPS);
        for (int i = 0; i < MAX_STEPS && writer.isDone() && slow.advance(1); i++) {
          run.passTime();
        }
        outcomes.add(run.finish());
      }
    }
    return outcomes;
  }

  /// A key from earlier calls expires while A stalls, either before or after B's update.
  List<Outcome> stallsAcrossAnExpiry(int rank, Function<Schedule, SteppedCall<String>> onA) {
    List<Outcome> outcomes = new ArrayList<>();
    boolean more = true;
    for (int point = 1; more && point <= MAX_STEPS; point++) {
      for (int variant = 0; variant < 4; variant++) {
        boolean expiresFirst = variant < 2;
        observer.flushAll();
        try (var run = new Schedule(Start.UNCACHED, "A", "Redis", "Database", "B")) {
          run.update("B", OLD + "/2").finish();
          if (variant % 2 == 0) {
            run.resolve("A").finish();
          }
          run.approachExpiry(rank);
          more = onA.apply(run).advance(point);
          if (expiresFirst) {
            run.passTime();
          }
          run.update("B", NEW).advance(MAX_STEPS);
          if (!expiresFirst) {
            run.passTime();
          }
          outcomes.add(run.finish());
        }
      }
    }
    return outcomes;
  }

  /// Two readers and two writers take random turns. One writer may restore the original target.
  Outcome randomTurns(Start start, Random random) {
    try (var run = new Schedule(start, "A", "C", "Redis", "Database", "B", "D")) {
      List<SteppedCall<String>> calls =
          List.of(
              run.resolve("A"),
              run.update("B", NEW),
              run.resolve("C"),
              run.update("D", random.nextBoolean() ? OLD : OTHER));
      for (int turn = 0; turn < MAX_STEPS; turn++) {
        calls.get(random.nextInt(calls.size())).advance(1 + random.nextInt(3));
      }
      return run.finish();
    }
  }

  /// Returns the database's target after Redis lost its data just after an update.
  String storedAfterCacheLoss() {
    String code = newCode(Start.UNCACHED);
    policy.update(observer, database, code, NEW);
    observer.flushAll();
    policy.runWorker(observer, database);
    return database.url(code);
  }

  /// Tries each schedule in which one operation takes some steps, another takes some, and both
  /// finish in that order.
  private List<Outcome> explore(
      Start start,
      Function<Schedule, SteppedCall<String>> first,
      Function<Schedule, SteppedCall<String>> second) {
    List<Outcome> outcomes = new ArrayList<>();
    boolean moreOfFirst = true;
    for (int i = 0; moreOfFirst && i <= MAX_STEPS; i++) {
      boolean moreOfSecond = true;
      for (int j = 1; moreOfSecond && j <= MAX_STEPS; j++) {
        try (var run = new Schedule(start, "A", "C", "Redis", "Database", "B")) {
          moreOfFirst = first.apply(run).advance(i);
          moreOfSecond = second.apply(run).advance(j);
          outcomes.add(run.finish());
        }
      }
    }
    return outcomes;
  }

  String newCode(Start start) {
    String code = "c" + ++codes;
    // The next writes cross from version 999 to 1000, where numeric and text order differ.
    int version =
        switch (start) {
          case UNKNOWN -> 0;
          case UNCACHED -> 999;
          case CACHED -> 998;
        };
    for (int i = 0; i < version; i++) {
      database.write(code, OLD);
    }
    if (start == Start.CACHED) {
      policy.resolve(observer, database, code);
    }
    return code;
  }

  /// The overlapping operations on one new link.
  final class Schedule implements AutoCloseable {
    private final String code;
    private final SequenceDiagram diagram;
    private final List<SteppedCall<String>> calls = new ArrayList<>();
    private final List<String> targets = new ArrayList<>();

    private Schedule(Start start, String... lifelines) {
      code = newCode(start);
      diagram = new SequenceDiagram(LinkService.class, lifelines);
      targets.add(database.url(code));
    }

    SteppedCall<String> resolve(String name) {
      return start(name, redis -> policy.resolve(redis, database, code));
    }

    SteppedCall<String> update(String name, String url) {
      targets.add(url);
      return start(
          name,
          redis -> {
            policy.update(redis, database, code, url);
            return url;
          });
    }

    private SteppedCall<String> start(String name, Function<Jedis, String> operation) {
      Jedis redis = connections.computeIfAbsent(name, _ -> server.connect());
      calls.add(SteppedCall.start(diagram.as(name, () -> operation.apply(redis))));
      return calls.getLast();
    }

    private void passTime() {
      server.clock().advance(STALL);
      diagram.note(STALL.toSeconds() + " seconds pass");
    }

    /// Moves the clock to shortly before the expiry of the key whose TTL has this rank, if any.
    private void approachExpiry(int rank) {
      long margin = STALL.toSeconds() / 2;
      var ttls = observer.keys("*").stream().mapToLong(observer::ttl).filter(ttl -> ttl > margin);
      long seconds = ttls.sorted().skip(rank).findFirst().orElse(margin) - margin;
      server.clock().advance(Duration.ofSeconds(seconds));
      diagram.note(seconds + " seconds pass");
    }

    private Outcome finish() {
      calls.forEach(call -> call.advance(MAX_STEPS));
      SteppedCall.finishAll(calls);
      List<String> invented =
          calls.stream().map(SteppedCall::finish).filter(url -> !targets.contains(url)).toList();
      policy.runWorker(observer, database);
      String resolved = policy.resolve(observer, database, code);
      int reads = database.reads.get();
      policy.resolve(observer, database, code);
      boolean cached = database.reads.get() == reads;
      return new Outcome(diagram.lines(), database.url(code), resolved, invented, cached);
    }

    @Override
    public void close() {
      calls.forEach(SteppedCall::close);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
