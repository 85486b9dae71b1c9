package dev.rediscover.server.replication;

import dev.rediscover.command.CommandTable;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.NullMarked;

/// Primary-replica replication: REPLICAOF, PSYNC, WAIT, WAITAOF and FAILOVER.
///
/// Thread: engine.
@NullMarked
public final class ReplicationSubsystem implements Subsystem {
  private final NodeContext context;
  private final Replication replication;
  private final WaitAofCommand waitAof;

  /// Attaches the replication stream to the engine. The node starts as a primary.
  public ReplicationSubsystem(ServerCore core) {
    ClientIo io = core.io();
    this.context = core.context();
    var connector = new PrimaryConnector(context, io, core.encryption(), core.faults());
    replication =
        new Replication(
            context, core.persistence(), core.gates(), io, core.waits(), connector, core.faults());
    waitAof =
        new WaitAofCommand(
            replication, core.persistence().aof(), replication.ackWaiters(), context.loop());
    io.clients().whenEnding(waitAof::forget);
  }

  /// The node's role and its replication stream.
  public Replication role() {
    return replication;
  }

  @Override
  public void addCommands(CommandTable table) {
    new ReplicationCommands(replication).addTo(table);
    ReplicaCommands.addTo(table, replication);
    waitAof.addTo(table);
  }

  @Override
  public void addInfo(Info info) {
    info.add("Replication", new ReplicationSection(replication, context.config(), context.clock()));
  }

  @Override
  public void start(EventLoop loop, int port) {
    replication.start(loop, port);
  }

  @Override
  public void cron(long nowMillis) {
    replication.tick(nowMillis);
  }

  @Override
  public void beforeSleep() {
    replication.endTurn();
    waitAof.checkLocalProgress();
  }

  @Override
  public void resetStatistics() {
    replication.replicas().resetStatistics();
  }
}
