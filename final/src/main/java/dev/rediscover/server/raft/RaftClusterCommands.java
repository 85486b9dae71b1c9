package dev.rediscover.server.raft;

import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.RowBuilder;
import dev.rediscover.consensus.Member;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.cluster.ClusterCommands;
import dev.rediscover.server.raft.shards.RaftShard;
import dev.rediscover.sharding.Slots;
import java.util.ArrayList;
import java.util.List;

/// CLUSTER, where servers agree on every write: clients of a cluster ask it who has which slots, and find the leaders.
/// What an operator does there, RAFT does here.
///
/// Thread: engine.
record RaftClusterCommands(RaftMode group) {
  private static final String TEXT = "txt";

  void addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.CLUSTER)
            .container("CLUSTER", "3.0.0", "Inspects and configures the cluster.");
    add(rows, "INFO", 2, "Returns the cluster's state.", this::info);
    add(rows, "NODES", 2, "Lists the known nodes.", this::nodes);
    add(rows, "SLOTS", 2, "Maps slot ranges to Raft members.", this::slots)
        .changed("4.0.0", "Reports node IDs.")
        .changed("7.0.0", "Reports further endpoints of each node.")
        .deprecated("7.0.0", "`CLUSTER SHARDS`");
    add(rows, "SHARDS", 2, "Lists the Raft groups and their members.", this::shards);
    add(rows, "MYID", 2, "Returns this member's ID.", this::myId);
    add(rows, "KEYSLOT", 3, "Returns a key's hash slot.", ClusterCommands::keySlot)
        .syntax("key=string");
    add(rows, "HELP", 2, "Describes the subcommands.", RaftClusterCommands::help);
  }

  private static RowBuilder add(
      CommandRows rows, String name, int arity, String summary, Handler handler) {
    return rows.add(name, arity, NONE, handler, LOADING, STALE)
        .doc("3.0.0", "O(N) for N nodes", summary);
  }

  private void info(Call call, RespWriter reply) {
    reply.verbatim(TEXT, Slice.of(RaftClusterText.info(group)));
  }

  private void nodes(Call call, RespWriter reply) {
    reply.verbatim(TEXT, Slice.of(RaftClusterText.nodes(group)));
  }

  private void myId(Call call, RespWriter reply) {
    reply.bulk(RaftShard.id(group.self()));
  }

  /// Slots that nobody leads at the moment are left out: the client asks again.
  private void slots(Call call, RespWriter reply) {
    record Range(int first, int last, RaftShard shard) {}
    List<Range> ranges = new ArrayList<>();
    for (RaftShard shard : group.shards()) {
      if (shard.isServed()) {
        shard.slots().forEachRange((first, last) -> ranges.add(new Range(first, last, shard)));
      }
    }
    reply.array(ranges.size());
    for (Range range : ranges) {
      List<Member> members = range.shard.inOrder();
      reply.array(2 + members.size());
      reply.integer(range.first);
      reply.integer(range.last);
      for (Member member : members) {
        reply.array(4);
        reply.bulk(member.host());
        reply.integer(member.port());
        reply.bulk(RaftShard.id(member));
        reply.map(0);
      }
    }
  }

  private void shards(Call call, RespWriter reply) {
    List<RaftShard> shards = group.shards();
    reply.array(shards.size());
    for (RaftShard shard : shards) {
      List<Integer> bounds = new ArrayList<>();
      shard.slots().forEachRange((first, last) -> bounds.addAll(List.of(first, last)));
      reply.map(2);
      reply.bulk("slots");
      reply.array(bounds.size());
      bounds.forEach(number -> reply.integer(number));
      reply.bulk("nodes");
      reply.array(shard.members().size());
      shard.inOrder().forEach(member -> describe(shard, member, reply));
    }
  }

  private static void describe(RaftShard shard, Member member, RespWriter reply) {
    boolean leads = shard.isLeader(member);
    boolean isWell = !shard.silent().contains(member) && (shard.isServed() || !leads);
    reply.map(7);
    field(reply, "id", RaftShard.id(member));
    field(reply, "port", member.port());
    field(reply, "ip", member.host());
    field(reply, "endpoint", member.host());
    field(reply, "role", leads ? "master" : "replica");
    field(reply, "replication-offset", shard.committed());
    field(reply, "health", isWell ? "online" : "fail");
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "CLUSTER",
        "INFO",
        "Return the state of the cluster.",
        "KEYSLOT <key>",
        "Return the key's hash slot.",
        "MYID",
        "Return this member's ID.",
        "NODES",
        "List the members: <id> <ip:port> <flags> <leader> 0 0 <term> <link> <slot> ...",
        "SHARDS",
        "List the Raft groups with their slots and members.",
        "SLOTS",
        "Map slot ranges to Raft members.");
  }
}
