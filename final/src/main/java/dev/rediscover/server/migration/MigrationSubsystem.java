package dev.rediscover.server.migration;

import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.cluster.ClusterCommands;
import dev.rediscover.server.cluster.SlotRouting;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.migration.keys.KeyLocks;
import dev.rediscover.server.migration.keys.MigrateCommand;
import dev.rediscover.server.migration.keys.Migrations;
import dev.rediscover.server.replication.Replication;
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
      ServerCore core,
      SlotRouting routing,
      KeyLocks keyLocks,
      Replication replication,
      ClusterBus cluster) {
    NodeContext context = core.context();
    ClientIo io = core.io();
    this.cluster = cluster;
    SlotLink.Factory links =
        (loop, listener) ->
            new SlotLink(
                loop,
                context.loop(),
                context.config(),
                core.encryption(),
                io.busyScripts(),
                listener);
    keys =
        new Migrations(
            context,
            core.gates().pause(),
            keyLocks,
            core.waits().reruns(),
            core.persistence().formats(),
            io.busyScripts(),
            core.encryption());
    var ownership = new SlotOwnership(cluster, routing.slots(), routing.gate(), io.clients());
    var journal = new ImportJournal(context.engine(), ownership, replication);
    slots =
        new SlotMigrations(
            context,
            core.persistence(),
            ownership,
            journal,
            io.limits().input(),
            core.gates().pause(),
            links);
    rebalancing = new Rebalancing(core.waits().reruns(), links, cluster, slots);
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
