package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A cluster of our servers, each a process that can be killed, frozen and started again: three primaries, and a
/// replica of the first, which never takes over: it may lack what was acknowledged last. Who was killed comes back
/// with all of it.
///
/// Thread: one.
public final class ClusterProcesses implements AutoCloseable {
  public static final int PRIMARIES = 3;
  public static final int REPLICA = 3;

  /// So long that nobody counts as failed: who was killed is back before, on a busy machine, too.
  private static final int NODE_TIMEOUT_MILLIS = 600_000;

  private final Path folder;
  private final int timeoutMillis;
  private final int[] ports = new int[REPLICA + 1];
  private final int[] busPorts = new int[REPLICA + 1];
  private final ServerProcess[] nodes = new ServerProcess[REPLICA + 1];

  public ClusterProcesses(Path folder) throws IOException {
    this(folder, NODE_TIMEOUT_MILLIS);
  }

  /// @param timeoutMillis after how long a silent node counts as failed. For twice as long nobody votes again about
  ///     who takes over from the same primary.
  public ClusterProcesses(Path folder, int timeoutMillis) throws IOException {
    this.folder = folder;
    this.timeoutMillis = timeoutMillis;
    for (int node = 0; node <= REPLICA; node++) {
      ports[node] = FreePorts.next();
      busPorts[node] = FreePorts.next();
    }
    for (int node = 0; node <= REPLICA; node++) {
      Path own = Files.createDirectories(folder.resolve("node" + node));
      Files.writeString(own.resolve("nodes.conf"), NodesConf.of(node, PRIMARIES, ports, busPorts));
      begin(node);
    }
    for (int node = 0; node <= REPLICA; node++) {
      nodes[node].port();
    }
    awaitAll();
  }

  private void begin(int node) {
    List<String> flags =
        flags(folder.resolve("node" + node), ports[node], busPorts[node], timeoutMillis);
    flags.addAll(List.of("--cluster-replica-no-failover", "yes"));
    flags.addAll(List.of("--repl-diskless-sync-delay", "0", "--enable-debug-command", "yes"));
    flags.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    nodes[node] = ServerProcess.start(flags.toArray(String[]::new));
  }

  /// The flags that every node needs, ours or Redis. The caller may add more.
  public static List<String> flags(Path dir, int port, int busPort, int timeoutMillis) {
    List<String> flags = new ArrayList<>(List.of("--dir", dir.toString()));
    flags.addAll(List.of("--bind", "127.0.0.1", "--port", "" + port));
    flags.addAll(List.of("--cluster-enabled", "yes", "--cluster-port", "" + busPort));
    flags.addAll(List.of("--cluster-node-timeout", "" + timeoutMillis));
    return flags;
  }

  int port(int node) {
    return ports[node];
  }

  /// As `kill -9`.
  public void kill(int node) {
    nodes[node].close();
  }

  /// As `kill -9`, and a start on what is on the disk.
  public void restart(int node) {
    nodes[node].close();
    begin(node);
    nodes[node].port();
  }

  /// Nothing comes from a node for a while; then it goes on where it was.
  public void freeze(int node, long millis) throws InterruptedException {
    nodes[node].signal("STOP");
    TimeUnit.MILLISECONDS.sleep(millis);
    nodes[node].signal("CONT");
  }

  /// A reply without its type and length.
  ///
  /// @throws UncheckedIOException if the node is not there
  public String ask(int node, String... words) {
    try (Wire wire = Wire.to(ports[node])) {
      String reply = wire.ask(words);
      int text = reply.startsWith("$") ? reply.indexOf('\n') + 1 : 1;
      return reply.startsWith("*") ? reply : reply.substring(text).strip();
    } catch (AssertionError silent) {
      throw new UncheckedIOException(new IOException(silent.getMessage(), silent));
    }
  }

  /// Waits until all nodes serve.
  public void awaitAll() {
    for (int node = 0; node <= REPLICA; node++) {
      int i = node;
      Poll.until(
          () -> "node " + i + " serves: " + nodes[i].output(), Poll.limit(3), () -> serves(i));
    }
  }

  private boolean serves(int node) {
    try {
      return ask(node, "CLUSTER", "INFO").contains("cluster_state:ok")
          && (node != REPLICA || ask(node, "INFO", "replication").contains("link_status:up"));
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  public List<String> seeds() {
    List<String> seeds = new ArrayList<>();
    for (int node = 0; node < PRIMARIES; node++) {
      seeds.add("127.0.0.1:" + ports[node]);
    }
    return seeds;
  }

  @Override
  public void close() {
    for (ServerProcess node : nodes) {
      if (node != null) {
        node.close();
      }
    }
  }
}
