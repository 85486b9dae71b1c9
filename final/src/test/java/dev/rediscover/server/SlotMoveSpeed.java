package dev.rediscover.server;

import dev.rediscover.client.ClientSettings;
import dev.rediscover.client.ClusterClient;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// How long the slots of a node take to another one and back, what it costs, and what clients notice that write
/// and read meanwhile. The nodes run as `./serve` starts them.
///
/// ```
/// ./course lab slot-move-speed 1000000 1000 1 6
/// ```
///
/// Thread: one, besides its clients'.
@SuppressWarnings("try") // An interrupt ends the lab.
final class SlotMoveSpeed implements AutoCloseable {
  private static final int CLIENT_KEYS = 1000;

  /// On a busy machine a client waits for the machine, and that is no error.
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ServerProcess[] nodes = new ServerProcess[2];
  private final int[] ports = new int[2];
  private final AtomicBoolean isOver = new AtomicBoolean();
  private final AtomicLong calls = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();
  private final List<Thread> clients = new ArrayList<>();

  /// Why a client gave up, or null.
  private volatile Throwable trouble;

  private SlotMoveSpeed(Path folder) throws IOException, InterruptedException {
    for (int node = 0; node < 2; node++) {
      Path own = Files.createDirectories(folder.resolve("node" + node));
      nodes[node] =
          ServerProcess.startServe(
              "--port",
              "0",
              "--dir",
              own.toString(),
              "--cluster-enabled",
              "yes",
              "--cluster-port",
              "" + RealRedis.freePort(),
              "--enable-debug-command",
              "yes");
      ports[node] = nodes[node].port();
    }
    // Each has one slot that stays: who loses the last one becomes a replica.
    ask(0, "CLUSTER", "ADDSLOTSRANGE", "0", "16382");
    ask(1, "CLUSTER", "ADDSLOTS", "16383");
    String bus = ask(1, "CONFIG", "GET", "cluster-port").strip().replaceAll("(?s).*\r\n", "");
    ask(0, "CLUSTER", "MEET", "127.0.0.1", "" + ports[1], bus);
    Poll.eventually("both nodes serve", () -> isOk(0) && isOk(1));
  }

  private boolean isOk(int node) {
    return ask(node, "CLUSTER", "INFO").contains("cluster_state:ok");
  }

  private String ask(int node, String... words) {
    try (Wire wire = Wire.to(ports[node]).patience(Duration.ofMinutes(2))) {
      return wire.ask(words);
    }
  }

  private void begin(int number) {
    clients.add(
        Thread.ofPlatform()
            .start(() -> {
              try {
                client(number);
              } catch (RuntimeException | AssertionError failed) {
                trouble = failed;
              }
            }));
  }

  /// Writes a key, reads another of its own, and expects to find what it wrote there last.
  private void client(int number) {
    SplittableRandom random = new SplittableRandom(number);
    String[] values = new String[CLIENT_KEYS];
    try (ClusterClient client =
        ClusterClient.connect(
            ClientSettings.of("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])
                .timeout(PATIENCE)
                .replyTimeout(PATIENCE))) {
      while (!isOver.get()) {
        int written = random.nextInt(CLIENT_KEYS);
        int read = random.nextInt(CLIENT_KEYS);
        String value = Long.toString(random.nextLong());
        long start = System.nanoTime();
        client.call("SET", name(number, written), value);
        long between = System.nanoTime();
        values[written] = value;
        String found = client.call("GET", name(number, read)).text();
        long end = System.nanoTime();
        if (values[read] != null && !values[read].equals(found)) {
          throw new AssertionError(
              String.format(Locale.ROOT, "%s is %s, not %s", read, found, values[read]));
        }
        longestNanos.accumulateAndGet(Math.max(between - start, end - between), Math::max);
        calls.addAndGet(2);
      }
    }
  }

  private static String name(int client, int key) {
    return "client" + client + ":" + key;
  }

  /// @return what it took
  private String move(int from, long keys) throws InterruptedException {
    String target = ask(1 - from, "CLUSTER", "MYID").replaceAll("(?s)^\\$40\r\n|\r\n$", "");
    long[] cpu = {nodes[0].cpuNanos(), nodes[1].cpuNanos()};
    long callsBefore = calls.get();
    longestNanos.set(0);
    long start = System.nanoTime();
    String begun = ask(from, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "1", "16382", "NODE", target);
    if (!begun.equals("+OK\r\n")) {
      throw new AssertionError(begun);
    }
    String state = state(from);
    while (!state.equals("success")) {
      if (state.equals("failed")) {
        throw new AssertionError(ask(from, "CLUSTER", "GETSLOTMIGRATIONS"));
      }
      TimeUnit.MILLISECONDS.sleep(5);
      state = state(from);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    long called = calls.get() - callsBefore;
    TimeUnit.MILLISECONDS.sleep(500);
    return String.format(
        Locale.ROOT,
        "%.2f s; CPU µs a key: source %.2f, target %.2f; clients: %.0f calls/s, longest %.1f ms%s",
        seconds,
        (nodes[from].cpuNanos() - cpu[from]) / 1e3 / keys,
        (nodes[1 - from].cpuNanos() - cpu[1 - from]) / 1e3 / keys,
        called / seconds,
        longestNanos.get() / 1e6,
        trouble == null ? "" : ", FAILED: " + trouble);
  }

  /// That of the newest move.
  private String state(int node) {
    String[] lines = ask(node, "CLUSTER", "GETSLOTMIGRATIONS").split("\r\n");
    int at = List.of(lines).indexOf("state");
    return at < 0 ? "" : lines[at + 2];
  }

  @Override
  public void close() throws InterruptedException {
    isOver.set(true);
    for (Thread client : clients) {
      client.join();
    }
    for (ServerProcess node : nodes) {
      node.close();
    }
  }

  /// @param arguments how many keys, bytes of each value, clients, moves
  public static void main(String... arguments) throws IOException, InterruptedException {
    long keys = Long.parseLong(arguments[0]);
    Path folder = Files.createTempDirectory("slot-move-speed");
    try (SlotMoveSpeed speed = new SlotMoveSpeed(folder)) {
      speed.ask(0, "DEBUG", "POPULATE", "" + keys, "key", arguments[1]);
      for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
        speed.begin(i);
      }
      for (int i = 0; i < Integer.parseInt(arguments[3]); i++) {
        System.out.println(speed.move(i % 2, keys));
      }
    }
    FileTrees.delete(folder);
  }
}
