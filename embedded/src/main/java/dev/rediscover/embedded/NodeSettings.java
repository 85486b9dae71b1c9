package dev.rediscover.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.rediscover.config.Config;
import dev.rediscover.config.RedisConfReader;
import dev.rediscover.storage.RecoveryAof;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Builds each node's configuration from the defaults for tests, the user's settings and the
/// node's place in the topology, in that order.
@NullMarked
final class NodeSettings {
  static final String HOST = "127.0.0.1";

  private static final Pattern BINDS_HOST =
      Pattern.compile("(^|\\s)-?(127\\.0\\.0\\.1|localhost|0\\.0\\.0\\.0|\\*)(\\s|$)");
  private static final Set<String> OF_THE_PROCESS = Set.of("daemonize", "pidfile", "supervised");
  private static final Set<String> OF_THE_LOG =
      Set.of("logfile", "log-format", "hide-user-data-from-log");
  private static final Set<String> OF_THE_TOPOLOGY =
      Set.of("cluster-enabled", "raft-join", "raft-members", "replicaof", "slaveof");
  private static final Set<String> PORTS = Set.of("admin-port", "cluster-port", "tls-port");
  private static final Pattern OF_THE_MACHINE =
      Pattern.compile(
          "port|bind.*|dir|unixsocket.*|(admin|tls)-.*|.*-announce-.*|cluster-config-file"
              + "|raft-shards");

  /// A line of `redis.conf`.
  record Directive(String name, List<String> values) {
    String text() {
      return String.join(" ", values);
    }

    int number() {
      try {
        return Integer.parseInt(text());
      } catch (NumberFormatException notNumeric) {
        throw new IllegalArgumentException(name + " " + text() + ": not a number", notNumeric);
      }
    }

    /// A setting splits its own value, whereas the other directives need separate words.
    List<String> words() {
      return values.size() == 1 && RedisConfReader.isDirective(name)
          ? RedisConfReader.wordsOfText(text())
          : values;
    }
  }

  private final Topology topology;
  private final List<Directive> directives;
  private final boolean isPersistent;

  /// @param isPersistent whether the user has chosen the directory
  NodeSettings(Topology topology, List<Directive> directives, boolean isPersistent) {
    this.topology = topology;
    this.directives = List.copyOf(directives);
    this.isPersistent = isPersistent;
    this.directives.forEach(directive -> checkSupported(directive.name()));
  }

  /// Reads and validates a `redis.conf`. It skips the lines that tie the file to one installation,
  /// so that a test never takes the real server's port, writes its files or follows its primary.
  static List<Directive> read(Path file) {
    List<Directive> kept = new ArrayList<>();
    Config scratch = new Config();
    // The reader looks for a relative include in the working directory, and then here.
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && Files.isDirectory(directory)) {
      scratch.general.dir.set(directory.toString());
    }
    new RedisConfReader(
            scratch, (name, values) -> isPortable(name) && kept.add(new Directive(name, values)))
        .read(file);
    return kept;
  }

  private static boolean isPortable(String name) {
    return !OF_THE_MACHINE.matcher(name).matches()
        && Stream.of(OF_THE_PROCESS, OF_THE_LOG, OF_THE_TOPOLOGY, PORTS)
            .noneMatch(names -> names.contains(name));
  }

  private void checkSupported(String name) {
    if (OF_THE_PROCESS.contains(name)) {
      throw new IllegalArgumentException(name + ": an embedded server has no process of its own");
    } else if (OF_THE_LOG.contains(name)) {
      throw new IllegalArgumentException(
          name + ": an embedded server logs through the application's SLF4J configuration");
    } else if (OF_THE_TOPOLOGY.contains(name) && !topology.isSingleNode()) {
      throw new IllegalArgumentException(
          name + ": cannot be combined with replicas, cluster or raft");
    } else if (PORTS.contains(name) && topology.size() > 1) {
      throw new IllegalArgumentException(name + ": several nodes cannot listen on one port");
    }
  }

  /// Returns a new configuration, because a running server changes its own.
  ///
  /// @param ports those of all nodes
  Config configOf(int node, List<Integer> ports, Path directory) {
    Config config = new Config();
    config.general.dir.set(directory.toString());
    config.network.port.set(ports.get(node).toString());
    applyDefaults(config);
    RedisConfReader reader = new RedisConfReader(config);
    directives.forEach(directive -> reader.set(directive.name(), directive.words()));
    if (!BINDS_HOST.matcher(config.network.bind.get()).find()) {
      throw new IllegalArgumentException("bind: must include " + HOST + ", the address of uri()");
    }
    if (topology.size() > 1 && config.replication.masterauth.get().isEmpty()) {
      config.replication.masterauth.set(config.security.requirepass.get());
    }
    applyTopology(config, node, ports);
    if (isPersistent) {
      RecoveryAof.configure(config);
    }
    return config;
  }

  private void applyDefaults(Config config) {
    config.network.bind.set(HOST);
    config.replication.replDisklessSyncDelay.set("0");
    if (!isPersistent) {
      config.snapshots.save.set("");
    }
    if (topology.mode() == Topology.Mode.CLUSTER) {
      config.cluster.clusterNodeTimeout.set("2000");
      // A node otherwise learns its address from its peers.
      if (topology.size() == 1) {
        config.cluster.clusterAnnounceIp.set(HOST);
      }
    } else if (topology.mode() == Topology.Mode.RAFT) {
      config.raftClients.raftForward.set("yes");
    }
  }

  private void applyTopology(Config config, int node, List<Integer> ports) {
    switch (topology.mode()) {
      case STANDALONE -> {
        if (node > 0) {
          config.replication.replicaof.set(HOST + " " + ports.getFirst());
        }
      }
      case CLUSTER -> config.cluster.clusterEnabled.set("yes");
      case RAFT ->
          config.raft.raftMembers.set(
              ports.stream().map(port -> HOST + ":" + port).collect(joining(" ")));
    }
  }

  URI uri(int port) {
    String password = "";
    for (Directive directive : directives) {
      if (directive.name().equals("requirepass")) {
        password = URLEncoder.encode(directive.text(), UTF_8).replace("+", "%20");
      }
    }
    String userInfo = password.isEmpty() ? "" : ":" + password + "@";
    return URI.create("redis://" + userInfo + HOST + ":" + port);
  }
}
