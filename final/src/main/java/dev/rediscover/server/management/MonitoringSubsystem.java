package dev.rediscover.server.management;

import dev.rediscover.acl.DenialLog;
import dev.rediscover.command.CommandTable;
import dev.rediscover.engine.Engine;
import dev.rediscover.ops.CommandStats;
import dev.rediscover.ops.EventLoopStats;
import dev.rediscover.ops.LatencyEvents;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.ServerStats;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.replication.Replicas;
import dev.rediscover.server.scripting.ScriptingSubsystem;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// SLOWLOG, LATENCY, MEMORY, and the sections of INFO that draw on several subsystems.
///
/// Thread: engine.
@NullMarked
public final class MonitoringSubsystem implements Subsystem {
  private final NodeContext context;
  private final ServerStats stats;
  private final EventLoopStats loopStats;
  private final DenialLog denials;
  private final Supplier<MemoryOverheads> overheads;
  private final DumpPayload payload;
  private final InfoSection memorySection;
  private final InfoSection statsSection;

  /// Connects the engine's background work to the latency monitor.
  ///
  /// @param migrateSockets the number of cached MIGRATE connections
  public MonitoringSubsystem(
      ServerCore core,
      ScriptingSubsystem scripting,
      Replicas replicas,
      ClusterBus bus,
      DumpPayload payload,
      IntSupplier migrateSockets) {
    this.context = core.context();
    this.stats = core.stats();
    this.loopStats = core.loop().stats();
    this.denials = core.access().denials();
    this.overheads = () -> MemoryOverheads.of(core, scripting, bus);
    this.payload = payload;
    Engine engine = context.engine();
    memorySection =
        new MemorySection(
            engine, overheads, scripting.scripts(), scripting.functions(), context.config());
    statsSection =
        new StatsSection(
            engine,
            core.io().clients(),
            core.io().limits().memory(),
            stats.traffic(),
            loopStats,
            denials,
            core.subscribers().channels(),
            stats.commands(),
            replicas,
            migrateSockets,
            scripting.scripts()::evicted,
            payload::accepted);
    engine.housekeeping().expiryClock().plugIn(nanos -> record(LatencyEvents.EXPIRE_CYCLE, nanos));
    engine
        .housekeeping()
        .evictionClock()
        .plugIn(nanos -> record(LatencyEvents.EVICTION_CYCLE, nanos));
    engine.snapshotCosts().plugIn(nanos -> record(LatencyEvents.FORK, nanos));
  }

  private void record(String event, long nanos) {
    stats.latency().note(event, nanos, context.nowMillis());
  }

  @Override
  public void addCommands(CommandTable table) {
    new SlowLogCommands(stats.slowLog()).addTo(table);
    new LatencyCommands(table, stats.commands(), stats.latency(), context.clock()).addRows();
    Runnable purge = context.isEmbedded() ? context.engine().memory()::releaseSpare : System::gc;
    new MemoryCommands(context.engine(), overheads, purge).addTo(table);
  }

  @Override
  public void addInfo(Info info) {
    CommandStats commands = stats.commands();
    info.add("Memory", memorySection)
        .add("Stats", statsSection)
        .add("CPU", new CpuSection())
        .add("Commandstats", lines -> lines.raw(commands.commandLines()))
        .add("Errorstats", lines -> lines.raw(commands.errorLines()))
        .add("Latencystats", lines -> lines.raw(commands.latencyLines()));
  }

  @Override
  public void cron(long nowMillis) {
    loopStats.sample(nowMillis);
  }

  @Override
  public void resetStatistics() {
    stats.commands().reset();
    loopStats.reset();
    denials.resetStatistics();
    payload.resetStatistics();
  }
}
