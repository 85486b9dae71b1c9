package dev.rediscover.server;

import static dev.rediscover.lessons.fixture.RealRedis.freePort;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.ServerProcess;
import dev.rediscover.server.testing.faults.ClusterProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/// Moves slots between two nodes of three while clients count up keys, kills one of the two with kill -9 in the
/// middle, starts it again, and looks whether each acknowledged write is there.
///
/// ```
/// ./course lab move-kill-rounds 50
/// ```
///
/// Thread: one, besides its clients'.
final class MoveKillRounds implements AutoCloseable {
  private static final int NODES = 3;
  private static final int CLIENTS = 3;
  private static final int KEYS = 40;
  private static final int LAST_SLOT = 9999;

  /// What is known of a key: so many were acknowledged, and so many may have happened besides.
  private static final class Count {
    private int acknowledged;
    private int unsure;
  }

  private final Path folder;
  private final SplittableRandom random;
  private final int[] ports = new int[NODES];
  private final int[] busPorts = new int[NODES];
  private final ServerProcess[] nodes = new ServerProcess[NODES];
  private final Map<String, Count> counts = new ConcurrentHashMap<>();
  private volatile boolean isOver;
  private int rounds;
  private int moved;
  private long lost;

  MoveKillRounds(Path folder, long seed) {
    this.folder = folder;
    random = new SplittableRandom(seed);
  }

  /// Starts the nodes and brings them together.
  void begin() throws IOException, InterruptedException {
    for (int node = 0; node < NODES; node++) {
      ports[node] = freePort();
      busPorts[node] = freePort();
      start(node);
    }
    // Each keeps some: who has none left becomes a replica.
    ask(0, "CLUSTER", "ADDSLOTSRANGE", "0", "" + LAST_SLOT, "16000", "16383");
    ask(1, "CLUSTER", "ADDSLOTSRANGE", "" + (LAST_SLOT + 1), "14000");
    ask(2, "CLUSTER", "ADDSLOTSRANGE", "14001", "15999");
    for (int node = 0; node < NODES; node++) {
      ask(node, "CLUSTER", "SET-CONFIG-EPOCH", "" + (node + 1));
    }
    for (int node = 1; node < NODES; node++) {
      ask(0, "CLUSTER", "MEET", "127.0.0.1", "" + ports[node], "" + busPorts[node]);
    }
    await("all serve", this::isCalm);
    ask(0, "DEBUG", "POPULATE", "20000");
  }

  private void start(int node) throws IOException {
    Path dir = Files.createDirectories(folder.resolve("" + node));
    List<String> flags = ClusterProcesses.flags(dir, ports[node], busPorts[node], 3000);
    flags.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    flags.addAll(List.of("--enable-debug-command", "yes"));
    nodes[node] = ServerProcess.start(flags.toArray(String[]::new));
    nodes[node].port();
  }

  private String ask(int node, String... words) {
    return Replies.ask(ports[node], words);
  }

  /// For whoever looks why a round does not end.
  private String state() {
    StringBuilder all = new StringBuilder();
    for (int node = 0; node < NODES; node++) {
      all.append(ask(node, "CLUSTER", "INFO").lines().skip(1).findFirst().orElse(""));
      all.append('\n').append(ask(node, "CLUSTER", "NODES"));
      all.append(ask(node, "CLUSTER", "GETSLOTMIGRATIONS").lines().limit(50).toList());
      all.append('\n');
    }
    return all.toString();
  }

  private void await(String what, BooleanSupplier isSo) {
    Poll.until(() -> what + ". " + state(), Poll.limit(3), isSo);
  }

  /// Whether all nodes serve, agree on who has the slots, and move none.
  private boolean isCalm() {
    String owner = null;
    for (int node = 0; node < NODES; node++) {
      String its = owner(node);
      boolean isOk = ask(node, "CLUSTER", "INFO").contains("cluster_state:ok");
      boolean moves =
          ask(node, "CLUSTER", "GETSLOTMIGRATIONS")
              .matches("(?s).*\r\n(connecting|snapshot|stream|paused|given)\r\n.*");
      if (!isOk || moves || owner != null && !owner.equals(its)) {
        return false;
      }
      owner = its;
    }
    return true;
  }

  /// The id of the node that has slot 0, as another one sees it.
  private String owner(int node) {
    String slots =
        ask(node, "CLUSTER", "NODES").replaceAll("(?s).*?([0-9a-f]{40}) [^\n]* 0-.*", "$1");
    return slots.length() == 40 ? slots : "";
  }

  /// A client: counts up keys of its own until the round is over.
  private void count(int client) {
    int node = 0;
    Wire wire = null;
    for (int i = 0; !isOver; i++) {
      String key = "client" + client + ":" + i % KEYS;
      Count count = counts.computeIfAbsent(key, _ -> new Count());
      boolean isSent = false;
      try {
        wire = wire == null ? Wire.to(ports[node]) : wire;
        isSent = true;
        String reply = wire.ask("INCR", key);
        if (reply.startsWith(":")) {
          count.acknowledged++;
        } else if (reply.startsWith("-MOVED")) {
          node = node(reply);
          wire.close();
          wire = null;
        }
      } catch (RuntimeException | AssertionError gone) {
        count.unsure += isSent ? 1 : 0;
        wire = null;
        node = (node + 1) % NODES;
      }
    }
    if (wire != null) {
      wire.close();
    }
  }

  private int node(String moved) {
    for (int node = 0; node < NODES; node++) {
      if (moved.strip().endsWith(":" + ports[node])) {
        return node;
      }
    }
    throw new AssertionError(moved);
  }

  /// Moves the slots, kills one of the two nodes, starts it again, and compares.
  void round() throws IOException, InterruptedException {
    isOver = false;
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      clients.add(Thread.ofPlatform().daemon().start(() -> count(client)));
    }
    String before = owner(0);
    int from = before.equals(id(0)) ? 0 : 1;
    Thread.sleep(random.nextInt(100));
    String said = ask(from, ClusterFolder.migrateSlots(0, LAST_SLOT, id(1 - from)));
    if (!said.startsWith("+")) {
      throw new AssertionError(said);
    }
    Thread.sleep(random.nextInt(random.nextBoolean() ? 100 : 3000));
    int victim = random.nextInt(2);
    nodes[victim].close();
    Thread.sleep(random.nextInt(3) * 1000);
    start(victim);
    await("all serve again", this::isCalm);
    isOver = true;
    for (Thread client : clients) {
      client.join();
    }
    moved += owner(0).equals(before) ? 0 : 1;
    rounds++;
    compare();
    Poll.until("no key is on two nodes", this::isEachKeyOnOneNode);
  }

  private boolean isEachKeyOnOneNode() {
    List<String> keys = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      keys.addAll(RespValues.of(ask(node, "KEYS", "client*")));
    }
    return keys.stream().distinct().count() == keys.size();
  }

  private String id(int node) {
    return ask(node, "CLUSTER", "MYID").replaceAll("(?s)^\\$40\r\n|\r\n$", "");
  }

  private void compare() {
    counts.forEach((key, count) -> {
      String reply = ask(0, "GET", key);
      reply = reply.startsWith("-MOVED") ? ask(node(reply), "GET", key) : reply;
      String text = reply.replaceAll("(?s)^\\$-?\\d+\r\n|\r\n$", "");
      int found = text.isEmpty() ? 0 : Integer.parseInt(text);
      if (found < count.acknowledged || found > count.acknowledged + count.unsure) {
        lost++;
        System.out.printf(
            Locale.ROOT,
            "round %d: %s is %d; %d were acknowledged, %d are unsure%n",
            rounds,
            key,
            found,
            count.acknowledged,
            count.unsure);
      }
      count.acknowledged = found;
      count.unsure = 0;
    });
  }

  /// Keys that were not as they had to be.
  long lost() {
    return lost;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%d rounds, the slots moved in %d; %d keys were wrong", rounds, moved, lost);
  }

  @Override
  public void close() {
    for (ServerProcess node : nodes) {
      if (node != null) {
        node.close();
      }
    }
  }

  /// @param arguments how many rounds, perhaps a seed
  public static void main(String... arguments) throws IOException, InterruptedException {
    long seed = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
    System.out.println("seed " + seed);
    Path folder = Files.createTempDirectory("move-kills");
    try (MoveKillRounds rounds = new MoveKillRounds(folder, seed)) {
      rounds.begin();
      for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
        rounds.round();
        System.out.println(rounds);
      }
      if (rounds.lost() > 0) {
        throw new AssertionError(rounds + ". The data folders are in " + folder);
      }
    } catch (UncheckedIOException cannotStart) {
      throw cannotStart.getCause();
    }
  }
}
