package dev.rediscover.server.raft.rpc;

import dev.rediscover.consensus.CommitGuard;
import dev.rediscover.consensus.Cuts;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.log.LogSettings;
import dev.rediscover.server.raft.storage.CommitMark;
import dev.rediscover.server.raft.storage.RaftFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/// Ratis' gRPC transport plus authentication, leadership confirmation and vote restrictions. The
/// additions travel in gRPC headers.
///
/// Thread: any.
@NullMarked
public final class RaftTransport implements AgreedLogs.Customizer {
  private static final String PARAMETER = RaftTransport.class.getName();
  private static final int FIRST_ELECTION_MILLIS_MAX = 1_000;

  /// Ratis instantiates this class by its name.
  static final class TransportType implements RpcType {
    @Override
    public String name() {
      return TransportType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return parameters.getNonNull(PARAMETER, RaftTransport.class).new TransportFactory(parameters);
    }
  }

  private final RaftSecret secret;
  private final LoopbackRule loopback;
  private final RaftFolder folder;
  private final Cuts cuts;
  private final LeaderConfirmation confirmation;
  private final VoteGuard votes;
  private final TimeDuration firstElectionTimeout;
  private final CatchUpGuard catchUp;
  private final PeerAddressWatch addresses = new PeerAddressWatch();
  private final FirstElection firstElection = new FirstElection(FirstElection.RETRY_MILLIS);
  private final EvictionStop evictionStop = new EvictionStop();
  private final CommitMark commitMark = new CommitMark();
  private volatile ToLongFunction<Division> storedCommit = _ -> -1;
  private volatile boolean isAccepting;
  private volatile Runnable beforeFirstGroup = () -> {};
  private volatile Runnable closeExecutors = () -> {};

  /// Creates the transport for one run of Ratis; it unlocks `folder` when that run ends.
  public RaftTransport(
      LogSettings settings,
      RaftSecret secret,
      LoopbackRule loopback,
      RaftFolder folder,
      Cuts cuts) {
    this.secret = secret;
    this.loopback = loopback;
    this.folder = folder;
    this.cuts = cuts;
    int timeout = settings.patienceMillis();
    this.confirmation = new LeaderConfirmation(timeout, settings.hasLease(), System::nanoTime);
    this.votes = new VoteGuard(timeout, System::nanoTime);
    // No member votes earlier than the lower limit. A failed first election costs a whole election
    // timeout, so with a long one it is better to give the other members more time to start.
    int firstMillis = Math.clamp(timeout, VoteGuard.HOLD_MAX_MILLIS, FIRST_ELECTION_MILLIS_MAX);
    this.firstElectionTimeout = TimeDuration.valueOf(firstMillis, TimeUnit.MILLISECONDS);
    this.catchUp = new CatchUpGuard(folder.isCatchingUp(), folder::caughtUp);
  }

  @Override
  public void configure(RaftProperties properties, Parameters parameters) {
    RaftConfigKeys.Rpc.setType(properties, new TransportType());
    parameters.put(PARAMETER, this, RaftTransport.class);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, firstElectionTimeout);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
        properties, firstElectionTimeout.multiply(2));
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
    RaftServerConfigKeys.Read.setLeaderHeartbeatCheckEnabled(properties, false);
  }

  /// This is the one callback between the construction of the server and its first outbound call.
  @Override
  public StateMachine stateMachine(StateMachine original) {
    // If it throws, it stays in place, so no group can start without it.
    beforeFirstGroup.run();
    beforeFirstGroup = () -> {};
    return evictionStop.stateMachine(original);
  }

  @Override
  public CompletableFuture<Void> beforeRead(Division division) {
    return confirmation.confirm(division);
  }

  /// Starts to accept calls, once the member has joined its group. Ratis listens before that, and a
  /// snapshot that arrives while it opens a new log makes the start fail.
  public void acceptCalls() {
    isAccepting = true;
  }

  /// Starts to maintain the group's [CommitMark], and arms the [EvictionStop].
  public void joined(Division division) throws IOException {
    evictionStop.protect(division.getRaftLog());
    ReplayEviction.allow(division);
    Path group = division.getRaftStorage().getStorageDir().getRoot().toPath();
    commitMark.start(group, () -> storedCommit.applyAsLong(division));
  }

  /// Starts the first election early if the whole group turns out to be new.
  public void electIfNew(Division division, int shard) {
    new FirstCandidate(division, votes).startIfChosen(firstElection, shard);
  }

  /// Sends the followers an entry that was appended directly to the leader's log.
  public void replicate() {
    confirmation.wakeAppenders();
  }

  @Override
  public void closed() {
    firstElection.awaitEnd();
    addresses.close();
    closeExecutors.run();
    confirmation.settle();
    commitMark.close();
    folder.close();
  }

  private final class TransportFactory extends GrpcFactory {
    private final Parameters parameters;

    TransportFactory(Parameters parameters) {
      super(parameters);
      this.parameters = parameters;
    }

    @Override
    public LogAppender newLogAppender(Division division, LeaderState leader, FollowerInfo peer) {
      return new RewindingLogAppender(division, leader, peer, confirmation);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      var policy = new RaftCallPolicy(server, secret, confirmation, votes, catchUp);
      var executors = new AppendExecutors(server);
      closeExecutors = executors::close;
      // The interceptor that is added last runs first, so a cut hides a message from the policy.
      GrpcConfigKeys.Server.setServicesCustomizer(
          parameters,
          (builder, types) ->
              cuts.customize(
                  CommitGuard.of(parameters)
                      .customize(builder, types)
                      .callExecutor(executors)
                      .intercept(new InboundRaftCalls(policy, () -> isAccepting)),
                  types));
      var replies = new DurableReplies(policy);
      storedCommit = replies::storedCommit;
      var services =
          (GrpcServicesImpl) new GrpcFactory(parameters).newRaftServerRpc(replies.server());
      preventExit(services);
      beforeFirstGroup = () -> interceptOutbound(services, policy, executors);
      return services;
    }
  }

  @SuppressWarnings("unchecked") // The declared type of the field.
  private static void preventExit(GrpcServicesImpl services) {
    try {
      var servers =
          (Map<String, Server>) PrivateFields.get(GrpcServicesImpl.class, "servers", services);
      servers.replaceAll((_, server) -> new NonExitingGrpcServer(server));
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("unsupported version of Ratis", changed);
    }
  }

  private void interceptOutbound(
      GrpcServicesImpl services, RaftCallPolicy policy, AppendExecutors executors) {
    PeerChannels.configure(
        services,
        (peer, channel) -> {
          PeerProxyMap<?> proxies = services.getProxies();
          addresses.watch(peer, proxies::resetProxy);
          PeerResolver.install(peer, channel, loopback);
          channel.intercept(new OutboundRaftCalls(policy, peer, executors));
        });
  }
}
