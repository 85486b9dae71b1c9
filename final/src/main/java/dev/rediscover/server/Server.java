package dev.rediscover.server;

import dev.rediscover.acl.DenialLog;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.pubsub.Channels;
import dev.rediscover.server.clients.AclSubsystem;
import dev.rediscover.server.clients.ClientSubsystem;
import dev.rediscover.server.clients.PubSubSubsystem;
import dev.rediscover.server.cluster.ClusterSubsystem;
import dev.rediscover.server.cluster.DebugBus;
import dev.rediscover.server.cluster.SlotRouting;
import dev.rediscover.server.core.AccessControl;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.CommandGates;
import dev.rediscover.server.core.FaultInjection;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.Persistence;
import dev.rediscover.server.core.ServerStats;
import dev.rediscover.server.core.Subscribers;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.core.WaitQueues;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.keyspace.KeyspaceSubsystem;
import dev.rediscover.server.management.AdminFailStop;
import dev.rediscover.server.management.AdminWiring;
import dev.rediscover.server.management.ConfigCommands;
import dev.rediscover.server.management.DebugCommands;
import dev.rediscover.server.management.MonitoringSubsystem;
import dev.rediscover.server.management.ServerCommands;
import dev.rediscover.server.management.Shutdown;
import dev.rediscover.server.migration.MigrationSubsystem;
import dev.rediscover.server.migration.keys.KeyLocks;
import dev.rediscover.server.persistence.PersistenceSubsystem;
import dev.rediscover.server.persistence.RdbFileLock;
import dev.rediscover.server.plugin.PluginSubsystem;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.raft.RaftSubsystem;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.replication.ReplicationSubsystem;
import dev.rediscover.server.scripting.ScriptingSubsystem;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.EngineEventLoop;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A running server. This class is the composition root: it creates the shared collaborators, gives
/// each [Subsystem] those that it needs, and lists the subsystems in the order of their hooks.
///
/// Thread: any.
@NullMarked
public final class Server implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Server.class);

  // Package-private for EmbeddedServer and for the tests, which inspect a running server.
  final EngineEventLoop loop;
  final Subscribers subscribers = Subscribers.create();
  final CommandGates gates;
  final NodeContext context;
  final Persistence persistence;
  final ClientIo io;
  final WaitQueues waits;
  final ScriptingSubsystem scripting;
  final ClientSubsystem clients;
  final Replication role;
  final PersistenceSubsystem files;
  final FaultInjection faults;
  final ClusterSubsystem cluster;
  final RaftSubsystem raft;
  final Shutdown shutdown;
  private final ShutdownRequests shutdownRequests;
  private final List<Subsystem> subsystems;
  final ServerLifecycle lifecycle;

  private Server(
      Config config, Environment environment, EngineEventLoop loop, RaftShards shards, int shard) {
    this.loop = loop;
    var connected = new Clients();
    var denials = new DenialLog();
    var limits = new CompactLimits();
    var tls = new Encryption(config);
    var info = new Info();
    var routing = SlotRouting.create();
    var stats = ServerStats.create(config, environment.clock(), subscribers.monitors());
    var keyLocks = new KeyLocks();
    gates = CommandGates.create(connected, subscribers, denials, keyLocks);
    context =
        NodeContext.create(config, environment, loop.tasks(), gates, subscribers, stats.calls());
    scripting = new ScriptingSubsystem(context, gates, stats.calls());
    var rdbLock = new RdbFileLock(config, this::port);
    persistence =
        Persistence.create(
            context,
            environment,
            limits,
            this::isLoadingFromPrimary,
            rdbLock,
            this::replicationPoint);
    io = ClientIo.create(context, connected, persistence.aof().output(), scripting.runner(), stats);
    waits = WaitQueues.create(context, io, keyLocks, stats.calls());
    faults = new FaultInjection(context.loop(), connected);
    var access = AccessControl.create(context, io, denials);
    Pause pause = gates.pause();
    Channels channels = subscribers.channels();
    var cron = new Cron(context, loop.netty(), pause, waits.keys(), stats.traffic());

    var keyspace = new KeyspaceSubsystem(context, loop, limits, connected, gates.permissions());
    clients =
        new ClientSubsystem(
            context, loop, io, subscribers, waits, pause, access, tls, persistence.loading());
    var replication = new ReplicationSubsystem(context, persistence, gates, io, waits, tls, faults);
    role = replication.role();
    files = new PersistenceSubsystem(context, persistence, gates, stats.latency(), role, rdbLock);
    cluster =
        new ClusterSubsystem(
            context, routing, gates, connected, waits.keys(), channels, tls, faults, role);
    var migration =
        new MigrationSubsystem(
            context,
            persistence,
            routing,
            pause,
            keyLocks,
            io,
            waits.reruns(),
            tls,
            role,
            cluster.bus());
    raft =
        new RaftSubsystem(
            context,
            persistence,
            routing,
            gates,
            io,
            waits,
            subscribers,
            tls,
            role,
            faults,
            shards,
            shard);
    shutdown =
        new Shutdown(
            context,
            files.finalSave(),
            pause,
            waits.shutdown(),
            scripting.runner(),
            role,
            environment.exit());
    var adminPort = new AdminWiring(context, access.users(), tls, stats.slowLog(), info);

    subsystems =
        List.of(
            new PluginSubsystem(
                context,
                files.payload(),
                access.users(),
                stats.commands(),
                keyspace::commandsChanged),
            keyspace,
            scripting,
            files,
            clients,
            new AclSubsystem(config, access, gates.permissions(), clients::reset, role::isReplica),
            replication,
            cluster,
            migration,
            raft,
            shutdown,
            new PubSubSubsystem(channels, raft.isOn() ? raft.messages() : cluster.messages()),
            new MonitoringSubsystem(
                context,
                stats,
                loop.stats(),
                denials,
                io,
                channels,
                scripting,
                role.replicas(),
                migration::cachedSockets),
            new ServerCommands(context, info, subscribers.monitors(), shutdown),
            new ConfigCommands(
                config,
                access,
                persistence::isLoading,
                this::resetStatistics,
                context.engine().failStop()),
            new DebugCommands(
                context.engine(),
                config,
                files.debugCommands(environment.disk()),
                role,
                cron::setPaused,
                files.payload(),
                new DebugBus(cluster.bus()),
                scripting.calls()),
            adminPort);
    subsystems.forEach(subsystem -> subsystem.addCommands(context.engine().table()));
    AdminFailStop.applyTo(context.engine().table(), context.engine().failStop());
    subsystems.forEach(subsystem -> subsystem.addInfo(info));
    subsystems.forEach(subsystem -> subsystem.addReport(adminPort));

    new BusyScriptPoller(loop, io, clients, shutdown).attachTo(scripting.runner());
    shutdownRequests =
        new ShutdownRequests(
            context,
            loop,
            shutdown,
            persistence.snapshots(),
            files.finalSave(),
            cluster,
            subsystems);
    ServerLifecycle.DataSource data = raft.isOn() ? raft::load : files::load;
    lifecycle = new ServerLifecycle(loop, context.faults(), subsystems, clients, cron, data);
  }

  private RdbInfo.@Nullable Point replicationPoint() {
    return role.point();
  }

  private boolean isLoadingFromPrimary() {
    return role.isLoading();
  }

  private void resetStatistics() {
    subsystems.forEach(Subsystem::resetStatistics);
  }

  /// Starts a server and waits until it has loaded its data. If that takes long, clients can
  /// already connect and receive `LOADING`.
  ///
  /// @throws IOException if it cannot listen or load; the message is for the operator
  public static Server start(Config config) throws IOException {
    return start(config, Environment.REAL);
  }

  /// As [#start(Config)], with another clock or disk.
  static Server start(Config config, Environment environment) throws IOException {
    return start(config, environment, _ -> {});
  }

  /// As [#start(Config, Environment)].
  ///
  /// @param prepare receives the server before its engine thread starts
  static Server start(Config config, Environment environment, Consumer<Server> prepare)
      throws IOException {
    RaftShards shards = new RaftShards(config.raft.raftShards.get().intValue());
    Server first = startShard(config, environment, shards, 0, prepare);
    try {
      first.raft.startOtherShards((shardConfig, shard) -> {
        Server other = startShard(shardConfig, environment, shards, shard, _ -> {});
        return new RaftSubsystem.ShardServer(other.raft, other::stop);
      });
    } catch (IOException | RuntimeException cannotStart) {
      first.stop();
      throw cannotStart;
    }
    return first;
  }

  private static Server startShard(
      Config config,
      Environment environment,
      RaftShards shards,
      int shard,
      Consumer<Server> prepare)
      throws IOException {
    RaftSubsystem.checkSettings(config, environment);
    var loop = new EngineEventLoop(environment, config.network.ioThreads.get().intValue());
    Server server;
    try {
      server = new Server(config, environment, loop, shards, shard);
    } catch (RuntimeException | LinkageError cannotStart) {
      loop.shutDown();
      throw cannotStart;
    }
    prepare.accept(server);
    try {
      server.raft.findSelf();
      server.lifecycle.start();
    } catch (IOException cannotStart) {
      server.stop();
      throw cannotStart;
    }
    return server;
  }

  /// The client port, or the TLS port if there is no other.
  public int port() {
    return clients.port();
  }

  ShutdownRequests shutdownRequests() {
    return shutdownRequests;
  }

  PlaygroundControl playgroundControl() {
    return new PlaygroundControl(faults, shutdownRequests);
  }

  /// Stops listening, closes all connections and stops the event loop.
  @Override
  public void close() {
    stop();
    LOG.info("bye");
  }

  private void stop() {
    // An engine thread that is stuck in a script cannot close anything.
    if (!shutdown.isStuck()) {
      raft.stopOtherShards();
      lifecycle.stop();
    }
  }
}
