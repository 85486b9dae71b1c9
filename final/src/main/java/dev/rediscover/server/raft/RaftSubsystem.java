package dev.rediscover.server.raft;

import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.consensus.Member;
import dev.rediscover.pubsub.PublishListener;
import dev.rediscover.server.cluster.RedirectCommands;
import dev.rediscover.server.cluster.SlotRouting;
import dev.rediscover.server.core.AdminReport;
import dev.rediscover.server.core.ClientIo;
import dev.rediscover.server.core.FaultInjection;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subscribers;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.raft.forwarding.LeaderProxy;
import dev.rediscover.server.raft.gate.RaftGate;
import dev.rediscover.server.raft.gate.ReadIndexBarrier;
import dev.rediscover.server.raft.shards.RaftShards;
import dev.rediscover.server.raft.shards.ShardRoutes;
import dev.rediscover.server.raft.shards.ShardSettings;
import dev.rediscover.server.raft.storage.StandaloneData;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.web.Survey;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Raft mode for one group: the log, RAFT and the routing of clients to the leader. Without
/// `raft-members` it does nothing.
///
/// Thread: engine, unless a method says otherwise.
@NullMarked
public final class RaftSubsystem implements Subsystem, FaultInjection.PeerFilter {
  /// The running server of another shard.
  public record ShardServer(RaftSubsystem raft, Runnable stop) {}

  /// Starts the server of one shard.
  public interface Starter {
    ShardServer start(Config config, int shard) throws IOException;
  }

  /// The server of shard 0 owns the others, and acts for them on a signal or an injected fault.
  private final List<ShardServer> others = new CopyOnWriteArrayList<>();

  private final NodeContext context;
  private final ClientIo io;
  private final RaftMode member;
  private final GroupMessages messages;
  private @Nullable RaftGate gate;
  private @Nullable RaftReplicationCommands replicationCommands;
  private @Nullable Member self;
  private @Nullable IOException lookupFailure;

  /// Creates the member, which opens its log in [#start].
  ///
  /// @param shards all groups of this process
  /// @param shard the number of this server's group
  public RaftSubsystem(
      ServerCore core, SlotRouting routing, Replication replication, RaftShards shards, int shard) {
    Subscribers subscribers = core.subscribers();
    Encryption encryption = core.encryption();
    this.context = core.context();
    this.io = core.io();
    var routes = new ShardRoutes(context.loop(), routing, shards, shard);
    member =
        new RaftMode(
            context,
            core.persistence(),
            core.gates().pause(),
            io,
            core.waits().keys(),
            encryption,
            routes,
            shards,
            shard);
    messages =
        new GroupMessages(
            context.loop(),
            subscribers.channels(),
            context.engine().table(),
            member::onMessage,
            member::afterCommit,
            shards,
            shard);
    if (!isOn()) {
      return;
    }
    Config config = context.config();
    if (shard == 0 && !context.isEmbedded()) {
      RatisLogging.follow(config);
    }
    // A follower that evicted on its own would diverge from the log.
    config.replication.replicaIgnoreMaxmemory.whenSet(
        _ -> context.engine().housekeeping().evictsAsReplica(false));
    encryption.requireOfServers(RaftSettings::checkTls);
    core.faults().filterWith(this);
    // The playground's page must see the log of a leader that cannot reach a majority.
    io.commits().exempt(System.getProperty(Survey.OBSERVER_PROPERTY));
    io.commits().beforeGivingUp(subscribers.tracking()::endTurn);
    subscribers.monitors().holdWith(io.commits()::sendAfter);
    var proxy = new LeaderProxy(context, subscribers, encryption, member::leader);
    long timeout = config.raft.raftElectionTimeout.get();
    var barrier =
        new ReadIndexBarrier(context.loop(), member::readIndex, Environment::uptimeMillis, timeout);
    io.clients().whenEnding(barrier::forget);
    io.clients().whenEnding(proxy::forget);
    gate =
        new RaftGate(
            config.raftClients,
            barrier,
            proxy,
            subscribers.tracking(),
            core.persistence().loading()::isOn,
            member::isWithinStaleBound,
            () -> closeBackups(io.clients()));
    core.gates().feature().install(gate);
    replicationCommands =
        new RaftReplicationCommands(
            context, io.clients(), replication.ackWaiters(), replication, member);
  }

  /// A leader's data include uncommitted writes, which must not reach `redis-cli --rdb`.
  private static void closeBackups(Clients clients) {
    List.copyOf(clients.all()).stream()
        .filter(client -> client.peer() == Client.Peer.REPLICA)
        .forEach(Client::close);
  }

  /// Whether this server is a member of a group.
  public boolean isOn() {
    return !context.config().raft.raftMembers.get().isEmpty();
  }

  /// Refuses settings that contradict Raft mode, now and later.
  ///
  /// Thread: the one that starts the server, before it creates any subsystem.
  public static void checkSettings(Config config, Environment environment) throws IOException {
    if (environment.isEmbedded() && config.raft.raftShards.get() > 1) {
      throw new IllegalArgumentException("raft-shards: an embedded server has one Raft group");
    }
    if (!config.raft.raftMembers.get().isEmpty()) {
      RaftSettings.enforce(config);
    }
  }

  /// Starts the servers of all other shards. If one fails, the earlier ones keep running until
  /// [#stopOtherShards()].
  ///
  /// Thread: the one that starts the server.
  public void startOtherShards(Starter starter) throws IOException {
    for (int shard = 1; shard < context.config().raft.raftShards.get(); shard++) {
      others.add(starter.start(ShardSettings.of(context.config(), shard), shard));
    }
  }

  /// Thread: any but the engine's.
  public void stopOtherShards() {
    others.forEach(other -> other.stop().run());
  }

  /// Finds this server in `raft-members`, which may have to wait for DNS. [#start] reports a
  /// failure, so that errors in the ports and in TLS, which can be its cause, come first.
  ///
  /// Thread: the one that starts the server, before the engine runs.
  public void findSelf() {
    try {
      if (isOn()) {
        self = OwnMemberLookup.find(context.config());
        RaftAddresses.checkExposure(context.config());
      }
    } catch (IOException notFound) {
      lookupFailure = notFound;
    }
  }

  /// This server's membership in the group.
  public RaftMode member() {
    return member;
  }

  /// Sends published messages through the Raft log.
  public PublishListener messages() {
    return messages;
  }

  @Override
  public void addCommands(CommandTable table) {
    if (replicationCommands != null) {
      replicationCommands.addTo(table);
      var pending = new PendingReplies(context.loop(), io.limits().output());
      new RaftCommands(member, pending, context, io.clients()).addTo(table);
      table.remove("cluster");
      new RaftClusterCommands(member).addTo(table);
      RedirectCommands.addTo(table, () -> true);
    }
  }

  @Override
  public void addInfo(Info info) {
    if (replicationCommands != null) {
      replicationCommands.addTo(info);
      info.add("Cluster", lines -> lines.line("cluster_enabled", 1));
      info.add("Raft", new RaftSection(member));
    }
  }

  @Override
  public void addReport(AdminReport report) {
    if (isOn()) {
      report.describeCluster(
          () -> RaftClusterText.info(member), () -> RaftClusterText.nodes(member));
      report.addMetrics(new RaftMetrics());
    }
  }

  /// Replaces the loading of the RDB file or the AOF, because a member's data is in its Raft log.
  public void load(Consumer<@Nullable IOException> done) throws IOException {
    member.completeness().setStandaloneFiles(StandaloneData.protect(context.config()));
    done.accept(null);
  }

  @Override
  public void start(EventLoop loop, int port) throws IOException {
    if (lookupFailure != null) {
      throw lookupFailure;
    }
    if (gate != null) {
      messages.start();
      member.start(Objects.requireNonNull(self), gate);
    }
  }

  @Override
  public void flush() {
    member.endTurn();
  }

  @Override
  public void beforeClose() {
    member.close();
  }

  /// Ratis cannot close while it waits for a snapshot to be loaded.
  @Override
  public boolean needsSlicesToClose() {
    return isOn();
  }

  /// Transfers the leadership of every group that this process leads.
  @Override
  public CompletableFuture<Void> handOver() {
    if (!isOn()) {
      return Subsystem.super.handOver();
    }
    CompletableFuture<Void> all =
        CompletableFuture.supplyAsync(member::retire, context.loop()::execute)
            .thenCompose(done -> done);
    for (ShardServer other : others) {
      all = CompletableFuture.allOf(all, other.raft().handOver());
    }
    return all;
  }

  @Override
  public void ignore(String addresses) {
    ignore(Member.parse(addresses));
  }

  /// Makes every shard drop the Raft messages of these processes.
  ///
  /// Thread: any.
  ///
  /// @param members the processes, by their addresses in shard 0; none heals the partition
  public void ignore(List<Member> members) {
    member.cut(members);
    for (int i = 0; i < others.size(); i++) {
      others.get(i).raft().ignore(ShardSettings.members(members, i + 1));
    }
  }

  @Override
  public void ignorePorts(List<Integer> ports) {
    List<Member> members = context.config().raft.raftMembers.get();
    ignore(members.stream().filter(each -> ports.contains(each.port())).toList());
  }
}
