package dev.rediscover.server.migration;

import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.connection.blocked.RerunWaiters;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.cluster.ClusterCommands;
import dev.rediscover.server.cluster.SlotRouting;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.Persistence;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.migration.keys.KeyLocks;
import dev.rediscover.server.migration.keys.MigrateCommand;
import dev.rediscover.server.migration.keys.Migrations;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.tls.Encryption;
import io.netty.channel.EventLoop;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Moves data to other nodes: MIGRATE, CLUSTER MIGRATESLOTS and CLUSTER REBALANCE.
///
/// Thread: engine.
@NullMarked
public final class MigrationSubsystem implements Subsystem {
  private final ClusterBus cluster;
  private final Migrations keys;
  private final SlotMigrations slots;
  private final Rebalancing rebalancing;

  /// Attaches slot migration to the cluster node.
  public MigrationSubsystem(
      NodeContext context,
      Persistence persistence,
      SlotRouting routing,
      Pause pause,
      KeyLocks keyLocks,
      ClientIo io,
      RerunWaiters reruns,
      Encryption encryption,
      Replication replication,
      ClusterBus cluster) {
    this.cluster = cluster;
    SlotLink.Factory links =
        (loop, listener) ->
            new SlotLink(
                loop, context.loop(), context.config(), encryption, io.busyDoor(), listener);
    keys =
        new Migrations(
            context, pause, keyLocks, reruns, persistence.formats(), io.busyDoor(), encryption);
    var ownership = new SlotOwnership(cluster, routing.slots(), io.clients());
    var journal = new ImportJournal(context.engine(), ownership, replication);
    slots =
        new SlotMigrations(
            context, persistence, ownership, journal, io.limits().input(), pause, links);
    rebalancing = new Rebalancing(reruns, links, cluster, slots);
    replication.onFollow(keys::giveUp);
    replication.onFollow(journal::demoted);
    replication.onFullResync(slots::fullResyncCompleted);
    routing.gate().whenAsked(io.commits()::sendAfter);
    cluster.setMigration(slots);
  }

  /// The number of cached MIGRATE connections.
  public int cachedSockets() {
    return keys.keptConnections();
  }

  @Override
  public void addCommands(CommandTable table) {
    MigrateCommand.addTo(table, keys);
    CommandRows rows = new CommandRows(table, CommandGroup.CLUSTER).subcommands("CLUSTER");
    UnaryOperator<Handler> inCluster = handler -> ClusterCommands.on(cluster, handler);
    new SlotMoveCommands(slots).addTo(rows, inCluster);
    new RebalanceCommand(cluster, rebalancing).addTo(rows, inCluster);
  }

  @Override
  public void start(EventLoop loop, int port) {
    keys.start(loop);
    rebalancing.start(loop);
  }
}
