package dev.rediscover.server.migration;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.NO_ASYNC_LOADING;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.command.Call;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.migration.Rebalancing.Outcome;
import dev.rediscover.sharding.RebalancePlan.Transfer;
import java.util.List;
import java.util.function.UnaryOperator;

/// CLUSTER REBALANCE: what `redis-cli --cluster rebalance` does from outside, a node does by itself, and by MIGRATESLOTS:
/// all keys of a slot at once. Redis has no such command.
///
/// It runs twice: first it asks the owners of the slots to move them, and when all have answered it tells its client what
/// moves.
///
/// Thread: engine.
record RebalanceCommand(ClusterBus node, Rebalancing orders) {
  /// @param cluster the subcommands of CLUSTER
  /// @param inCluster refuses a command outside a cluster
  void addTo(CommandRows cluster, UnaryOperator<Handler> inCluster) {
    Handler handler = inCluster.apply(this::rebalance);
    cluster
        .add("REBALANCE", -2, NONE, handler, NO_ASYNC_LOADING, ADMIN, STALE)
        .doc("9.0.0", "O(N*log(N)) for N nodes", "Redistributes slots among primaries by weight.")
        .syntax("[weights=WEIGHT {node-id weight=double} ...] [EMPTY] [SIMULATE]");
  }

  private void rebalance(Call call, RespWriter reply) {
    Outcome outcome = orders.outcome(call.session());
    if (outcome != null) {
      if (!outcome.refusals().isEmpty()) {
        throw new RespError(
            "ERR Some slots were not migrated: " + String.join("; ", outcome.refusals()));
      }
      show(outcome.transfers(), reply);
      return;
    }
    RebalanceOptions options = RebalanceOptions.of(call, 2);
    List<Transfer> transfers = options.plan(node.membership().map());
    if (options.simulates() || transfers.isEmpty()) {
      show(transfers, reply);
    } else if (call.isNested()) {
      throw new RespError("ERR REBALANCE isn't allowed in a transaction, because it blocks");
    } else {
      orders.give(call, transfers);
    }
  }

  private static void show(List<Transfer> transfers, RespWriter reply) {
    reply.array(transfers.size());
    for (Transfer transfer : transfers) {
      reply.map(3);
      field(reply, "source_node", transfer.from());
      field(reply, "target_node", transfer.to());
      field(reply, "slot_ranges", SlotMigration.ranges(transfer.slots()));
    }
  }
}
