package dev.rediscover.server.migration;

import static dev.rediscover.server.testing.NodesConf.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.Engine;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.ClusterFolder;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.NodesConf;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Two shards of a primary and a replica each, in this JVM, and a standalone server as their model.
/// All share a clock that only the test moves, so no timeout depends on the machine's speed. The
/// nodes reach each other's client ports through a [MigrationRelay].
///
/// Nodes 0 and 2 form shard 0, and nodes 1 and 3 form shard 1.
///
/// Thread: the test's.
final class MigrationCluster implements AutoCloseable {
  /// The hash tag of the slot that migrates, which starts in shard 0.
  static final String MOVING = "{b}";

  /// By shard, the hash tag of a slot that stays there.
  static final List<String> RESIDENT = List.of("{c}", "{a}");

  private static final int NODES = 4;
  private static final int STARTUP_MILLIS = 2000;
  private static final int SLOT = Slots.of(Slice.of(MOVING));
  private static final Pattern RANGE = Pattern.compile(" (\\d+)(?:-(\\d+))?");

  final RunningServer model = RunningServer.started();
  private final Path folder;
  private final int[] ports = newPorts();
  private final int[] busPorts = newPorts();
  private final int[] relayPorts = newPorts();
  private final RunningServer[] nodes = new RunningServer[NODES];
  private final MigrationRelay[] relays = new MigrationRelay[NODES];

  MigrationCluster(Path folder) throws IOException {
    this.folder = folder;
    for (int node = 0; node < NODES; node++) {
      Path directory = Files.createDirectories(folder.resolve("node" + node));
      Files.writeString(
          directory.resolve("nodes.conf"), NodesConf.of(node, 2, relayPorts, busPorts));
      relays[node] = new MigrationRelay(relayPorts[node], ports[node]);
      start(node);
    }
    advance(STARTUP_MILLIS);
    awaitStable();
  }

  private static int[] newPorts() {
    return IntStream.generate(FreePorts::next).limit(NODES).toArray();
  }

  /// Starts a node with its `nodes.conf` and no data.
  void start(int node) {
    RunningServer server =
        new RunningServer(
            "dir",
            folder.resolve("node" + node).toString(),
            "port",
            "" + ports[node],
            "cluster-enabled",
            "yes",
            "cluster-port",
            "" + busPorts[node],
            "cluster-announce-port",
            "" + relayPorts[node],
            "cluster-node-timeout",
            "3600000",
            "repl-timeout",
            "3600",
            "repl-diskless-sync-delay",
            "0");
    server.clock().set(model.clock().getAsLong());
    nodes[node] = server.begun();
  }

  /// Stops a node without a failover.
  void stop(int node) {
    nodes[node].close();
    nodes[node] = null;
  }

  private IntStream running() {
    return IntStream.range(0, NODES).filter(node -> nodes[node] != null);
  }

  /// The other node of the same shard.
  static int partner(int node) {
    return (node + 2) % NODES;
  }

  RunningServer node(int node) {
    return nodes[node];
  }

  MigrationRelay relay(int node) {
    return relays[node];
  }

  /// Returns a reply without its type and length.
  String ask(int node, String... words) {
    return ClusterFolder.ask(ports[node], words);
  }

  boolean isPrimary(int node) {
    return ask(node, "INFO", "replication").contains("role:master");
  }

  int primaryOf(int shard) {
    return nodes[shard] != null && isPrimary(shard) ? shard : partner(shard);
  }

  /// Waits until all running nodes agree on the owner of the moving slot, and returns it.
  int owner() {
    int[] owner = new int[1];
    Poll.until(
        "the nodes agree on the slot's owner",
        () -> {
          int[] views = running().map(this::ownerSeenBy).distinct().toArray();
          owner[0] = views[0];
          return views.length == 1 && views[0] >= 0 && nodes[views[0]] != null;
        });
    return owner[0];
  }

  private int ownerSeenBy(int node) {
    for (String line : ask(node, "CLUSTER", "NODES").lines().toList()) {
      Matcher range = RANGE.matcher(line.substring(line.indexOf("connected")));
      while (range.find()) {
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        if (first <= SLOT && SLOT <= last) {
          return Character.digit(line.charAt(0), 10) - 1;
        }
      }
    }
    return -1;
  }

  /// Returns the number of keys in the moving slot, hidden and expired ones included.
  int movingKeys(int node) {
    return Integer.parseInt(ask(node, "CLUSTER", "COUNTKEYSINSLOT", "" + SLOT));
  }

  /// Returns the reply to CLUSTER MIGRATESLOTS.
  String migrate(int source, int target) {
    return ask(source, ClusterFolder.migrateSlots(SLOT, SLOT, id(target)));
  }

  /// Returns a field of the node's latest migration, or "" if it has had none.
  String migration(int node, String field) {
    List<String> values = RespValues.of(nodes[node].ask("CLUSTER", "GETSLOTMIGRATIONS"));
    return values.isEmpty() ? "" : values.get(values.indexOf(field) + 1);
  }

  void awaitMigrationsEnded() {
    running()
        .forEach(node ->
            Poll.until(
                "the migration ends on node " + node,
                () -> migration(node, "state").matches("|success|failed|cancelled")));
  }

  /// Moves the clock, and lets every server expire what it considers due.
  void advance(long millis) {
    long now = model.clock().advance(millis);
    expire(model);
    running()
        .forEach(node -> {
          nodes[node].clock().set(now);
          expire(nodes[node]);
        });
  }

  private static void expire(RunningServer server) {
    server.runOnEngine(() -> {
      Engine engine = server.node().engine;
      engine.beginBatch();
      engine.cron();
      engine.housekeeping().expireAllDue();
    });
  }

  /// Moves the clock, and leaves expiration to the servers' own cycles.
  void advanceLazily(long millis) {
    long now = model.clock().advance(millis);
    running().forEach(node -> nodes[node].clock().set(now));
  }

  /// Waits until each shard has one primary and a replica with all of its writes.
  void awaitStable() {
    for (int shard = 0; shard < 2; shard++) {
      int first = shard;
      Poll.until("a shard has one primary", () -> isPrimary(first) != isPrimary(partner(first)));
      awaitReplica(primaryOf(shard));
    }
    running().forEach(node -> ClusterFolder.awaitOk(ports[node]));
  }

  private void awaitReplica(int primary) {
    int replica = partner(primary);
    Poll.until(
        "node " + replica + " has caught up",
        () ->
            ask(replica, "INFO", "replication").contains("master_link_status:up")
                && offset(replica).equals(offset(primary)));
  }

  private String offset(int node) {
    return RunningServer.value(ask(node, "INFO", "replication"), "master_repl_offset");
  }

  /// Waits until the primary's replica could replace it without loss.
  void awaitElectable(int primary) {
    int replica = partner(primary);
    awaitReplica(primary);
    int[] others = running().filter(node -> node != replica).map(node -> ports[node]).toArray();
    ClusterFolder.awaitElectable(ports[replica], others);
  }

  /// Sends CLUSTER FAILOVER to the primary's replica, and waits until the primary has the request.
  void requestFailover(int primary) {
    String before = publications(primary);
    assertThat(ask(partner(primary), "CLUSTER", "FAILOVER")).isEqualTo("OK");
    // The message follows the request on the same link.
    ask(partner(primary), "PUBLISH", "marker", "");
    Poll.until("the request arrives", () -> !publications(primary).equals(before));
  }

  private String publications(int node) {
    return ask(node, "CLUSTER", "INFO")
        .lines()
        .filter(line -> line.contains("publish_received"))
        .findFirst()
        .orElse("");
  }

  boolean isPausedForFailover(int node) {
    return nodes[node].onEngine(() -> nodes[node].node().pause.isForFailover());
  }

  /// Waits until all running nodes know that this node is a primary.
  void awaitPromotion(int replica) {
    String listed = "(?s).*" + id(replica) + " \\S+ (myself,)?master .*";
    running()
        .forEach(node ->
            Poll.until(
                "node " + node + " knows of the promotion",
                () -> ask(node, "CLUSTER", "NODES").matches(listed)));
  }

  @Override
  public void close() {
    running().forEach(this::stop);
    List.of(relays).forEach(MigrationRelay::close);
    model.close();
  }
}
