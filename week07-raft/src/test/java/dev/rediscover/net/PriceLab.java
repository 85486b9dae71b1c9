package dev.rediscover.net;

import com.sun.management.OperatingSystemMXBean;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.Quiet;
import dev.rediscover.lessons.fixture.ReservedPorts;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.FsyncPolicy;
import dev.rediscover.persistence.RdbBase;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// What an OK costs: the same writes to your nodes of the weeks 3, 4 and 8, by turns.
///
/// ```
/// ./course lab price
/// ```
///
/// The argument `1` measures with one client and not with 64.
public final class PriceLab {
  private static final int CLIENTS = 64;
  private static final int TURNS = 4;
  private static final long TURN_MILLIS = 2_000;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int RAFT_PORT_OFFSET = 10_000;
  private static final OperatingSystemMXBean SYSTEM =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
  private static final String SET = "*3\r\n$3\r\nSET\r\n$5\r\ngrape\r\n$3\r\n414\r\n";
  private static final String WAIT = "*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$1\r\n0\r\n";

  /// A way to write, and what was measured of it.
  ///
  /// @param request one write, as bytes
  /// @param replies how many replies it gets
  /// @param turns how long each write of a turn took
  /// @param cpuNanos what the turns took of the processors, nodes and clients together
  private record Way(
      String name, int port, String request, int replies, List<long[]> turns, List<Long> cpuNanos) {
    Way(String name, int port, String request, int replies) {
      this(name, port, request, replies, new ArrayList<>(), new ArrayList<>());
    }

    double cpuMicros() {
      return cpuNanos.stream().mapToLong(Long::longValue).sum() / 1e3 / Math.max(1, writes());
    }

    long writes() {
      return turns.stream().mapToLong(turn -> turn.length).sum();
    }

    double percentileMillis(int percent) {
      long[] nanos = turns.stream().flatMapToLong(Arrays::stream).sorted().toArray();
      return nanos.length == 0 ? 0 : nanos[(int) (nanos.length * (long) percent / 100)] / 1e6;
    }
  }

  private PriceLab() {}

  /// Each way gets a turn that doesn't count, and then four that do.
  ///
  /// @param arguments how many clients write at once
  public static void main(String... arguments) throws IOException, InterruptedException {
    try {
      compare(arguments);
    } catch (CompletionException e) {
      // The nodes' threads would keep the process alive.
      throw Terminal.refuse("A client gave up: " + e.getCause());
    }
  }

  private static void compare(String... arguments) throws IOException, InterruptedException {
    Quiet.please();
    int clients = arguments.length > 0 ? Integer.parseInt(arguments[0]) : CLIENTS;
    Path folder = Files.createTempDirectory("price");
    ReplicatedNode primary = ReplicatedNode.inMemory(0);
    ReplicatedNode replica = ReplicatedNode.inMemory(0);
    ReplicatedNode durable =
        ReplicatedNode.of(
            DurableNode.open(folder.resolve("log"), FsyncPolicy.ALWAYS, RdbBase.FORMAT), 0);
    follow(replica, primary);
    List<Way> ways =
        List.of(
            new Way("asynchronous", primary.port(), SET, 1),
            new Way("WAIT 1", primary.port(), SET + WAIT, 2),
            new Way("one node, fsync always", durable.port(), SET, 1),
            new Way("Raft group of three", leader(folder), SET, 1));
    for (int turn = 0; turn <= TURNS; turn++) {
      for (Way way : ways) {
        long begin = SYSTEM.getProcessCpuTime();
        long[] nanos = measure(way, clients);
        if (turn > 0) {
          way.turns().add(nanos);
          way.cpuNanos().add(SYSTEM.getProcessCpuTime() - begin);
        }
      }
    }
    System.out.printf(Locale.ROOT, "%d clients, each waits for its OK%n", clients);
    System.out.println(
        "replication mode         writes/s   relative      p50       p99   CPU/write");
    for (Way way : ways) {
      System.out.printf(
          Locale.ROOT,
          "%-22s %,10d %10.2f %5.1f ms %6.1f ms %8.0f us%n",
          way.name(),
          way.writes() * 1000 / (TURNS * TURN_MILLIS),
          (double) way.writes() / ways.getFirst().writes(),
          way.percentileMillis(50),
          way.percentileMillis(99),
          way.cpuMicros());
    }
    System.exit(0);
  }

  private static void follow(ReplicatedNode replica, ReplicatedNode primary)
      throws InterruptedException {
    try (Wire wire = Wire.to(replica.port())) {
      wire.ask("REPLICAOF", "127.0.0.1", "" + primary.port());
    }
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (true) {
            replica.tick();
            primary.tick();
            pause();
          }
        });
    try (Wire wire = Wire.to(primary.port())) {
      while (!wire.ask("WAIT", "1", "100").equals(":1\r\n")) {
        pause();
      }
    }
  }

  private static void pause() {
    try {
      Thread.sleep(100);
    } catch (InterruptedException ended) {
      throw new IllegalStateException(ended);
    }
  }

  /// Starts a group, and waits until it has a leader.
  private static int leader(Path folder) throws IOException {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      members.add(new Member("127.0.0.1", ReservedPorts.next(RAFT_PORT_OFFSET)));
    }
    List<AgreedNode> nodes = new ArrayList<>();
    for (Member member : members) {
      nodes.add(new AgreedNode(member, members, folder.resolve("" + member.port())));
    }
    while (nodes.stream().noneMatch(AgreedNode::leads)) {
      pause();
    }
    return nodes.stream().filter(AgreedNode::leads).findFirst().orElseThrow().leader().port();
  }

  /// @return how long each write took
  private static long[] measure(Way way, int clients) throws InterruptedException {
    var all = new ArrayList<CompletableFuture<List<Long>>>();
    var isOver = new AtomicBoolean();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < clients; i++) {
        all.add(CompletableFuture.supplyAsync(() -> write(way, isOver), threads));
      }
      TimeUnit.MILLISECONDS.sleep(TURN_MILLIS);
      isOver.set(true);
    }
    return all.stream()
        .flatMap(client -> client.join().stream())
        .mapToLong(Long::longValue)
        .toArray();
  }

  private static List<Long> write(Way way, AtomicBoolean isOver) {
    List<Long> nanos = new ArrayList<>();
    try (Wire wire = Wire.to(way.port()).patience(PATIENCE)) {
      while (!isOver.get()) {
        long begin = System.nanoTime();
        wire.send(way.request());
        for (int i = 0; i < way.replies(); i++) {
          wire.reply();
        }
        nanos.add(System.nanoTime() - begin);
      }
    }
    return nanos;
  }
}
