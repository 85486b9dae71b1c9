package dev.rediscover.server.cluster;

import dev.rediscover.bus.PingExtension;
import dev.rediscover.bus.PlainPorts;
import dev.rediscover.cluster.BusCounts;
import dev.rediscover.cluster.BusMessage;
import dev.rediscover.cluster.Link;
import dev.rediscover.cluster.Membership;
import dev.rediscover.cluster.NodesText;
import dev.rediscover.cluster.Operations;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.pubsub.Channels;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.FaultInjection;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.tls.Encryption;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node of a cluster: a [Membership], and whoever tells it something: the clock, other nodes, commands. Outside a
/// cluster it does nothing.
///
/// Thread: engine.
public final class ClusterBus implements BusSockets.Events, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterBus.class);
  private static final long TICK_MILLIS = 100;
  private static final long STRANGER_MILLIS_MIN = 5000;

  private final NodeContext context;
  private final SlotRouting routing;
  private final Pause pause;
  private final Clients clients;
  private final BlockedClients blockedClients;
  private final Channels channels;
  private final Encryption encryption;
  private final FaultInjection faultInjection;
  private final Config config;
  private final Replication replication;
  private final ExtensionGossip gossip;

  private SlotMigrationHooks migration = SlotMigrationHooks.NONE;

  /// Null outside a cluster.
  private MapOnDisk disk;

  private BusSockets sockets;
  private ClusterEffects effects;
  private Membership membership;

  /// The version of the slot table that those who wait for keys have been held against.
  private long seenVersion;

  private EventLoop loop;
  private final FailoverRequests failoverRequests =
      new FailoverRequests(this::membership, this::now);

  /// Messages of this type are lost, for tests; -1: none.
  private int droppedType = -1;

  public ClusterBus(
      NodeContext context,
      SlotRouting routing,
      Pause pause,
      Clients clients,
      BlockedClients blockedClients,
      Channels channels,
      Encryption encryption,
      FaultInjection faultInjection,
      Replication replication) {
    this.context = context;
    this.routing = routing;
    this.pause = pause;
    this.clients = clients;
    this.blockedClients = blockedClients;
    this.channels = channels;
    this.encryption = encryption;
    this.faultInjection = faultInjection;
    this.config = context.config();
    this.replication = replication;
    gossip =
        new ExtensionGossip(
            this::membership, config.cluster.clusterAnnounceHumanNodename::get, this::now);
  }

  /// Sets the atomic slot migration that runs on this node.
  public void setMigration(SlotMigrationHooks hooks) {
    migration = hooks;
  }

  /// Makes sure that no other node has the same file, before anything is loaded.
  ///
  /// @throws IOException the message is one sentence for the user
  public void open() throws IOException {
    if (config.cluster.clusterEnabled.get()) {
      if (!config.replication.replicaof.get().isBlank()) {
        throw new IOException(
            "'replicaof' is not allowed in cluster mode: use CLUSTER REPLICATE after the node has joined");
      }
      disk =
          new MapOnDisk(
              new NodesFile(
                  () -> config.general.dir.get().resolve(config.cluster.clusterConfigFile.get())),
              context.fatal(),
              gossip::shardId);
      if (NodesText.isOfReplica(disk.read())) {
        replication.followsByMap();
      }
    }
  }

  /// The data are there: from here on others may know this node.
  ///
  /// @param clientPort that the server listens on
  /// @throws IOException the message is one sentence for the user
  public void start(EventLoop eventLoop, int clientPort) throws IOException {
    if (disk == null) {
      return;
    }
    loop = eventLoop;
    routing.gate().on();
    ClusterSettings settings = new ClusterSettings(config, replication, clientPort);
    sockets = new BusSockets(config, encryption, routing.plainPorts(), loop, this);
    sockets.listen(settings.busPort());
    // TCP loses no message on a connection that stays open, so a PING is repeated only on a new
    // one.
    faultInjection.whenHealed(sockets::disconnectAll);
    effects =
        new ClusterEffects(context, pause, channels, faultInjection, replication, sockets, disk);
    String stored = disk.read();
    Optional<String> shardId = StoredShardId.read(stored);
    shardId.ifPresent(gossip::setShardId);
    try {
      membership =
          new Membership(
              now(),
              StoredShardId.withoutRedisFields(stored),
              routing.slots(),
              settings.current(),
              effects,
              new SecureRandom());
    } catch (IllegalArgumentException damaged) {
      throw new IOException(
          "the file "
              + config.cluster.clusterConfigFile.get()
              + " is damaged: "
              + damaged.getMessage(),
          damaged);
    }
    if (shardId.isEmpty()) {
      membership.operate(now(), Operations::save);
    }
    if (config.tls.tlsCluster.get()) {
      routing.plainPorts().begin(() -> membership.map().myself().id(), settings::plainPort);
    }
    migration.start(loop);
    LOG.info("Cluster node {}, bus port {}", membership.map().myself().id(), settings.busPort());
    settings.tell(membership, context.clock(), routing.gate());
    tick();
  }

  private void tick() {
    // First of all: whatever goes wrong, the next one comes.
    loop.schedule(this::tick, TICK_MILLIS, TimeUnit.MILLISECONDS);
    try {
      membership.tick(now());
      migration.tick(now());
      failoverRequests.deliver(migration);
      redirectWaiting();
      long patience = Math.max(STRANGER_MILLIS_MIN, 2 * config.cluster.clusterNodeTimeout.get());
      sockets.closeStrangers(now() - patience);
    } catch (RuntimeException | AssertionError bug) {
      context.faults().noteOnce("a periodic cluster task failed", bug);
    }
  }

  /// Whoever waits for a key here, or listens to a channel of a shard, does so in vain once the slot is another
  /// node's.
  public void redirectWaiting() {
    if (routing.slots().version() != seenVersion) {
      seenVersion = routing.slots().version();
      blockedClients.redirect(routing.gate()::refusalToWait, List.copyOf(clients.all()));
      channels.leaveShard(routing.gate()::hasLeft);
    }
  }

  /// A client has published a message here.
  public void published(int database, Words command) {
    if (membership == null) {
      replication.published(database, command);
    } else {
      boolean isSharded =
          CommandTraits.has(
              context.engine().table().resolve(command).command(), Trait.SHARD_CHANNELS);
      membership.publish(now(), isSharded, command.word(1).copy(), command.word(2).copy());
    }
  }

  /// Whether the server is a node of a cluster at all.
  public boolean isOn() {
    return membership != null;
  }

  /// @throws IllegalStateException outside a cluster
  public Membership membership() {
    if (membership == null) {
      throw new IllegalStateException("cluster mode is disabled");
    }
    return membership;
  }

  /// The time of the cluster bus in milliseconds since 1970, which a test clock does not move.
  public long now() {
    return context.nowMillis();
  }

  /// How far this node's stream of writes is.
  public long offset() {
    return effects.offset();
  }

  /// Whether an atomic migration is moving the slot from or to this node.
  public boolean isMigrating(int slot) {
    return migration.isMigrating(slot);
  }

  /// Where clients that don't encrypt reach the nodes of an encrypted cluster.
  public PlainPorts plainPorts() {
    return routing.plainPorts();
  }

  /// Deletes the keys that remain of exported slots.
  public void finishMigrationCleanup() {
    migration.finishCleanup();
  }

  @Override
  public void connected(Link link) {
    membership.linkUp(now(), link);
  }

  @Override
  public void received(Link link, BusMessage message) {
    if (faultInjection.isPartitioned() || BusCounts.type(message.body()) == droppedType) {
      return;
    }
    if (failoverRequests.accept(link, message)) {
      failoverRequests.deliver(migration);
    } else {
      membership.received(now(), link, message);
    }
  }

  @Override
  public void extended(String sender, boolean acceptsExtensions, List<PingExtension> extensions) {
    if (!faultInjection.isPartitioned()) {
      gossip.learn(sender, acceptsExtensions, extensions);
    }
  }

  @Override
  public byte[] extend(byte[] message, Link link) {
    return gossip.extend(message, link);
  }

  /// The ID that a primary shares with its replicas.
  public String shardId() {
    return gossip.shardId();
  }

  /// Implements CLUSTER FORGET, which other nodes learn by gossip.
  public void forget(String id) {
    gossip.forget(id);
  }

  /// Implements CLUSTER RESET.
  public void reset(boolean isHard) {
    gossip.reset();
    membership.operate(now(), cluster -> cluster.reset(isHard));
  }

  @Override
  public void closed(Link link) {
    failoverRequests.closed(link);
    if (sockets.forget(link)) {
      membership.linkDown(now(), link);
    }
  }

  /// Takes no message of this type from now on, for tests; -1: takes all.
  public void drop(int type) {
    droppedType = type;
  }

  /// The links to and from the known nodes; none outside a cluster.
  public List<Link> links() {
    if (!isOn()) {
      return List.of();
    }
    return membership.map().nodes().stream()
        .flatMap(each -> Stream.of(each.link(), each.inbound()))
        .filter(Objects::nonNull)
        .toList();
  }

  /// Bytes that wait on a link.
  public long unsentBytes(Link link) {
    return sockets.unsentBytes(link);
  }

  /// Links that were cut since too much waited on them.
  public long linksOverLimit() {
    return sockets.overLimit();
  }

  /// All who had sent something have been served: what has changed goes to the disk once, however many commands
  /// changed it. Only then the other nodes hear of it, and after this the clients.
  public void endTurn() {
    if (disk != null) {
      disk.endTurn();
    }
  }

  @Override
  public void close() throws IOException {
    if (membership != null) {
      membership.close(now());
    }
    endTurn();
    if (sockets != null) {
      sockets.close();
    }
    if (disk != null) {
      disk.close();
    }
  }
}
