package dev.rediscover.server;

import dev.rediscover.bytes.Slice;
import dev.rediscover.client.ClientSettings;
import dev.rediscover.client.ClusterClient;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.faults.ClusterAudit;
import dev.rediscover.server.testing.faults.ClusterProcesses;
import dev.rediscover.server.testing.faults.SlotMove;
import dev.rediscover.server.testing.faults.SlotMove.Step;
import dev.rediscover.server.testing.faults.SlotWriter;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/// Moves slots between two nodes of a cluster while clients write, and kills or freezes a node in the middle: all
/// that was acknowledged must be there afterwards, and the replica must have it, too.
///
/// ```
/// ./course lab slot-move-rounds 50
/// ```
///
/// Thread: one, besides its clients'.
final class SlotMoveRounds implements AutoCloseable {
  /// Who gets into trouble.
  enum Victim {
    SOURCE,
    TARGET,
    REPLICA
  }

  /// What happens to it.
  enum Fault {
    KILLED,
    FROZEN
  }

  private static final int WRITERS = 3;
  private static final int HASH_FIELDS = 20_000;
  private static final int FIELDS_AT_ONCE = 5_000;
  private static final long FREEZE_MILLIS = 2_500;
  private static final List<String> TAGS = List.of("b", "grape", "x1");

  private final ClusterProcesses cluster;
  private final ClusterClient client;
  private final SplittableRandom random;
  private final List<SlotWriter> writers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final int[] owners = new int[TAGS.size()];
  private int rounds;

  SlotMoveRounds(Path folder, long seed) throws IOException {
    random = new SplittableRandom(seed);
    cluster = new ClusterProcesses(folder);
    client =
        ClusterClient.connect(
            ClientSettings.of(cluster.seeds().toArray(String[]::new))
                .timeout(Duration.ofSeconds(20))
                .replyTimeout(Duration.ofSeconds(5)));
    for (int i = 0; i < TAGS.size(); i++) {
      owners[i] = slot(i) * ClusterProcesses.PRIMARIES / Slots.COUNT;
      fill("{" + TAGS.get(i) + "}hash");
    }
    for (int i = 0; i < WRITERS; i++) {
      writers.add(new SlotWriter(i, client, TAGS, random.nextLong()));
      threads.add(Thread.ofPlatform().start(writers.getLast()));
    }
  }

  private static int slot(int tag) {
    return Slots.of(Slice.of(TAGS.get(tag)));
  }

  private void fill(String hash) {
    for (int from = 0; from < HASH_FIELDS; from += FIELDS_AT_ONCE) {
      List<String> words = new ArrayList<>(List.of("HSET", hash));
      for (int field = from; field < from + FIELDS_AT_ONCE; field++) {
        words.add("field" + field);
        words.add("a value that takes some room");
      }
      client.call(words.toArray(String[]::new));
    }
  }

  /// Moves a slot, with a fault that chance picks.
  void round() throws InterruptedException {
    round(
        Step.values()[random.nextInt(Step.values().length)],
        Victim.values()[random.nextInt(Victim.values().length)],
        random.nextInt(4) == 0 ? Fault.FROZEN : Fault.KILLED,
        random.nextInt(30));
  }

  /// Moves a slot.
  ///
  /// @param step after which the fault comes
  /// @param delayMillis how long after
  void round(Step step, Victim victim, Fault fault, int delayMillis) throws InterruptedException {
    int tag = random.nextInt(TAGS.size());
    int from = owners[tag];
    int to =
        (from + 1 + random.nextInt(ClusterProcesses.PRIMARIES - 1)) % ClusterProcesses.PRIMARIES;
    int node =
        switch (victim) {
          case SOURCE -> from;
          case TARGET -> to;
          case REPLICA -> ClusterProcesses.REPLICA;
        };
    Thread[] trouble = new Thread[1];
    SlotMove move =
        new SlotMove(
            cluster,
            slot(tag),
            from,
            to,
            done -> {
              if (done == step && trouble[0] == null) {
                trouble[0] = Thread.ofPlatform().start(() -> harm(node, fault, delayMillis));
              }
            });
    move.run();
    if (trouble[0] != null) {
      trouble[0].join();
    }
    owners[tag] = to;
    cluster.awaitAll();
    rounds++;
  }

  private void harm(int node, Fault fault, int delayMillis) {
    try {
      Thread.sleep(delayMillis);
      if (fault == Fault.KILLED) {
        cluster.restart(node);
      } else {
        cluster.freeze(node, FREEZE_MILLIS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// Stops the writers and looks what is there.
  ///
  /// @return what is wrong, or null
  String compare() throws InterruptedException {
    // A full resynchronization hides earlier damage, so the replica must also apply some writes.
    long wanted = writes() + 100;
    Poll.within(Duration.ofSeconds(30), () -> writes() >= wanted);
    writers.forEach(SlotWriter::stop);
    for (Thread thread : threads) {
      thread.join();
    }
    for (SlotWriter writer : writers) {
      String violation = writer.compare();
      if (violation != null) {
        return violation;
      }
    }
    return compareAllNodes();
  }

  /// The writers have checked the primaries, so an equal digest covers the replica.
  private String compareAllNodes() {
    try {
      for (int tag = 0; tag < TAGS.size(); tag++) {
        ClusterAudit.checkAllNodes(cluster, slot(tag), owners[tag]);
      }
      return null;
    } catch (AssertionError violation) {
      return violation.getMessage();
    }
  }

  long writes() {
    return writers.stream().mapToLong(SlotWriter::writes).sum();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d slots moved with a fault in the middle, %d writes acknowledged",
        rounds,
        writes());
  }

  @Override
  public void close() {
    writers.forEach(SlotWriter::stop);
    client.close();
    cluster.close();
  }

  /// Every half-state with every fault, then as many rounds as are wanted with faults that chance picks.
  ///
  /// @param arguments how many rounds, perhaps a seed
  public static void main(String... arguments) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("slot-moves");
    long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
    System.out.println("seed " + seed);
    try (SlotMoveRounds rounds = new SlotMoveRounds(folder, seed)) {
      for (Step step : Step.values()) {
        for (Victim victim : Victim.values()) {
          for (Fault fault : Fault.values()) {
            rounds.round(step, victim, fault, 0);
            System.out.println(step + " " + victim + " " + fault + ": " + rounds);
          }
        }
      }
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        rounds.round();
        if (i % 10 == 9) {
          System.out.println(rounds);
        }
      }
      String violation = rounds.compare();
      System.out.println(rounds + ": " + (violation == null ? "none lost" : violation));
      if (violation != null) {
        throw new AssertionError(violation + ". The data folders are in " + folder);
      }
    }
    FileTrees.delete(folder);
  }
}
