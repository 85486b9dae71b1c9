package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Nodes of a cluster, ours and real ones, each with a folder of its own.
///
/// Thread: one.
public final class ClusterFolder implements AutoCloseable {
  private final Path folder;
  private final String timeoutMillis;
  private final List<Runnable> stops = new ArrayList<>();

  /// What they need to encrypt; empty if they don't.
  private final List<String> encryption;

  public ClusterFolder(Path folder, int timeoutMillis) {
    this(folder, timeoutMillis, List.of());
  }

  /// Nodes that encrypt what they tell each other. Each has a port for clients that don't, too.
  ///
  /// @param encryption the settings of their certificates
  public ClusterFolder(Path folder, int timeoutMillis, List<String> encryption) {
    this.folder = folder;
    this.timeoutMillis = "" + timeoutMillis;
    this.encryption = encryption;
  }

  /// One of ours, in this JVM.
  public RunningServer ours() {
    return ours("node" + stops.size());
  }

  /// One of ours, with what the last one of that name left in its folder.
  public RunningServer ours(String name) {
    Path own = Unchecked.get(() -> Files.createDirectories(folder.resolve(name)));
    List<String> settings = settings();
    settings.addAll(List.of("dir", own.toString()));
    if (!encryption.isEmpty()) {
      settings.addAll(List.of("port", "" + FreePorts.next()));
    }
    RunningServer node = RunningServer.startedNow(settings.toArray(String[]::new));
    stops.add(node::close);
    return node;
  }

  /// A real one.
  public RealRedis theirs() {
    return theirs(RealRedis.Release.REDIS_7_0);
  }

  /// A real one of this release.
  public RealRedis theirs(RealRedis.Release release) {
    RealRedis node = RealRedis.started(release, flags(settings()));
    stops.add(node::close);
    return node;
  }

  private List<String> settings() {
    List<String> settings = new ArrayList<>();
    settings.addAll(List.of("cluster-enabled", "yes", "cluster-port", "" + FreePorts.next()));
    settings.addAll(List.of("cluster-node-timeout", timeoutMillis));
    settings.addAll(List.of("repl-diskless-sync-delay", "0"));
    if (!encryption.isEmpty()) {
      settings.addAll(List.of("tls-cluster", "yes", "tls-replication", "yes"));
      settings.addAll(List.of("tls-port", "" + FreePorts.next()));
      settings.addAll(encryption);
    }
    return settings;
  }

  /// Settings as a command line has them.
  public static String[] flags(List<String> settings) {
    List<String> flags = new ArrayList<>();
    for (int i = 0; i < settings.size(); i += 2) {
      flags.addAll(List.of("--" + settings.get(i), settings.get(i + 1)));
    }
    return flags.toArray(String[]::new);
  }

  public static String at(int port) {
    return "127.0.0.1:" + port;
  }

  /// A reply without its type and its length.
  public static String ask(int port, String... words) {
    String reply = Replies.ask(port, words);
    int text = reply.startsWith("$") ? reply.indexOf('\n') + 1 : 1;
    return reply.substring(text).strip();
  }

  /// Runs a command, and waits until a replica has what it changes.
  public static void write(int port, String... words) {
    try (Wire wire = Wire.to(port).patience(Duration.ofSeconds(WaitLimit.seconds()))) {
      assertThat(wire.ask(words)).isEqualTo("+OK\r\n");
      // Of the same client: it waits for what that has written.
      assertThat(wire.ask("WAIT", "1", "0")).as("replicas that have it").isEqualTo(":1\r\n");
    }
  }

  public static String id(int port) {
    return ask(port, "CLUSTER", "MYID");
  }

  /// The command that migrates a range of slots to the node with this ID.
  public static String[] migrateSlots(int first, int last, String id) {
    return ("CLUSTER MIGRATESLOTS SLOTSRANGE " + first + " " + last + " NODE " + id).split(" ");
  }

  /// Makes one node meet another, without waiting for the handshake.
  public static void meet(int port, int other) {
    String busPort = ask(other, "CONFIG", "GET", "cluster-port").lines().toList().getLast();
    assertThat(ask(port, "CLUSTER", "MEET", "127.0.0.1", "" + other, busPort)).isEqualTo("OK");
  }

  /// Makes a node the replica of one that it has met, and waits until both know of it.
  public static void replicate(int replica, int primary) {
    String id = id(primary);
    Poll.until("the primary is known", () -> ask(replica, "CLUSTER", "NODES").contains(id));
    assertThat(ask(replica, "CLUSTER", "REPLICATE", id)).isEqualTo("OK");
    Poll.until("the link is up", () -> ask(replica, "INFO").contains("master_link_status:up"));
    String own = id(replica);
    Poll.until("its primary knows it", () -> ask(primary, "CLUSTER", "REPLICAS", id).contains(own));
  }

  public static void awaitOk(int... ports) {
    for (int port : ports) {
      Poll.until("a node serves", () -> ask(port, "CLUSTER", "INFO").contains("cluster_state:ok"));
    }
  }

  /// Waits until a replica can win a failover at its first attempt: the other nodes know it as a
  /// replica, and it knows every slot's owner and the current epoch. The bus links must be up in
  /// both directions too, because neither a vote request nor a vote is sent again.
  public static void awaitElectable(int replica, int... others) {
    String listed = "(?s).*" + id(replica) + " \\S+ slave .*";
    for (int other : others) {
      Poll.until("a node knows the replica", () -> ask(other, "CLUSTER", "NODES").matches(listed));
      Poll.until(
          "both links are up", () -> hasLinkFrom(replica, other) && hasLinkFrom(other, replica));
    }
    awaitOk(replica);
    for (int other : others) {
      Poll.until("the replica knows the epoch", () -> currentEpoch(replica) >= currentEpoch(other));
    }
  }

  /// CLUSTER NODES cannot tell, because it lists a link as connected while it is still connecting.
  private static boolean hasLinkFrom(int port, int peer) {
    return ask(port, "CLUSTER", "LINKS").contains("from\r\n$4\r\nnode\r\n$40\r\n" + id(peer));
  }

  private static long currentEpoch(int port) {
    return Long.parseLong(
        RunningServer.value(ask(port, "CLUSTER", "INFO"), "cluster_current_epoch"));
  }

  /// What one of Redis' programs says.
  public static String run(String... command) {
    return Unchecked.get(() -> ProgramRun.of(command)).output();
  }

  /// What `redis-cli --cluster` says.
  public static String tool(String... words) {
    return run(ConfiguredServer.concat(new String[] {"redis-cli", "--cluster"}, words));
  }

  /// Ends all nodes.
  @Override
  public void close() {
    stops.forEach(Runnable::run);
  }
}
