package dev.rediscover.design.kvstore;

import dev.rediscover.design.support.LabServer;
import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.embedded.Rediscover;
import dev.rediscover.embedded.RediscoverNode;
import dev.rediscover.lessons.fixture.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.params.SetParams;

/// A primary with the replicas 1 to 4, the faults to inject, and a timeline of what happened.
final class FailoverScenario implements AutoCloseable {
  final List<String> timeline = new ArrayList<>();
  final SequenceDiagram diagram =
      new SequenceDiagram(
          ReplicaGroup.class, "Client", "Primary", "R1", "R2", "R3", "R4", "Controller");

  private final LabServer server = new LabServer(Rediscover.builder().replicas(4));

  /// The scenario's own connections to the nodes, which the diagram does not show.
  private final List<Jedis> operators =
      server.redis().nodes().stream().map(node -> new Jedis(node.uri(), 0)).toList();

  private Consumer<List<String>> duringPut = _ -> {};
  private final Jedis client = server.connect(command -> duringPut.accept(command));

  /// Each key's last acknowledged value, and the later values whose outcome is unknown.
  private final Map<String, Set<String>> allowed = new TreeMap<>();

  private int writes;

  FailoverScenario() {
    diagram.name(node(0), "Primary");
    IntStream.of(1, 2, 3, 4).forEach(replica -> diagram.name(node(replica), "R" + replica));
  }

  /// The primary is cut off from every replica, takes a write and crashes.
  Optional<Jedis> isolatedPrimary() {
    cutOff(1, 2, 3, 4);
    put();
    crashPrimary();
    return failOver(1, 2, 3);
  }

  /// Of the replicas that the controller reaches, only one has the last write.
  Optional<Jedis> laggingReplicas() {
    cutOff(1, 3);
    putUntilAcknowledged();
    crashPrimary();
    return failOver(1, 2, 3);
  }

  Optional<Jedis> falseSuspicion() {
    return falseSuspicionAmong(1, 2, 3);
  }

  /// The controller is wrong about the primary, which takes a write before each replica is
  /// detached, and more afterwards.
  Optional<Jedis> falseSuspicionAmong(int... replicas) {
    timeline.add("the controller suspects the primary, which is still running");
    Optional<Jedis> promoted = failOver(_ -> putUnlessFenced(), replicas);
    passADay();
    putUnlessFenced();
    return promoted;
  }

  /// At the last moment before `holder` is detached, a write reaches only it and replica 4. If it
  /// is never detached, the write follows the failover.
  Optional<Jedis> lastMomentWrite(int holder) {
    putUntilAcknowledged();
    awaitReplication();
    IntConsumer write =
        replica -> {
          if (replica == holder && followsOldPrimary(holder)) {
            timeline.add("the failover has begun, but replica " + holder + " is not detached yet");
            cutOff(IntStream.of(1, 2, 3).filter(other -> other != holder).toArray());
            putUnlessFenced();
          }
        };
    Optional<Jedis> promoted = failOver(write, 1, 2, 3);
    write.accept(holder);
    return promoted;
  }

  /// The reachable replicas have no link to the primary during the failover, but regain it later.
  Optional<Jedis> healedPartition() {
    cutOff(1, 2, 3);
    Optional<Jedis> promoted = failOver(1, 2, 3);
    heal(1, 2, 3);
    if (oldPrimaryRegainsQuorum()) {
      putUntilAcknowledged();
    }
    return promoted;
  }

  /// Waits until two replicas acknowledge the old primary's writes, if two still follow it.
  private boolean oldPrimaryRegainsQuorum() {
    if (followers() < 2) {
      return false;
    }
    operators.getFirst().incr("another-client");
    long limit = Duration.ofSeconds(WaitLimit.seconds()).toMillis() / 2;
    return operators.getFirst().waitReplicas(2, limit) >= 2;
  }

  /// A put times out, and the caller repeats it on another connection. If the first call sends a
  /// command after its wait, the retry overtakes that command.
  Optional<Jedis> overtakingRetry() {
    var retried = new AtomicBoolean();
    Runnable retry =
        () -> {
          if (!retried.getAndSet(true)) {
            resume(2, 3, 4);
            awaitReplication();
            timeline.add("a put has waited in vain, and is repeated on another connection");
            putUntilAcknowledged(server.connect(), "order:1", "paid");
          }
        };
    afterWait(retry);
    stall(2, 3, 4);
    put("order:1", "paid");
    retry.run();
    awaitReplication();
    crashPrimary();
    return failOver(1, 2, 3);
  }

  /// Tries several times, so that a replica that was merely disconnected can reconnect.
  private void putUnlessFenced() {
    long followers = followers();
    for (int attempt = 0; followers >= 2 && attempt < 4; attempt++) {
      if (put()) {
        return;
      }
    }
  }

  private long followers() {
    return IntStream.of(1, 2, 3, 4).filter(this::followsOldPrimary).count();
  }

  private boolean followsOldPrimary(int replica) {
    String line = "master_port:" + node(0).port();
    return operators.get(replica).info("replication").lines().anyMatch(line::equals);
  }

  /// Shows each command of later puts to a hook before it is sent.
  void duringPut(Consumer<List<String>> hook) {
    duringPut = hook;
  }

  /// Runs an action before each command, other than WAIT, that follows the next WAIT.
  void afterWait(Runnable action) {
    var waited = new AtomicBoolean();
    duringPut(command -> {
      if (command.getFirst().equals("WAIT")) {
        waited.set(true);
      } else if (waited.get()) {
        action.run();
      }
    });
  }

  private void resume(int... replicas) {
    Arrays.stream(replicas).forEach(replica -> operators.get(replica).clientUnpause());
    timeline.add("replicas " + Arrays.toString(replicas) + " apply writes again");
  }

  void stall(int... replicas) {
    for (int replica : replicas) {
      operators.get(replica).clientPause(Duration.ofHours(1).toMillis(), ClientPauseMode.WRITE);
    }
    timeline.add("replicas " + Arrays.toString(replicas) + " stay connected but apply no writes");
  }

  /// Waits until the primary knows that all four replicas have every write.
  void awaitAllAcknowledgements() {
    operators.getFirst().incr("another-client");
    operators.getFirst().waitReplicas(4, 0);
  }

  void storeForAnHour(String key) {
    operators.getFirst().set(key, "reserved", SetParams.setParams().ex(3_600));
    timeline.add("another client stores " + key + " with a TTL of one hour");
  }

  void passADay() {
    server.clock().advance(Duration.ofDays(1));
    timeline.add("a day passes");
  }

  void cutOff(int... replicas) {
    Arrays.stream(replicas).forEach(replica -> node(replica).partition());
    timeline.add("replicas " + Arrays.toString(replicas) + " lose their link to the primary");
    diagram.note(timeline.getLast());
  }

  private void heal(int... replicas) {
    Arrays.stream(replicas).forEach(replica -> node(replica).heal());
    timeline.add("replicas " + Arrays.toString(replicas) + " can reach the primary again");
  }

  void crashPrimary() {
    node(0).stop();
    timeline.add("the primary crashes");
  }

  /// Waits until the connected replicas have every write.
  void awaitReplication() {
    server.redis().awaitReady();
  }

  /// Writes a new key.
  boolean put() {
    return put("order:" + ++writes, "paid");
  }

  boolean put(String key, String value) {
    return put(client, key, value);
  }

  boolean putOnAnotherConnection(String key, String value) {
    timeline.add("the caller opens another connection");
    return put(server.connect(), key, value);
  }

  private boolean put(Jedis connection, String key, String value) {
    boolean ok = diagram.call("Client", () -> ReplicaGroup.put(connection, key, value));
    diagram.note("Client", ok ? "is told: stored" : "is told: unknown");
    if (ok) {
      allowed.put(key, new HashSet<>(Set.of(value)));
    } else if (allowed.containsKey(key)) {
      allowed.get(key).add(value);
    }
    timeline.add("put " + key + (ok ? " is acknowledged" : " is not acknowledged"));
    return ok;
  }

  boolean putUntilAcknowledged() {
    return putUntilAcknowledged("order:" + ++writes, "paid");
  }

  boolean putUntilAcknowledged(String key, String value) {
    return putUntilAcknowledged(client, key, value);
  }

  /// Retries, because a correct write can time out on a loaded machine.
  private boolean putUntilAcknowledged(Jedis connection, String key, String value) {
    long end = System.nanoTime() + Duration.ofSeconds(WaitLimit.seconds()).toNanos() / 4;
    for (int attempt = 1; !put(connection, key, value); attempt++) {
      if (attempt == 20 || System.nanoTime() - end > 0) {
        return false;
      }
    }
    return true;
  }

  Optional<Jedis> failOver(int... replicas) {
    return failOver(_ -> {}, replicas);
  }

  private Optional<Jedis> failOver(IntConsumer beforeDetaching, int... replicas) {
    List<Jedis> reachable = new ArrayList<>();
    for (int replica : replicas) {
      reachable.add(
          server.connect(
              node(replica),
              command -> {
                if (command.getFirst().matches("REPLICAOF|SLAVEOF")) {
                  beforeDetaching.accept(replica);
                }
              }));
    }
    Optional<Jedis> promoted =
        diagram.call("Controller", () -> ReplicaGroup.failOver(new ArrayList<>(reachable)));
    String outcome =
        promoted.map(it -> "promotes " + replicas[reachable.indexOf(it)]).orElse("is refused");
    timeline.add("failover among " + Arrays.toString(replicas) + " " + outcome);
    diagram.note("Controller", outcome);
    return promoted;
  }

  /// A connection to the original primary.
  Jedis primary() {
    return operators.getFirst();
  }

  boolean isPrimary(int replica) {
    return operators.get(replica).info("replication").contains("role:master");
  }

  /// The keys whose last acknowledged write the new primary lacks.
  List<String> lost(Jedis newPrimary) {
    return allowed.keySet().stream()
        .filter(key -> !allowed.get(key).contains(newPrimary.get(key)))
        .toList();
  }

  private RediscoverNode node(int index) {
    return server.redis().nodes().get(index);
  }

  @Override
  public void close() {
    operators.forEach(Jedis::close);
    server.close();
  }
}
