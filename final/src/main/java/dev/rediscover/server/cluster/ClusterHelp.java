package dev.rediscover.server.cluster;

import dev.rediscover.command.Call;
import dev.rediscover.command.Help;
import dev.rediscover.resp.RespWriter;

/// CLUSTER HELP.
final class ClusterHelp {
  private ClusterHelp() {}

  static void write(Call call, RespWriter reply) {
    Help.write(
        reply,
        "CLUSTER",
        "ADDSLOTS <slot> [<slot> ...]",
        "Assign slots to this node.",
        "ADDSLOTSRANGE <first> <last> [<first> <last> ...]",
        "Assign slot ranges to this node.",
        "BUMPEPOCH",
        "Advance this node's config epoch.",
        "CANCELSLOTMIGRATIONS",
        "Cancel this node's outgoing atomic slot migrations.",
        "COUNT-FAILURE-REPORTS <node-id>",
        "Return the number of failure reports for the node.",
        "COUNTKEYSINSLOT <slot>",
        "Return the number of keys in the slot.",
        "DELSLOTS <slot> [<slot> ...]",
        "Mark slots as unassigned in this node's view.",
        "DELSLOTSRANGE <first> <last> [<first> <last> ...]",
        "Mark slot ranges as unassigned in this node's view.",
        "FAILOVER [FORCE|TAKEOVER]",
        "Promote this replica to primary.",
        "FLUSHSLOTS",
        "Unassign all of this node's slots.",
        "FORGET <node-id>",
        "Remove a node from this node's view of the cluster.",
        "GETKEYSINSLOT <slot> <count>",
        "Return up to <count> key names from the slot.",
        "GETSLOTMIGRATIONS",
        "List running and recent atomic slot migrations, both exports and imports.",
        "INFO",
        "Return the state of the cluster.",
        "KEYSLOT <key>",
        "Return the key's hash slot.",
        "LINKS",
        "List the cluster bus links.",
        "MEET <ip> <port> [<bus-port>]",
        "Start a handshake with another node to join it to the cluster.",
        "MIGRATESLOTS SLOTSRANGE <first> <last> [<first> <last> ...] NODE <node-id> [SLOTSRANGE ...]",
        "Migrate slots atomically from this node to other primaries.",
        "MYID",
        "Return this node's ID.",
        "MYSHARDID",
        "Return the ID of this node's shard.",
        "NODES",
        "List the known nodes: <id> <ip:port> <flags> <primary> <pings> <pongs> <epoch> <link> <slot> ...",
        "REBALANCE [WEIGHT <node-id> <weight> [<node-id> <weight> ...]] [EMPTY] [SIMULATE]",
        "Redistribute slots by weight. EMPTY includes primaries without slots. Not in Redis.",
        "REPLICAS <node-id>",
        "List the replicas of a primary.",
        "REPLICATE <node-id>",
        "Make this node a replica of another.",
        "RESET [HARD|SOFT]",
        "Reset this node's cluster state.",
        "SAVECONFIG",
        "Save the cluster configuration to disk.",
        "SET-CONFIG-EPOCH <epoch>",
        "Set the config epoch of a new node that knows no other node.",
        "SETSLOT <slot> (IMPORTING <node-id>|MIGRATING <node-id>|STABLE|NODE <node-id>)",
        "Set the slot's owner or migration state.",
        "SHARDS",
        "List the shards with their slots and nodes.",
        "SLOTS",
        "Map slot ranges to nodes.");
  }
}
