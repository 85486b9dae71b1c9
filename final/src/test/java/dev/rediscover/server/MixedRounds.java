package dev.rediscover.server;

import static dev.rediscover.lessons.fixture.RealRedis.freePort;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.ServerProcess;
import dev.rediscover.server.testing.faults.ClusterProcesses;
import dev.rediscover.server.testing.faults.MemberReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Kills nodes of a cluster in which each primary of ours has a real redis-server as its replica, and the other way
/// round. In each round one dies, is replaced if it was a primary, and comes back with nothing but its map.
///
/// ```
/// ./course lab mixed-rounds 20
/// ```
///
/// Thread: one.
@SuppressWarnings("try") // An interrupt ends the lab.
final class MixedRounds implements AutoCloseable {
  private static final int PRIMARIES = 3;
  private static final int NODES = 2 * PRIMARIES;
  private static final int SLOTS = 16_384;
  private static final int KEYS_A_ROUND = 30;
  private static final int NODE_TIMEOUT_MILLIS = 5000;

  /// What a node thinks of another one.
  ///
  /// @param role `master` or `slave`
  /// @param primary its id, or `-`
  /// @param slots as `0-99 200`, in their order
  private record Place(String role, String primary, String slots) {}

  private final Path folder;
  private final SplittableRandom random;
  private final int[] ports = new int[NODES];
  private final int[] busPorts = new int[NODES];
  private final AutoCloseable[] nodes = new AutoCloseable[NODES];
  private final List<String> keys = new ArrayList<>();
  private int rounds;
  private int takeovers;

  MixedRounds(Path folder, long seed) throws IOException {
    this.folder = folder;
    random = new SplittableRandom(seed);
    for (int node = 0; node < NODES; node++) {
      ports[node] = freePort();
      busPorts[node] = freePort();
    }
    for (int node = 0; node < NODES; node++) {
      Path own = Files.createDirectories(folder.resolve("" + node));
      Files.writeString(own.resolve("nodes.conf"), NodesConf.of(node, PRIMARIES, ports, busPorts));
      start(node);
    }
    awaitCalm();
  }

  /// 0 and 2 are ours, and the replica of 1; the others are real ones.
  private static boolean isOurs(int node) {
    return node % 2 == 0;
  }

  private void start(int node) throws IOException {
    Path dir = folder.resolve("" + node);
    List<String> flags =
        ClusterProcesses.flags(dir, ports[node], busPorts[node], NODE_TIMEOUT_MILLIS);
    flags.addAll(List.of("--logfile", folder.resolve(node + ".log").toString(), "--save", ""));
    if (isOurs(node)) {
      nodes[node] = ServerProcess.start(flags.toArray(String[]::new));
      return;
    }
    List<String> command = new ArrayList<>(List.of("redis-server"));
    command.addAll(flags);
    Process process = new ProcessBuilder(command).inheritIO().start();
    nodes[node] = () -> process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
  }

  /// A reply, or "" if there was none.
  private String ask(int node, String... words) {
    try (Wire wire = Wire.to(ports[node])) {
      return wire.ask(words);
    } catch (RuntimeException | AssertionError gone) {
      return "";
    }
  }

  /// What a node knows of all.
  private Map<String, Place> places(int node) {
    Map<String, Place> places = new TreeMap<>();
    for (String line : ask(node, "CLUSTER", "NODES").split("\n")) {
      String[] words = line.strip().split(" ");
      if (words.length >= 8) {
        String slots = String.join(" ", List.of(words).subList(8, words.length));
        places.put(words[0], new Place(words[2].replace("myself,", ""), words[3], slots));
      }
    }
    return places;
  }

  /// Whether all serve, think the same of each other, and each primary has a replica that is in sync.
  private boolean isCalm() {
    var maps = new TreeSet<String>();
    int replicas = 0;
    for (int node = 0; node < NODES; node++) {
      maps.add(places(node).toString());
      String info = ask(node, "INFO", "replication");
      replicas += info.contains("role:master") && info.contains("state=online") ? 1 : 0;
      if (!ask(node, "CLUSTER", "INFO").contains("cluster_state:ok")) {
        return false;
      }
    }
    return maps.size() == 1 && replicas == PRIMARIES && slots(0) == SLOTS;
  }

  /// How many slots have an owner, as a node sees it.
  private int slots(int node) {
    String info = ask(node, "CLUSTER", "INFO");
    return Integer.parseInt(info.replaceFirst("(?s).*cluster_slots_ok:(\\d+).*|.*", "0$1"));
  }

  private void awaitCalm() {
    await("all agree and each primary has a replica", this::isCalm);
  }

  private void await(String what, BooleanSupplier isSo) {
    Poll.until(() -> what + "\n" + state(), Duration.ofMinutes(5), isSo);
  }

  private String state() {
    var state = new StringBuilder();
    for (int node = 0; node < NODES; node++) {
      state.append(node).append('\n').append(ask(node, "CLUSTER", "NODES"));
    }
    return state.toString();
  }

  /// Kills a node, waits until the others do without it, starts it again, and waits until all is as it was.
  void round() throws Exception {
    write();
    int victim = random.nextInt(NODES);
    boolean isPrimary = ask(victim, "ROLE").contains("master");
    nodes[victim].close();
    int witness = (victim + 1) % NODES;
    if (isPrimary) {
      await(
          "a replica takes over from node " + victim,
          () -> {
            Place place = places(witness).get(NodesConf.id(victim));
            return place != null && place.slots().isEmpty();
          });
      takeovers++;
    }
    start(victim);
    awaitCalm();
    Poll.until("each key is on one primary and one replica", this::isEachKeyOnTwoNodes);
    rounds++;
  }

  /// Compares keys instead of digests, because Redis computes DEBUG DIGEST in another way.
  private boolean isEachKeyOnTwoNodes() {
    Map<String, Integer> copies = new TreeMap<>();
    for (int port : ports) {
      try (var node = new MemberReader("127.0.0.1:" + port)) {
        node.read("KEYS", "*").forEach(key -> copies.merge(key, 1, Integer::sum));
      }
    }
    return copies.keySet().containsAll(keys) && copies.values().stream().allMatch(n -> n == 2);
  }

  /// Writes some keys that are on a replica afterwards, too.
  private void write() {
    for (int i = 0; i < KEYS_A_ROUND; i++) {
      String key = "round" + rounds + ":" + i;
      for (int node = 0; node < NODES; node++) {
        try (Wire wire = Wire.to(ports[node])) {
          if (wire.ask("SET", key, "1").startsWith("+OK")
              && wire.ask("WAIT", "1", "1000").equals(":1\r\n")) {
            keys.add(key);
          }
        }
      }
    }
  }

  /// How many keys are gone of those that were on two nodes.
  long lost() {
    return keys.stream()
        .filter(key -> {
          for (int node = 0; node < NODES; node++) {
            if (ask(node, "GET", key).equals("$1\r\n1\r\n")) {
              return false;
            }
          }
          return true;
        })
        .count();
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d rounds, %d takeovers; %d slots have an owner, all maps are equal; %d of %d keys are lost",
        rounds,
        takeovers,
        slots(0),
        lost(),
        keys.size());
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable node : nodes) {
      if (node != null) {
        node.close();
      }
    }
  }

  /// @param arguments how many rounds, perhaps a seed
  public static void main(String... arguments) throws Exception {
    long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
    System.out.println("seed " + seed);
    long lost;
    try (var rounds = new MixedRounds(Files.createTempDirectory("mixed-rounds"), seed)) {
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        rounds.round();
        System.out.println(rounds);
      }
      lost = rounds.lost();
    }
    System.exit(lost == 0 ? 0 : 1);
  }
}
