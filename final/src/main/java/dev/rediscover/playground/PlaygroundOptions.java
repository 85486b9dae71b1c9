package dev.rediscover.playground;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// What `./serve --cluster 3 ...` or `./serve --raft 3 ...` was told. What the playground does not know goes to each of
/// its nodes.
///
/// @param agrees whether the nodes agree on every write; else they are a Redis Cluster
/// @param primaries nodes with slots
/// @param replicas for each of them
/// @param port the first node's, if it is free
/// @param adminPort the page's, if it is free; 0 for none
/// @param settings the flags of the nodes in order, each followed by its values
record PlaygroundOptions(
    boolean agrees,
    int primaries,
    int replicas,
    int port,
    int adminPort,
    Path folder,
    List<List<String>> settings) {
  static final int PORT_MAX = 55_535;

  private static final int NODES_MAX = 100;

  /// From a node's port to that of its next shard, see [dev.rediscover.server.Main].
  private static final int SHARD_DISTANCE = 100;

  /// A node of a cluster that keeps its writes, and is missed soon.
  private static final List<String> CLUSTER_DEFAULTS =
      List.of(
          "--appendonly",
          "yes",
          "--cluster-node-timeout",
          "5000",
          "--repl-diskless-sync-delay",
          "0");

  /// The Raft log holds all data, so members save no RDB file.
  private static final List<String> RAFT_DEFAULTS = List.of("--save");

  /// @throws IllegalArgumentException the message is one sentence for the user
  static PlaygroundOptions parse(String... arguments) {
    PlaygroundFlags flags = PlaygroundFlags.parse(arguments);
    boolean agrees = flags.raft != null;
    if (agrees && (flags.cluster != null || flags.replicas != null)) {
      throw new IllegalArgumentException(
          "--raft cannot be combined with --cluster or --cluster-replicas");
    }
    List<List<String>> settings = byFlag(agrees ? RAFT_DEFAULTS : CLUSTER_DEFAULTS);
    settings.addAll(byFlag(flags.forNodes));
    PlaygroundOptions options =
        new PlaygroundOptions(
            agrees,
            agrees
                ? number("raft", flags.raft, 3, 1, NODES_MAX)
                : number("cluster", flags.cluster, 3, 1, NODES_MAX),
            agrees ? 0 : number("cluster-replicas", flags.replicas, 1, 0, NODES_MAX),
            number("port", flags.port, 7000, 1, PORT_MAX),
            number("admin-port", flags.adminPort, 8000, 0, 65_535),
            Path.of(Objects.requireNonNullElse(flags.dir, agrees ? "data/raft" : "data/cluster")),
            settings);
    if (options.nodes() > NODES_MAX) {
      throw new IllegalArgumentException(
          "the playground runs at most " + NODES_MAX + " nodes, not " + options.nodes());
    }
    return options;
  }

  /// Splits the nodes' arguments into flags, each with its values.
  private static List<List<String>> byFlag(List<String> words) {
    List<List<String>> settings = new ArrayList<>();
    for (String word : words) {
      if (word.startsWith("--")) {
        settings.add(new ArrayList<>(List.of(word.split("=", 2))));
      } else if (settings.isEmpty()) {
        throw new IllegalArgumentException(
            word + ": the playground takes flags, but no configuration file");
      } else {
        settings.getLast().add(word);
      }
    }
    return settings;
  }

  private static int number(String name, String text, int usual, int min, int max) {
    if (text == null || text.isEmpty()) {
      return usual;
    }
    int number = text.matches("\\d{1,6}") ? Integer.parseInt(text) : -1;
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          "--" + name + " must be a number from " + min + " to " + max + ": " + text);
    }
    return number;
  }

  /// The ports of a node for clients: one for each shard.
  List<Integer> ports(int port) {
    String shards = setting("raft-shards");
    int count = shards.matches("\\d{1,2}") ? Integer.parseInt(shards) : 1;
    return IntStream.range(0, count).mapToObj(i -> port + i * SHARD_DISTANCE).toList();
  }

  int nodes() {
    return primaries * (1 + replicas);
  }

  /// One of the nodes' settings, or "".
  String setting(String name) {
    return settings.reversed().stream()
        .filter(words -> words.getFirst().equals("--" + name))
        .map(words -> String.join(" ", words.subList(1, words.size())))
        .findFirst()
        .orElse("");
  }

  /// As flags.
  List<String> flags() {
    List<String> flags = new ArrayList<>();
    settings.forEach(flags::addAll);
    // The playground controls its nodes as child processes, so they must not detach.
    flags.addAll(List.of("--daemonize", "no"));
    if (!setting("requirepass").isEmpty() && setting("masterauth").isEmpty()) {
      // Replicas log in as everybody does.
      flags.addAll(List.of("--masterauth", setting("requirepass")));
    }
    return flags;
  }
}
