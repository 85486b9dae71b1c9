package dev.rediscover.server;

import dev.rediscover.bytes.Slice;
import dev.rediscover.history.Anomaly;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.faults.Clients;
import dev.rediscover.server.testing.faults.ClusterAudit;
import dev.rediscover.server.testing.faults.ClusterProcesses;
import dev.rediscover.server.testing.faults.MemberAudit;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Moves a slot of a cluster, and kills, freezes and replaces its nodes, while clients use the slot's keys. In each
/// round it judges what they were told.
///
/// A primary that was killed comes back with all that it had acknowledged, since it waits for its disk. But a client may
/// have read what another one was writing, and that may be gone: in such a round only writes are judged, and what is
/// there at the end. If a replica takes over, it may lack what came last: then the history ends, and a new one begins.
///
/// A `MixedWorkload` writes to the same slot. After each round, [MemberAudit] checks its writes on
/// the slot's primary and replica, and [ClusterAudit] checks the other nodes.
///
/// ```
/// ./course lab cluster-rounds 50
/// ```
///
/// Thread: one, besides its clients'.
final class ClusterRounds implements AutoCloseable {
  /// What happens in a round.
  enum Trouble {
    SLOT_MOVED,
    SOURCE_KILLED,
    TARGET_KILLED,
    SOURCE_FROZEN,
    TARGET_FROZEN,
    /// The replica takes over while its primary still serves, and gives back.
    HANDED_OVER,
    /// The primary is gone, and its replica takes over.
    PRIMARY_LOST
  }

  /// How often clients are told something before, during and after it.
  private static final int ANSWERS = 200;

  /// How many writes of the mixed workload are acknowledged before and after the fault.
  private static final int WRITES = 50;

  private static final int TRIES_BETWEEN = 300;
  private static final int NODE_TIMEOUT_MILLIS = 15_000;
  private static final long FREEZE_MILLIS = 1_500;
  private static final String TAG = "grape";
  private static final int SLOT = Slots.of(Slice.of(TAG));

  /// The primary that has a replica.
  private static final int FIRST = 0;

  private final ClusterProcesses cluster;
  private final SplittableRandom random;
  private final MemberAudit audit = new MemberAudit("{" + TAG + "}audit:");
  private int rounds;
  private long answers;

  ClusterRounds(Path folder, long seed) throws IOException {
    cluster = new ClusterProcesses(folder, NODE_TIMEOUT_MILLIS);
    random = new SplittableRandom(seed);
  }

  /// @return what clients were told and nobody can explain, or null
  /// @throws AssertionError if a node lacks a write, or holds data that it must not have
  Anomaly round(Trouble trouble) throws InterruptedException {
    boolean needsReplica = trouble == Trouble.HANDED_OVER || trouble == Trouble.PRIMARY_LOST;
    int from = owner();
    if (needsReplica && from != FIRST) {
      move(from, FIRST);
      from = FIRST;
    }
    int to = (from + 1 + random.nextInt(2)) % ClusterProcesses.PRIMARIES;
    // After a takeover, only the writes that WAIT has confirmed are guaranteed.
    int confirmations = trouble == Trouble.PRIMARY_LOST ? 1 : 0;
    try (var workload = audit.startRound(cluster.seeds(), random.nextLong(), confirmations)) {
      workload.awaitWrites(WRITES);
      Anomaly anomaly = judged(trouble, from, to);
      workload.awaitWrites(WRITES);
      int owner = owner();
      audit.check(workload, ClusterAudit.shardAddresses(cluster, owner));
      ClusterAudit.checkAllNodes(cluster, SLOT, owner);
      return anomaly;
    }
  }

  /// Injects the fault while clients record a history, and checks that history.
  private Anomaly judged(Trouble trouble, int from, int to) throws InterruptedException {
    Clients clients = new Clients("{" + TAG + "}round" + ++rounds + ":", cluster.seeds());
    clients.begin();
    clients.await(ANSWERS);
    if (trouble == Trouble.PRIMARY_LOST) {
      return lose(clients);
    }
    happens(trouble, from, to);
    clients.await(ANSWERS);
    clients.end();
    answers += clients.answers();
    boolean isKilled = trouble == Trouble.SOURCE_KILLED || trouble == Trouble.TARGET_KILLED;
    return isKilled ? clients.judgeWrites() : clients.judge();
  }

  private void happens(Trouble trouble, int from, int to) throws InterruptedException {
    if (trouble == Trouble.HANDED_OVER) {
      handOver(FIRST, ClusterProcesses.REPLICA);
      handOver(ClusterProcesses.REPLICA, FIRST);
      return;
    }
    askToMove(from, to);
    LockSupport.parkNanos(random.nextLong(30) * 1_000_000);
    switch (trouble) {
      case SOURCE_KILLED -> cluster.restart(from);
      case TARGET_KILLED -> cluster.restart(to);
      case SOURCE_FROZEN -> cluster.freeze(from, FREEZE_MILLIS);
      case TARGET_FROZEN -> cluster.freeze(to, FREEZE_MILLIS);
      default -> {}
    }
    cluster.awaitAll();
    move(from, to);
  }

  /// The replica takes over, and the old primary comes back as a replica until it takes over in turn.
  private Anomaly lose(Clients clients) throws InterruptedException {
    cluster.kill(FIRST);
    clients.end();
    answers += clients.answers();
    cluster.ask(ClusterProcesses.REPLICA, "CLUSTER", "FAILOVER", "TAKEOVER");
    Anomaly anomaly = clients.judgeAfterLoss();
    cluster.restart(FIRST);
    await(() -> "the old primary follows", () -> !isPrimary(FIRST));
    handOver(ClusterProcesses.REPLICA, FIRST);
    cluster.awaitAll();
    return anomaly;
  }

  /// Makes a replica the primary, and waits until the old one follows it.
  private void handOver(int from, int to) {
    int[] tries = new int[1];
    String[] said = {""};
    await(
        () ->
            String.format(
                Locale.ROOT, "node %d takes over from %d (it said %s)", to, from, said[0]),
        () -> {
          if (isPrimary(to)) {
            return !isPrimary(from);
          }
          // Whoever asks again begins again.
          if (tries[0]++ % TRIES_BETWEEN == 0) {
            said[0] = cluster.ask(to, "CLUSTER", "FAILOVER");
          }
          return false;
        });
  }

  private boolean isPrimary(int node) {
    return cluster.ask(node, "ROLE").contains("master");
  }

  private void askToMove(int from, int to) {
    cluster.ask(from, ClusterFolder.migrateSlots(SLOT, SLOT, NodesConf.id(to)));
  }

  /// Moves the slot, whatever became of an earlier wish.
  private void move(int from, int to) {
    await(
        () -> "the slot is on node " + to,
        () -> {
          if (serves(to)) {
            return true;
          }
          askToMove(from, to);
          return false;
        });
  }

  private boolean serves(int node) {
    String answer = cluster.ask(node, "GET", "{" + TAG + "}");
    return !answer.startsWith("MOVED") && !answer.startsWith("CLUSTERDOWN");
  }

  private int owner() {
    int[] owner = new int[1];
    await(
        () -> "a node has the slot",
        () -> {
          for (int node = 0; node < ClusterProcesses.PRIMARIES; node++) {
            if (serves(node)) {
              owner[0] = node;
              return true;
            }
          }
          return false;
        });
    return owner[0];
  }

  /// Asks again and again. Who isn't there can't say yes.
  private void await(Supplier<String> what, BooleanSupplier question) {
    Poll.until(
        what,
        Duration.ofMinutes(4),
        () -> {
          try {
            return question.getAsBoolean();
          } catch (UncheckedIOException notThere) {
            // It may come back.
            return false;
          }
        });
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%d rounds, %,d answers", rounds, answers);
  }

  @Override
  public void close() {
    cluster.close();
  }

  /// @param arguments how many rounds, perhaps a seed
  public static void main(String... arguments) throws IOException, InterruptedException {
    long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
    System.out.println("seed " + seed);
    var random = new SplittableRandom(seed);
    List<Trouble> troubles = List.of(Trouble.values());
    Anomaly anomaly = null;
    try (var rounds = new ClusterRounds(Files.createTempDirectory("cluster-rounds"), seed)) {
      for (int i = 0; i < Integer.parseInt(arguments[0]) && anomaly == null; i++) {
        Trouble trouble = troubles.get(random.nextInt(troubles.size()));
        System.out.print(trouble + ": ");
        anomaly = rounds.round(trouble);
        System.out.println(rounds);
      }
    }
    System.out.println(anomaly == null ? "All answers can be explained." : anomaly);
    System.exit(anomaly == null ? 0 : 1);
  }
}
