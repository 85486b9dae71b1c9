package dev.rediscover.embedded;

import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Redis-compatible server that runs in this JVM: a single node, a primary with replicas, a
/// cluster or a Raft group.
///
/// ```java
/// try (var redis = Rediscover.builder().port(0).start();
///     var jedis = new Jedis(redis.uri())) {
///   jedis.set("session", "ann", setParams().ex(3600));
///   redis.clock().advance(Duration.ofHours(1));
///   jedis.get("session"); // null
/// }
/// ```
///
/// The server never exits the JVM. SHUTDOWN or a fatal error stops only the node concerned.
///
/// This class is thread-safe. Methods that act on the nodes throw `IllegalStateException` after
/// [#close()].
@NullMarked
public final class Rediscover implements AutoCloseable {
  private final Deployment deployment;
  private final List<RediscoverNode> nodes;
  private final TestClock clock;

  private Rediscover(Deployment deployment) {
    this.deployment = deployment;
    this.nodes =
        deployment.nodes().stream().map(node -> new RediscoverNode(node, deployment)).toList();
    this.clock = new TestClock(deployment);
  }

  /// Returns a builder for a single node on a free port that saves nothing.
  ///
  /// @return a new builder
  public static Builder builder() {
    return new Builder();
  }

  /// Returns the address to give to a client, which is that of the first node. That node starts as
  /// the primary of its replicas. In a cluster it is a seed node, and in a Raft group it forwards
  /// commands to the leader.
  ///
  /// @return `redis://127.0.0.1:port`, with the password if `requirepass` is set
  public URI uri() {
    return nodes.getFirst().uri();
  }

  /// Returns the host of [#uri()].
  ///
  /// @return `127.0.0.1`
  public String host() {
    return nodes.getFirst().host();
  }

  /// Returns the port of [#uri()].
  ///
  /// @return the first node's port
  public int port() {
    return nodes.getFirst().port();
  }

  /// Returns all nodes, including stopped ones.
  ///
  /// @return an immutable list that has the initial primaries first
  public List<RediscoverNode> nodes() {
    return nodes;
  }

  /// Returns the current primary or Raft leader. During an election it waits for the winner.
  ///
  /// @return the node that accepts writes
  /// @throws IllegalStateException if there is none, or more than one as in a cluster
  public RediscoverNode primary() {
    return nodeOf(deployment.roles().primary(null));
  }

  /// Returns the current primary of a key. During a failover it waits for the new one.
  ///
  /// @param key in a cluster, its hash slot selects the primary
  /// @return the node that accepts writes to the key
  /// @throws IllegalStateException if there is none
  public RediscoverNode primary(String key) {
    return nodeOf(deployment.roles().primary(Objects.requireNonNull(key, "key")));
  }

  /// Returns the running nodes that are currently replicas or Raft followers.
  ///
  /// @return an immutable list, in the order of [#nodes()]
  public List<RediscoverNode> replicas() {
    return deployment.roles().replicas().stream().map(this::nodeOf).toList();
  }

  private RediscoverNode nodeOf(NodeRunner runner) {
    return nodes.get(deployment.nodes().indexOf(runner));
  }

  /// Returns the clock by which keys expire.
  ///
  /// @return the clock that all nodes share
  public TestClock clock() {
    return clock;
  }

  /// Subtracts a duration from the TTL of every key and hash field, without moving the clock. Use
  /// it when the application computes deadlines from a clock that a test cannot replace.
  ///
  /// When this method returns, the primaries have deleted what had a TTL of at most `duration` and
  /// published its `expired` events. The other TTLs change as by PEXPIREAT and HPEXPIREAT. Replicas
  /// follow asynchronously; [#awaitReady()] waits for them.
  ///
  /// @param duration is rounded down to milliseconds
  /// @throws IllegalArgumentException if it is negative or exceeds 1,000 years
  /// @throws IllegalStateException if no primary is running
  public void shortenTtls(Duration duration) {
    if (duration.isNegative() || duration.compareTo(TestClock.MAX_TOTAL) > 0) {
      throw new IllegalArgumentException("TTLs can be shortened by 0 to 1,000 years: " + duration);
    }
    deployment.shortenTtls(duration.toMillis());
  }

  /// Closes the connections of all clients on all nodes. Connections between nodes stay open.
  public void dropConnections() {
    nodes.forEach(RediscoverNode::dropConnections);
  }

  /// Waits until the nodes that are running and not partitioned can serve clients: they agree on
  /// their primaries, and the replicas have the writes made so far. Call it after a fault to wait
  /// for the failover or the resynchronization.
  ///
  /// @throws IllegalStateException if that has not happened after a minute, or as soon as a replica
  ///     cannot log in to its primary
  public void awaitReady() {
    deployment.roles().awaitReady();
  }

  /// Replaces all nodes with new ones on the same ports. This discards all keys, scripts,
  /// functions, ACL changes, CONFIG SET changes, statistics and faults, unfreezes the clock and
  /// undoes its advances, and closes all connections.
  ///
  /// @throws IllegalStateException if the data is in a [Builder#directory(Path)], which is never
  ///     deleted
  /// @throws UncheckedIOException if a node cannot start
  public void reset() {
    deployment.reset();
  }

  /// Stops all nodes, waits for their threads to end and deletes the temporary directory. With a
  /// [Builder#directory(Path)], each node first saves as it would on SHUTDOWN. A second call does
  /// nothing.
  ///
  /// @throws UncheckedIOException if the data could not be saved; the nodes stop all the same
  @Override
  public void close() {
    deployment.close();
  }

  @Override
  public String toString() {
    return "Rediscover" + nodes;
  }

  /// Configures a [Rediscover]. One builder can start any number of independent servers. It is not
  /// thread-safe.
  public static final class Builder {
    private static final Instant YEAR_10000 = Instant.parse("+10000-01-01T00:00:00Z");

    private final List<NodeSettings.Directive> directives = new ArrayList<>();
    private Topology.Mode mode = Topology.Mode.STANDALONE;
    private int primaries = 1;
    private int replicas;
    private int port;
    private @Nullable Path directory;
    private InstantSource clock = InstantSource.system();

    private Builder() {}

    /// Sets the first node's port. Further nodes use the ports after it.
    ///
    /// @param port 0, the default, gives each node a free port
    /// @return this builder
    public Builder port(int port) {
      this.port = within("port", port, 0, 65_535);
      return this;
    }

    /// Keeps the data in a directory that outlives the server, with the default save points of
    /// Redis. Unless `appendonly` is set, an AOF keeps the writes if the server is not closed.
    /// Without a directory, the nodes use a temporary one and have no save points.
    ///
    /// @param directory is created if necessary; several nodes use the subdirectories `node-0`,
    ///     `node-1` and so on
    /// @return this builder
    public Builder directory(Path directory) {
      this.directory = directory.toAbsolutePath();
      return this;
    }

    /// Adds a line of `redis.conf` to the configuration of every node. [#start()] validates it.
    ///
    /// ```java
    /// builder.setting("maxmemory", "100mb").setting("user", "ann on >secret ~* +@read")
    /// ```
    ///
    /// @param name a setting, or a directive such as `user` or `rename-command`
    /// @param values its value, as one string or as separate words
    /// @return this builder
    public Builder setting(String name, String... values) {
      var directive = new NodeSettings.Directive(name.toLowerCase(Locale.ROOT), List.of(values));
      switch (directive.name()) {
        case "port" -> port(directive.number());
        case "dir" -> directory(Path.of(directive.text()));
        case "include" -> configFile(Path.of(directive.text()));
        default -> directives.add(directive);
      }
      return this;
    }

    /// Adds the lines of a `redis.conf`, and of the files that it includes, as by [#setting]. It
    /// skips the lines about addresses, TLS, the data directory, the process, the log and the
    /// topology, and ACL SAVE writes a private copy of its `aclfile`, so the file of a real
    /// installation is safe to use.
    ///
    /// @param file is read now, and never written
    /// @return this builder
    /// @throws IllegalArgumentException if the file cannot be read or has an invalid line
    public Builder configFile(Path file) {
      directives.addAll(NodeSettings.read(file));
      return this;
    }

    /// Makes the server follow the application's clock instead of the system's. When that clock
    /// moves, keys that are due are gone for the next command, and their `expired` events follow.
    ///
    /// @param source must be thread-safe and should not go back; `InstantSource.fixed(...)` gives
    ///     a clock that is frozen at a chosen date
    /// @return this builder
    /// @throws IllegalArgumentException if its time is not in the years 1970 to 9999
    public Builder clock(InstantSource source) {
      Instant now = source.instant();
      if (now.isBefore(Instant.EPOCH) || !now.isBefore(YEAR_10000)) {
        throw new IllegalArgumentException("clock must be in the years 1970 to 9999: " + now);
      }
      clock = source;
      return this;
    }

    /// Gives the primary, or each primary of a cluster, this many replicas.
    ///
    /// @param count 0 to 16
    /// @return this builder
    public Builder replicas(int count) {
      replicas = within("replicas", count, 0, 16);
      return this;
    }

    /// Starts a Redis Cluster whose primaries share the hash slots evenly.
    ///
    /// @param primaries 1 to 64; an automatic failover needs at least 3
    /// @return this builder
    public Builder cluster(int primaries) {
      return mode(Topology.Mode.CLUSTER, within("cluster", primaries, 1, 64));
    }

    /// Starts a Raft group, which needs Apache Ratis on the class path.
    ///
    /// @param members 1 to 9; surviving the loss of one needs at least 3
    /// @return this builder
    public Builder raft(int members) {
      return mode(Topology.Mode.RAFT, within("raft", members, 1, 9));
    }

    private Builder mode(Topology.Mode wanted, int count) {
      if (mode != Topology.Mode.STANDALONE && mode != wanted) {
        throw new IllegalArgumentException("cluster and raft cannot be combined");
      }
      mode = wanted;
      primaries = count;
      return this;
    }

    private static int within(String name, int value, int min, int max) {
      if (value < min || value > max) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "%s must be between %d and %d, but is %d", name, min, max, value));
      }
      return value;
    }

    /// Starts the nodes and waits until they are ready: replicas are synchronized, a cluster covers
    /// all hash slots, and a Raft group has a leader. A failed start leaves nothing running.
    ///
    /// @return the running server, which the caller must close
    /// @throws IllegalArgumentException if a setting is unknown, invalid or not supported here
    /// @throws IllegalStateException if a library is missing or has an unsupported version, or the
    ///     nodes are not ready after a minute
    /// @throws UncheckedIOException if a node cannot listen or load its data
    public Rediscover start() {
      var topology = new Topology(mode, primaries, replicas);
      var settings = new NodeSettings(topology, directives, directory != null);
      return new Rediscover(Deployment.start(topology, settings, port, directory, clock));
    }
  }
}
