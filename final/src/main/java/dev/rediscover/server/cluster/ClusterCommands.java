package dev.rediscover.server.cluster;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.NO_ASYNC_LOADING;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.cluster.Membership;
import dev.rediscover.cluster.Operations;
import dev.rediscover.cluster.Operations.Takeover;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.RowBuilder;
import dev.rediscover.config.Config;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.sharding.Slots;
import dev.rediscover.types.Arguments;
import java.util.function.Consumer;

/// CLUSTER: who is in the cluster, who owns which slot, and how an operator changes that.
///
/// Thread: engine.
public final class ClusterCommands {
  private static final String NONDETERMINISTIC = "nondeterministic_output";
  private static final int BUS_PORT_DISTANCE = 10_000;
  private static final int PORT_MAX = 65_535;
  private static final CommandFlag[] CHANGES = {NO_ASYNC_LOADING, ADMIN, STALE};

  private final ClusterBus node;
  private final ClusterReplies replies;
  private final boolean isEnabled;

  private ClusterCommands(ClusterBus node, Config config) {
    this.node = node;
    this.isEnabled = config.cluster.clusterEnabled.get();
    this.replies = new ClusterReplies(node, config);
  }

  public static void addTo(CommandTable table, ClusterBus node, Config config) {
    ClusterCommands it = new ClusterCommands(node, config);
    CommandRows rows =
        new CommandRows(table, CommandGroup.CLUSTER)
            .container("CLUSTER", "3.0.0", "Inspects and configures the cluster.");
    it.addAsking(rows);
    it.addNodes(rows);
    new SlotOwnerCommands(node)
        .addTo((name, arity, summary, change) ->
            it.change(
                rows,
                name,
                arity,
                summary,
                (call, reply) -> it.operate(call, reply, slots -> change.accept(call, slots))));
    SlotKeys.addTo(rows, it::on);
  }

  private void addAsking(CommandRows rows) {
    ask(rows, "INFO", 2, "O(1)", "Returns the cluster's state.", replies::info);
    ask(rows, "NODES", 2, "O(N) for N nodes", "Lists the known nodes.", replies::nodes);
    rows.add("SLOTS", 2, NONE, whileLoading(replies::slots), LOADING, STALE)
        .doc("3.0.0", "O(N) for N nodes", "Maps slot ranges to nodes.")
        .tips(NONDETERMINISTIC)
        .changed("4.0.0", "Reports node IDs.")
        .changed("7.0.0", "Reports further endpoints of each node.")
        .deprecated("7.0.0", "`CLUSTER SHARDS`");
    rows.add("SHARDS", 2, NONE, whileLoading(replies::shards), LOADING, STALE)
        .doc("7.0.0", "O(N) for N nodes", "Returns each shard's slots and nodes.")
        .tips(NONDETERMINISTIC);
    rows.add("MYSHARDID", 2, NONE, on((_, reply) -> reply.bulk(node.shardId())), STALE)
        .doc("7.2.0", "O(1)", "Returns the ID of this node's shard.")
        .tips(NONDETERMINISTIC);
    ask(rows, "LINKS", 2, "O(N) for N nodes", "Lists the bus connections.", replies::links)
        .doc("7.0.0", "O(N) for N nodes", "Lists the cluster bus connections.");
    rows.add("MYID", 2, NONE, on(this::myId), STALE)
        .doc("3.0.0", "O(1)", "Returns this node's ID.");
    rows.add("KEYSLOT", 3, NONE, on(ClusterCommands::keySlot), STALE)
        .doc("3.0.0", "O(N) for N bytes in the key", "Returns a key's hash slot.")
        .syntax("key=string");
    rows.add("REPLICAS", 3, NONE, on(this::replicas), ADMIN, STALE)
        .doc("5.0.0", "O(1)", "Lists the replicas of a primary.")
        .tips(NONDETERMINISTIC)
        .syntax("node-id");
    rows.add("SLAVES", 3, NONE, on(this::replicas), ADMIN, STALE)
        .doc("3.0.0", "O(1)", "Lists the replicas of a primary.")
        .tips(NONDETERMINISTIC)
        .syntax("node-id")
        .deprecated("5.0.0", "`CLUSTER REPLICAS`");
    rows.add("COUNT-FAILURE-REPORTS", 3, NONE, on(this::countReports), ADMIN, STALE)
        .doc("3.0.0", "O(N) for N reports", "Counts the failure reports for a node.")
        .tips(NONDETERMINISTIC)
        .syntax("node-id");
    rows.add("HELP", 2, NONE, ClusterHelp::write, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Describes the subcommands.");
  }

  /// A node answers during a full resync, but at startup it joins the cluster only after loading.
  private Handler whileLoading(Handler handler) {
    return (call, reply) -> {
      if (isEnabled && !node.isOn()) {
        throw new RespError("LOADING Redis is loading the dataset in memory");
      }
      on(handler).run(call, reply);
    };
  }

  private RowBuilder ask(
      CommandRows rows, String name, int arity, String cost, String summary, Handler handler) {
    return rows.add(name, arity, NONE, on(handler), STALE)
        .doc("3.0.0", cost, summary)
        .tips(NONDETERMINISTIC);
  }

  private void addNodes(CommandRows rows) {
    change(rows, "MEET", -4, "Introduces this node to another.", this::meet)
        .syntax("ip port=integer [cluster-bus-port=integer @4.0.0]")
        .changed("4.0.0", "Accepts the argument `cluster_bus_port`.");
    change(rows, "FORGET", 3, "Removes a node from this node's view.", this::forget)
        .syntax("node-id");
    change(rows, "REPLICATE", 3, "Makes this node a replica of a primary.", this::replicate)
        .syntax("node-id");
    change(rows, "FAILOVER", -2, "Promotes this replica to primary.", this::failOver)
        .syntax("[options=(FORCE | TAKEOVER)]");
    change(rows, "SAVECONFIG", 2, "Writes nodes.conf.", saving(Operations::save));
    change(rows, "SET-CONFIG-EPOCH", 3, "Sets a new node's config epoch.", this::setEpoch)
        .syntax("config-epoch=integer");
    change(rows, "BUMPEPOCH", 2, "Advances this node's config epoch.", this::bumpEpoch)
        .tips(NONDETERMINISTIC);
    rows.add("RESET", -2, NONE, on(settled(this::reset)), ADMIN, STALE, NOSCRIPT)
        .doc("3.0.0", "O(N) for N known nodes", "Resets this node's cluster state.")
        .syntax("[reset-type=(HARD | SOFT)]");
  }

  private RowBuilder change(
      CommandRows rows, String name, int arity, String summary, Handler handler) {
    return rows.add(name, arity, NONE, on(settled(handler)), CHANGES).doc("3.0.0", "O(1)", summary);
  }

  /// What is left of slots that went away must not be taken for keys of slots that come.
  private Handler settled(Handler handler) {
    return (call, reply) -> {
      node.finishMigrationCleanup();
      handler.run(call, reply);
    };
  }

  private Handler on(Handler handler) {
    return on(node, handler);
  }

  /// Only a node of a cluster has answers.
  public static Handler on(ClusterBus node, Handler handler) {
    return (call, reply) -> {
      if (!node.isOn()) {
        throw new RespError("ERR This instance has cluster support disabled");
      }
      handler.run(call, reply);
    };
  }

  private Membership membership() {
    return node.membership();
  }

  private void operate(Call call, RespWriter reply, Consumer<Operations> what) {
    membership().operate(node.now(), what);
    reply.ok();
  }

  private Handler saving(Consumer<Operations> what) {
    return (call, reply) -> operate(call, reply, what);
  }

  private void myId(Call call, RespWriter reply) {
    reply.bulk(membership().map().myself().id());
  }

  public static void keySlot(Call call, RespWriter reply) {
    reply.integer(Slots.of(call.word(2)));
  }

  private ClusterNode known(Call call) {
    String id = call.word(2).toString();
    ClusterNode found = membership().map().find(id);
    if (found == null) {
      throw new RespError("ERR Unknown node " + id);
    }
    return found;
  }

  private void replicas(Call call, RespWriter reply) {
    ClusterNode primary = known(call);
    if (primary.isReplica()) {
      throw new RespError("ERR The specified node is not a master");
    }
    replies.replicas(primary, call, reply);
  }

  private void countReports(Call call, RespWriter reply) {
    reply.integer(membership().failureReports(node.now(), known(call)));
  }

  private void meet(Call call, RespWriter reply) {
    if (call.count() > 5) {
      throw RespError.wrongSubcommand("CLUSTER", call.word(1));
    }
    long port = call.integer(3, "ERR Invalid TCP base port specified: " + call.word(3));
    long busPort =
        call.count() == 5
            ? call.integer(4, "ERR Invalid TCP bus port specified: " + call.word(4))
            : port + BUS_PORT_DISTANCE;
    String ip = call.word(2).toString();
    if (!isIp(ip) || port <= 0 || port > PORT_MAX || busPort <= 0 || busPort > PORT_MAX) {
      throw new RespError("ERR Invalid node address specified: " + ip + ":" + call.word(3));
    }
    operate(call, reply, it -> it.meet(ip, (int) port, (int) busPort));
  }

  /// Whether it's an address of four numbers, or one with colons: a name would have to be looked up.
  private static boolean isIp(String text) {
    return io.netty.util.NetUtil.isValidIpV4Address(text)
        || io.netty.util.NetUtil.isValidIpV6Address(text);
  }

  private void forget(Call call, RespWriter reply) {
    node.forget(call.word(2).toString());
    reply.ok();
  }

  private static boolean isEmpty(Call call) {
    return call.databases().get(0).size() == 0;
  }

  private void replicate(Call call, RespWriter reply) {
    operate(call, reply, it -> it.replicate(call.word(2).toString(), isEmpty(call)));
  }

  private void failOver(Call call, RespWriter reply) {
    Takeover how = Takeover.AGREED;
    if (call.count() == 3 && call.is(2, "FORCE")) {
      how = Takeover.FORCED;
    } else if (call.count() == 3 && call.is(2, "TAKEOVER")) {
      how = Takeover.ALONE;
    } else if (call.count() > 2) {
      throw RespError.syntax();
    }
    Takeover chosen = how;
    operate(call, reply, it -> it.failOver(chosen));
  }

  private void reset(Call call, RespWriter reply) {
    if (call.count() > 3) {
      throw RespError.wrongSubcommand("CLUSTER", call.word(1));
    }
    boolean isHard = call.count() == 3 && Arguments.either(call, 2, "HARD", "SOFT");
    if (membership().map().myself().isPrimary() && !isEmpty(call)) {
      throw new RespError("ERR CLUSTER RESET can't be called with master nodes containing keys");
    }
    node.reset(isHard);
    reply.ok();
  }

  private void setEpoch(Call call, RespWriter reply) {
    long epoch = call.integer(2);
    operate(call, reply, it -> it.configEpoch(epoch));
  }

  private void bumpEpoch(Call call, RespWriter reply) {
    ClusterNode myself = membership().map().myself();
    long before = myself.configEpoch();
    membership().operate(node.now(), Operations::bumpEpoch);
    reply.simple((before == myself.configEpoch() ? "STILL " : "BUMPED ") + myself.configEpoch());
  }
}
