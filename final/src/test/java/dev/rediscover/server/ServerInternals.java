package dev.rediscover.server;

import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.connection.ClientMemory;
import dev.rediscover.connection.Clients;
import dev.rediscover.connection.CommandRunner;
import dev.rediscover.connection.OutputGuard;
import dev.rediscover.connection.OutputPage;
import dev.rediscover.connection.blocked.BlockedClients;
import dev.rediscover.connection.gate.FeatureGate;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.connection.handler.Closing;
import dev.rediscover.consensus.Member;
import dev.rediscover.engine.Engine;
import dev.rediscover.engine.WriteLogs;
import dev.rediscover.ops.ClientPeaks;
import dev.rediscover.ops.NetworkStats;
import dev.rediscover.pubsub.Channels;
import dev.rediscover.rdb.CollectionFormats;
import dev.rediscover.scripting.Functions;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.management.Shutdown;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.raft.RaftMode;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.storage.AppendOnlyFile;
import dev.rediscover.storage.EngineLoop;
import dev.rediscover.storage.FinalSave;
import dev.rediscover.storage.Loading;
import dev.rediscover.storage.RdbSaver;
import dev.rediscover.tracking.Tracking;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;

/// The parts of a running server, for tests in other packages. Use them on the engine thread.
public final class ServerInternals {
  public final NodeContext context;
  public final Config config;
  public final EngineLoop loop;
  public final Engine engine;
  public final CommandTable table;
  public final WriteLogs writeLogs;
  public final Clients clients;
  public final CommandRunner runner;
  public final ClientMemory clientMemory;
  public final ClientPeaks clientPeaks;
  public final OutputGuard outputGuard;
  public final OutputPage outputPage;
  public final NetworkStats traffic;
  public final Closing closing;
  public final BlockedClients blockedClients;
  public final Channels channels;
  public final Tracking tracking;
  public final Pause pause;
  public final FeatureGate featureGate;
  public final Functions functions;
  public final CollectionFormats formats;
  public final Loading loading;
  public final RdbSaver snapshots;
  public final AppendOnlyFile log;
  public final FinalSave finalSave;
  public final ExecutorService diskThread;
  public final Replication replication;
  private final Server server;

  public ServerInternals(Server server) {
    this.server = server;
    context = server.context;
    config = context.config();
    loop = context.loop();
    engine = context.engine();
    table = engine.table();
    writeLogs = context.writeLogs();
    clients = server.core.io().clients();
    runner = server.core.io().runner();
    clientMemory = server.core.io().limits().memory();
    clientPeaks = server.clients.peaks();
    outputGuard = server.core.io().limits().output();
    outputPage = server.core.io().factory().page();
    traffic = server.core.io().traffic();
    closing = server.clients.closing();
    blockedClients = server.core.waits().keys();
    channels = server.core.subscribers().channels();
    tracking = server.core.subscribers().tracking();
    pause = server.core.gates().pause();
    featureGate = server.core.gates().feature();
    functions = server.scripting.functions();
    formats = server.core.persistence().formats();
    loading = server.core.persistence().loading();
    snapshots = server.core.persistence().snapshots();
    log = server.core.persistence().aof();
    finalSave = server.files.finalSave();
    diskThread = server.core.persistence().diskThread();
    replication = server.role;
  }

  /// Starts a server with the test's clock and disk.
  ///
  /// It runs no idle collections, because it would mistake the rest of the JVM's heap for garbage.
  /// Each one stops all servers of the test, on a busy machine for longer than an election timeout.
  public static Server start(Config config, Environment environment) throws IOException {
    return Server.start(
        config, environment, server -> server.lifecycle.cron.disableIdleCollection());
  }

  public EventLoop eventLoop() {
    return server.loop.netty();
  }

  /// The text of INFO, read without a connection, so that no counter changes.
  public String info(String... sections) {
    return server.core.info().text(List.of(sections));
  }

  public boolean isLoading() {
    return server.core.persistence().isLoading();
  }

  /// Drops the Raft messages of these members.
  public void cut(List<Member> members) {
    server.raft.ignore(members);
  }

  public RaftMode raftMember() {
    return server.raft.member();
  }

  /// This member's Raft log, or null while it is closed.
  public AgreedLog raftLog() {
    return raftMember().log();
  }

  /// Whether Ratis considers this member the leader, which the engine learns only later.
  public boolean isRaftLeader() {
    try {
      return raftMember().log().division().getInfo().isLeader();
    } catch (IOException closed) {
      return false;
    }
  }

  public boolean isWithinStaleBound() {
    return raftMember().isWithinStaleBound();
  }

  Shutdown shutdown() {
    return server.shutdown;
  }

  /// Runs a cron tick. Call it on the engine thread.
  public void runCron() {
    server.lifecycle.cron.tick();
  }

  /// Does what SIGTERM does.
  public void terminate() {
    server.shutdownRequests().terminate();
  }

  /// Ends the running script and every later one, so that the server of a failed test can close.
  public void abortScripts() {
    server.core.scriptRunner().abortWhen(() -> true);
  }
}
