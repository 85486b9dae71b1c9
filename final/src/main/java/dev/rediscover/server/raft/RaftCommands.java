package dev.rediscover.server.raft;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.MemberPlan;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.raft.gate.PrimaryProbe;
import dev.rediscover.server.raft.gate.RaftClientState;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.rpc.LoopbackRule;
import dev.rediscover.server.transport.HostNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// RAFT: the group that this server agrees with on every write. Redis has no such command.
///
/// Thread: engine.
record RaftCommands(RaftMode group, PendingReplies pending, NodeContext context, Clients clients) {
  private static final Logger LOG = LoggerFactory.getLogger(RaftCommands.class);

  void addTo(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.CLUSTER)
            .container("RAFT", "7.0.0", "A container for Raft group commands.");
    rows.add("LEADER", 2, NONE, this::leader, LOADING, STALE)
        .doc("7.0.0", "O(1)", "Returns the address of the leader.");
    rows.add("FORWARD", -2, NONE, this::forward, STALE, NOSCRIPT)
        .doc("7.0.0", "O(1)", "Forwards this connection to the leader.");
    rows.add("NODES", 2, NONE, this::nodes, LOADING, STALE)
        .doc("7.0.0", "O(N) for N members", "Lists the members of the Raft group.");
    rows.add("SNAPSHOT", 2, NONE, this::snapshot, ADMIN, STALE)
        .doc("7.0.0", "O(N) for N keys", "Takes a snapshot and compacts this member's Raft log.");
    rows.add("TRANSFER", 3, NONE, this::transfer, ADMIN, STALE)
        .doc("7.0.0", "O(1)", "Transfers the leadership to another member.")
        .syntax("host:port=string");
    rows.add("ADD", 3, NONE, this::addMember, ADMIN, STALE)
        .doc("7.0.0", "O(1)", "Adds a member to the group.")
        .syntax("host:port=string");
    rows.add("REMOVE", 3, NONE, this::removeMember, ADMIN, STALE)
        .doc("7.0.0", "O(1)", "Removes a member from the group.")
        .syntax("host:port=string");
    new RaftDataCommands(group, pending).addTo(rows);
  }

  private AgreedLog log() {
    if (group.log() == null) {
      throw new RespError(
          Objects.requireNonNullElse(
              group.diskError(), "LOADING This member is opening its Raft log"));
    }
    return group.log();
  }

  /// `host:port`, or nothing while nobody leads.
  private void leader(Call call, RespWriter reply) {
    log();
    if (group.leader() == null) {
      reply.nil();
    } else {
      reply.bulk(group.leader().address());
    }
  }

  /// The client is to wait for the answer before it sends more. It begins there as every new client does.
  private void forward(Call call, RespWriter reply) {
    log();
    if (call.count() > 2) {
      acceptProbe(call);
    } else if (!group.leads()) {
      if (group.leader() == null) {
        throw new RespError("CLUSTERDOWN The group has no leader");
      }
      RaftClientState.of(Client.of(call.session())).requestForwarding();
    }
    reply.ok();
  }

  /// `FORWARD PROBE host`, by which a follower asks whether it may forward a [PrimaryProbe].
  private void acceptProbe(Call call) {
    if (call.count() != 4 || !call.is(2, "PROBE")) {
      throw RespError.wrongArity(call.command().name());
    }
    String host = call.word(3).toString();
    long now = context.nowMillis();
    if (clients.all().stream().anyMatch(other -> PrimaryProbe.isDirectFrom(host, other, now))) {
      throw new RespError("ERR The client is connected to the leader");
    }
    RaftClientState.of(Client.of(call.session())).setProbing(true);
  }

  /// Of each member its address, and `leader` or `follower`.
  private void nodes(Call call, RespWriter reply) {
    List<Member> members = members();
    reply.array(members.size());
    for (Member member : members) {
      reply.array(2);
      reply.bulk(member.address());
      reply.bulk(member.equals(group.leader()) ? "leader" : "follower");
    }
  }

  private List<Member> members() {
    try {
      return log().members();
    } catch (IOException gone) {
      throw new RespError("ERR " + gone.getMessage());
    }
  }

  /// Those that this server hears.
  private List<Member> alive() {
    try {
      return log().alive();
    } catch (IOException gone) {
      throw new RespError("ERR " + gone.getMessage());
    }
  }

  private static Member member(Call call) {
    try {
      return Member.parse(call.word(2).toString()).getFirst();
    } catch (IllegalArgumentException wrong) {
      throw new RespError("ERR " + wrong.getMessage());
    }
  }

  private void transfer(Call call, RespWriter reply) {
    group.requireLeader();
    Member to = member(call);
    if (!members().contains(to)) {
      throw new RespError("ERR " + to.address() + " is not a member");
    }
    if (to.equals(group.self())) {
      reply.ok();
      return;
    }
    if (!alive().contains(to)) {
      throw new RespError("ERR " + to.address() + " is not reachable");
    }
    CompletableFuture<Member> transfer = group.transfer(to);
    if (call.isNested()) {
      // A transaction or a script cannot block, so it only starts the transfer.
      reply.ok();
    } else {
      pending.await(call, transfer, "Leadership transfer failed", (_, out) -> out.ok());
    }
  }

  private void addMember(Call call, RespWriter reply) {
    group.requireLeader();
    var wanted = new ArrayList<>(members());
    Member more = member(call);
    if (wanted.contains(more)) {
      throw new RespError("ERR " + more.address() + " is already a member");
    }
    // The engine must not wait for DNS, so a name is checked when the leader connects to it.
    if (!HostNames.isName(more.host())) {
      try {
        RaftAddresses.checkExposure(more, new LoopbackRule(context.config()));
      } catch (IOException exposed) {
        throw new RespError("ERR " + exposed.getMessage());
      }
    }
    wanted.add(more);
    approach(wanted, reply);
  }

  private void removeMember(Call call, RespWriter reply) {
    group.requireLeader();
    var wanted = new ArrayList<>(members());
    Member less = member(call);
    if (!wanted.remove(less)) {
      throw new RespError("ERR " + less.address() + " is not a member");
    }
    approach(wanted, reply);
  }

  /// Begins the next step on the way to these members.
  private void approach(List<Member> wanted, RespWriter reply) {
    switch (MemberPlan.next(members(), alive(), wanted, group.self())) {
      case MemberPlan.Step.Change(List<Member> next) -> {
        begin(
            "Changing the Raft membership to " + RaftAddresses.addresses(next), log().change(next));
        reply.ok();
      }
      case MemberPlan.Step.HandOver(Member to) -> {
        group.transfer(to);
        throw new RespError(
            "TRYAGAIN Transferring the leadership to " + to.address() + " first. Retry there");
      }
      case MemberPlan.Step.Wait() ->
          throw new RespError("TRYAGAIN Too few reachable members would remain");
      case MemberPlan.Step.Done() -> reply.ok();
    }
  }

  /// Every member has a log of its own to shorten.
  private void snapshot(Call call, RespWriter reply) {
    log();
    group.requestSnapshot();
    reply.ok();
  }

  /// The group needs some time for that. RAFT NODES and the log tell what came of it.
  private static void begin(String what, CompletableFuture<Void> work) {
    LOG.info("{}", what);
    work.whenComplete((_, failure) -> {
      if (failure != null) {
        LOG.warn("{}: {}", what, failure.getMessage());
      }
    });
  }
}
