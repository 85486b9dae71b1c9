package dev.rediscover.lessons;

import dev.rediscover.lessons.source.TemporaryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// A cluster of real redis-servers on free loopback ports, each primary with a replica:
///
/// ```java
/// try (RealCluster cluster = RealCluster.started(3, "")) { ... cluster.port(0) ... cluster.kill(0) ... }
/// ```
///
/// The nodes find their map on the disk when they start, as if they had met long ago. So the cluster serves after two
/// seconds, the time that Redis waits after each start.
///
/// Thread: the test's.
public final class RealCluster implements AutoCloseable {
  /// Starts a node. Whoever has a server of his own that reads Redis' `nodes.conf` can have a cluster of it.
  @FunctionalInterface
  public interface Launcher {
    /// @param settings names and values by turns, as Redis has them
    AutoCloseable launch(int port, String... settings);
  }

  private static final int SLOTS = 16_384;

  private final int primaries;
  private final String password;
  private final int[] ports;
  private final int[] busPorts;
  private final Path folder;
  private final AutoCloseable[] nodes;
  private final Launcher launcher;

  private RealCluster(int primaries, String password, Launcher launcher) throws IOException {
    this.launcher = launcher;
    this.primaries = primaries;
    this.password = password;
    ports = new int[2 * primaries];
    busPorts = new int[2 * primaries];
    nodes = new AutoCloseable[2 * primaries];
    folder = Files.createTempDirectory("real-cluster");
    for (int i = 0; i < ports.length; i++) {
      ports[i] = RealRedis.freePort();
      busPorts[i] = RealRedis.freePort();
    }
  }

  /// Starts the nodes, and waits until all of them serve.
  ///
  /// @param primaries how many; each has a replica, so there are twice as many nodes
  /// @param password that the nodes ask for; empty for none
  public static RealCluster started(int primaries, String password) {
    return started(primaries, password, RealCluster::launch);
  }

  private static RealRedis launch(int port, String... settings) {
    String[] options = settings.clone();
    for (int i = 0; i < options.length; i += 2) {
      options[i] = "--" + options[i];
    }
    return RealRedis.startedOn(port, options);
  }

  /// As [#started(int, String)], with nodes of another kind.
  public static RealCluster started(int primaries, String password, Launcher launcher) {
    RealCluster cluster = Unchecked.get(() -> new RealCluster(primaries, password, launcher));
    try {
      for (int node = 0; node < cluster.nodes.length; node++) {
        cluster.start(node);
      }
      cluster.awaitAll();
    } catch (RuntimeException | Error e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  /// How many nodes there are.
  public int size() {
    return nodes.length;
  }

  /// Where a node listens.
  ///
  /// @param node the primaries come first, and then their replicas in the same order
  public int port(int node) {
    return ports[node];
  }

  /// Ends a node's process at once, as `kill -9` does.
  public void kill(int node) {
    try {
      nodes[node].close();
    } catch (Exception e) {
      throw new AssertionError("node " + node + " doesn't end", e);
    }
  }

  /// Starts a node: again, after it was killed.
  public void start(int node) {
    Path own = folder.resolve("" + node);
    Path map = own.resolve("nodes.conf");
    if (Files.notExists(map)) {
      FileBytes.write(map, mapOf(node));
    }
    nodes[node] =
        launcher.launch(
            ports[node],
            "dir",
            own.toString(),
            "cluster-enabled",
            "yes",
            "cluster-port",
            "" + busPorts[node],
            "cluster-node-timeout",
            "1000",
            "repl-diskless-sync-delay",
            "0",
            "requirepass",
            password,
            "masterauth",
            password);
  }

  private static String id(int node) {
    return String.format(Locale.ROOT, "%040x", node + 1);
  }

  /// The cluster as a node has it in its file.
  private String mapOf(int self) {
    StringBuilder text = new StringBuilder();
    for (int node = 0; node < ports.length; node++) {
      boolean isPrimary = node < primaries;
      int shard = node % primaries;
      text.append(
          String.format(
              Locale.ROOT,
              "%s 127.0.0.1:%d@%d %s%s %s 0 0 %d connected%s\n",
              id(node),
              ports[node],
              busPorts[node],
              node == self ? "myself," : "",
              isPrimary ? "master" : "slave",
              isPrimary ? "-" : id(shard),
              shard + 1,
              isPrimary ? " " + range(shard) : ""));
    }
    return text + "vars currentEpoch " + primaries + " lastVoteEpoch 0\n";
  }

  private String range(int shard) {
    return shard * SLOTS / primaries + "-" + ((shard + 1) * SLOTS / primaries - 1);
  }

  private void awaitAll() {
    for (int node = 0; node < nodes.length; node++) {
      int i = node;
      Poll.until(
          () ->
              "node "
                  + i
                  + " of the cluster is ready:\n"
                  + ask(i, "CLUSTER", "NODES")
                  + ask(i, "INFO", "replication"),
          Poll.limit(1),
          () -> isServing(i));
    }
  }

  /// A replica must have its primary's keys. On a busy machine it may be a primary itself by now.
  private boolean isServing(int node) {
    String role = ask(node, "INFO", "replication");
    return ask(node, "CLUSTER", "INFO").contains("cluster_state:ok")
        && (role.contains("role:master") || role.contains("master_link_status:up"));
  }

  private String ask(int node, String... words) {
    try (Wire wire = Wire.to(ports[node])) {
      wire.ask("AUTH", password);
      return wire.ask(words);
    }
  }

  /// Ends all nodes, and removes what they have written.
  @Override
  public void close() {
    for (int node = 0; node < nodes.length; node++) {
      if (nodes[node] != null) {
        kill(node);
      }
    }
    TemporaryFiles.delete(folder);
  }
}
