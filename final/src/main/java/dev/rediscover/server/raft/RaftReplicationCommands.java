package dev.rediscover.server.raft;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.traits.RowBuilder;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.raft.gate.RaftWait;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.replication.AckWaiters;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.replication.ReplicationSection;
import dev.rediscover.server.replication.WaitAofCommand;
import dev.rediscover.types.Timeout;
import java.io.IOException;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.NullMarked;

/// Makes ROLE, INFO replication, WAIT and WAITAOF report on the Raft group.
///
/// Thread: engine.
@NullMarked
final class RaftReplicationCommands {
  private final RaftMode member;
  private final RaftReplicationView view;
  private final RaftWait wait;
  private final ReplicationSection section;

  RaftReplicationCommands(
      NodeContext context, Clients clients, AckWaiters acks, Replication role, RaftMode member) {
    this.member = member;
    view = new RaftReplicationView(member, context.config().raft.raftElectionTimeout.get());
    wait = new RaftWait(context.loop(), acks, clients, view::offset, () -> matchIndexes(member));
    section = new ReplicationSection(role, context.config(), context.clock());
    acks.plugIn(wait::acknowledged);
    role.report(view);
  }

  void addTo(CommandTable table) {
    new RowBuilder(table, "role").wrap(_ -> (_, reply) -> view.writeRole(reply));
    wrapOnLeader(table, "wait", this::await);
    wrapOnLeader(table, "waitaof", this::awaitAof);
  }

  void addTo(Info info) {
    info.add("Replication", lines -> section.writeStream(lines, view.writeInfo(lines)));
  }

  /// A follower keeps the original handler, which refuses the command on a replica.
  private void wrapOnLeader(CommandTable table, String name, Handler handler) {
    new RowBuilder(table, name)
        .wrap(original -> (call, reply) -> (member.leads() ? handler : original).run(call, reply));
  }

  private void await(Call call, RespWriter reply) {
    await(
        call,
        reply,
        call.integer(1),
        Timeout.ofMillis(call, 2),
        (writer, number) -> writer.integer(number));
  }

  private void await(
      Call call, RespWriter reply, long replicas, long millis, ObjIntConsumer<RespWriter> format) {
    int guaranteed = wait.guaranteed();
    if (call.isNested() || guaranteed >= replicas) {
      format.accept(reply, guaranteed);
    } else {
      int wanted = (int) Math.min(replicas, Integer.MAX_VALUE);
      wait.await(Client.of(call.session()), call.words(), wanted, millis, format);
    }
  }

  /// The Raft log takes the place of the AOF, so `numlocal` is always met.
  private void awaitAof(Call call, RespWriter reply) {
    call.integerInRange(1, 0, 1);
    await(
        call,
        reply,
        call.positive(2),
        Timeout.ofMillis(call, 3),
        (to, replicas) -> WaitAofCommand.writeCounts(to, true, replicas));
  }

  private static long[] matchIndexes(RaftMode member) {
    AgreedLog log = member.log();
    try {
      long[] indexes = log == null ? null : log.division().getInfo().getFollowerMatchIndices();
      return indexes == null ? new long[0] : indexes;
    } catch (IOException closed) {
      return new long[0];
    }
  }
}
