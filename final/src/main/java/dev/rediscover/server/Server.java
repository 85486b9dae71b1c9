package dev.rediscover.server;

import dev.rediscover.config.Config;
import dev.rediscover.config.DataFileNames;
import dev.rediscover.engine.Engine;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.server.clients.AclSubsystem;
import dev.rediscover.server.clients.ClientSubsystem;
import dev.rediscover.server.clients.PubSubSubsystem;
import dev.rediscover.server.cluster.ClusterSubsystem;
import dev.rediscover.server.core.AdminReport;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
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
import dev.rediscover.server.raft.shards.ShardFolders;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.replication.ReplicationSubsystem;
import dev.rediscover.server.scripting.ScriptingSubsystem;
import dev.rediscover.server.transport.EngineEventLoop;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A running server. This class is the composition root: it creates the [ServerCore], builds each
/// [Subsystem] on it, and lists the subsystems in the order of their hooks.
///
/// Thread: any.
@NullMarked
public final class Server implements AutoCloseable {
  // Package-private for EmbeddedServer and for the tests, which inspect a running server.
  final EngineEventLoop loop;
  final ServerCore core;
  final NodeContext context;
  final ScriptingSubsystem scripting;
  final ClientSubsystem clients;
  final Replication role;
  final PersistenceSubsystem files;
  final ClusterSubsystem cluster;
  final RaftSubsystem raft;
  final Shutdown shutdown;
  private final ShutdownRequests shutdownRequests;
  private final List<Subsystem> subsystems;
  final ServerLifecycle lifecycle;

  private Server(
      Config config, Environment environment, EngineEventLoop loop, RaftShards shards, int shard) {
    this.loop = loop;
    var keyLocks = new KeyLocks();
    var rdbLock = new RdbFileLock(config);
    core =
        ServerCore.create(
            config,
            environment,
            loop,
            keyLocks,
            rdbLock,
            this::isLoadingFromPrimary,
            this::replicationPoint);
    context = core.context();
    scripting = new ScriptingSubsystem(core);
    var cron = new Cron(core);
    var keyspace = new KeyspaceSubsystem(core);
    clients = new ClientSubsystem(core, this::clusterLinks);
    var replication = new ReplicationSubsystem(core);
    role = replication.role();
    files = new PersistenceSubsystem(core, role, rdbLock);
    cluster = new ClusterSubsystem(core, role);
    var migration = new MigrationSubsystem(core, cluster.routing(), keyLocks, role, cluster.bus());
    raft = new RaftSubsystem(core, cluster.routing(), role, shards, shard);
    shutdown = new Shutdown(core, files.finalSave(), role);
    var adminPort = new AdminWiring(core);
    var messages = raft.isOn() ? raft.messages() : cluster.messages();

    subsystems =
        List.of(
            new PluginSubsystem(core, files.payload(), keyspace::commandsChanged),
            keyspace,
            scripting,
            files,
            clients,
            new AclSubsystem(core, clients::reset, role::isReplica),
            replication,
            cluster,
            migration,
            raft,
            shutdown,
            new PubSubSubsystem(core.subscribers().channels(), messages),
            new MonitoringSubsystem(
                core,
                scripting,
                role.replicas(),
                cluster.bus(),
                files.payload(),
                migration::cachedSockets),
            new ServerCommands(core, shutdown),
            new ConfigCommands(core, this::resetStatistics),
            new DebugCommands(core, files, role, cluster.bus(), scripting.calls(), cron::setPaused),
            adminPort);
    registerSubsystems(core, subsystems, adminPort);

    new BusyScriptPoller(loop, core.io(), clients, shutdown).attachTo(core.scriptRunner());
    shutdownRequests = new ShutdownRequests(core, shutdown, files.finalSave(), cluster, subsystems);
    ServerLifecycle.DataSource fromFiles =
        (Consumer<@Nullable IOException> done) -> files.load(port(), done);
    ServerLifecycle.DataSource data = raft.isOn() ? raft::load : fromFiles;
    lifecycle = new ServerLifecycle(loop, context.faults(), subsystems, clients, cron, data);
  }

  private static void registerSubsystems(
      ServerCore core, List<Subsystem> subsystems, AdminReport report) {
    Engine engine = core.context().engine();
    subsystems.forEach(subsystem -> subsystem.addCommands(engine.table()));
    AdminFailStop.applyTo(engine.table(), engine.failStop());
    subsystems.forEach(subsystem -> subsystem.addInfo(core.info()));
    subsystems.forEach(subsystem -> subsystem.addReport(report));
  }

  private RdbInfo.@Nullable Point replicationPoint() {
    return role.point();
  }

  private boolean isLoadingFromPrimary() {
    return role.isLoading();
  }

  private int clusterLinks() {
    return cluster.bus().links().size();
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
    ShardFolders.prepare(config);
    RaftShards shards = new RaftShards(config.raft.raftShards.get().intValue());
    Server first = startShard(config, environment, shards, 0, prepare);
    try {
      first.raft.startOtherShards((shardConfig, shard) -> {
        Server other = startShard(shardConfig, environment, shards, shard, _ -> {});
        return new RaftSubsystem.ShardServer(other.raft, other::close);
      });
    } catch (IOException | RuntimeException cannotStart) {
      first.close();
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
    DataFileNames.check(config);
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
      server.close();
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
    return new PlaygroundControl(core.faults(), shutdownRequests);
  }

  /// Stops listening, closes all connections and stops the event loop.
  @Override
  public void close() {
    // An engine thread that is stuck in a script cannot close anything.
    if (!shutdown.isStuck()) {
      raft.stopOtherShards();
      lifecycle.stop();
    }
  }
}
