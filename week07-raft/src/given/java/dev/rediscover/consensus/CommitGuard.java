package dev.rediscover.consensus;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Makes a Ratis follower commit only entries that it has checked against the leader's log.
///
/// If AppendEntries names no previous entry, `effectiveCommitIndex` in Ratis 3.3.0 counts from
/// index 0 instead of -1. A heartbeat then commits entry 0, and a request with n entries commits
/// entry n, although a deposed leader may have written it. The follower never replaces a committed
/// entry, so it rejects the leader from then on. This class caps `leaderCommit` in such a request.
///
/// A restart forgets a wrong commit index, unless a snapshot holds it. [#watch] detects that case.
///
/// Thread: any.
@NullMarked
public final class CommitGuard implements GrpcServices.Customizer, ServerInterceptor {
  private static final String PARAMETER = CommitGuard.class.getName();

  private final CompletableFuture<String> conflict = new CompletableFuture<>();
  private volatile @Nullable RaftServer watched;

  /// The argument of `RaftServer.Builder.setParameters` that installs this guard.
  public Parameters parameters() {
    var parameters = new Parameters();
    parameters.put(PARAMETER, this, CommitGuard.class);
    GrpcConfigKeys.Server.setServicesCustomizer(parameters, this);
    return parameters;
  }

  /// The guard of these [#parameters()], for code that replaces their services customizer. That
  /// code must add the guard first, so that the other interceptors see the leader's commit index.
  public static CommitGuard of(Parameters parameters) {
    return parameters.getNonNull(PARAMETER, CommitGuard.class);
  }

  /// Starts to compare the committed entries of the guarded server with its leader's.
  ///
  /// @return completes with instructions for the operator if one differs. The member cannot follow
  ///     that leader, so the caller should exit.
  public CompletableFuture<String> watch(RaftServer server) {
    watched = server;
    return conflict;
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> services) {
    return builder.intercept(this);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      @Override
      @SuppressWarnings("unchecked") // A request is replaced by another of its type.
      public void onMessage(Q message) {
        super.onMessage(
            message instanceof AppendEntriesRequestProto append ? (Q) guard(append) : message);
      }
    };
  }

  private AppendEntriesRequestProto guard(AppendEntriesRequestProto request) {
    if (request.hasPreviousLog()) {
      checkPrevious(request);
      return request;
    }
    long last =
        request.getEntriesCount() == 0
            ? RaftLog.INVALID_LOG_INDEX
            : request.getEntriesList().getLast().getIndex();
    return request.toBuilder().setLeaderCommit(Math.min(request.getLeaderCommit(), last)).build();
  }

  /// After each rejection the leader names an earlier entry, so it arrives at the wrong one.
  private void checkPrevious(AppendEntriesRequestProto request) {
    RaftServer server = watched;
    if (server == null) {
      return;
    }
    try {
      var group = RaftGroupId.valueOf(request.getServerRequest().getRaftGroupId().getId());
      RaftServer.Division member = server.getDivision(group);
      TermIndex previous = TermIndex.valueOf(request.getPreviousLog());
      // The term is read last, because a deposed leader may differ from a committed entry.
      if (contradictsCommitted(member, previous)
          && request.getLeaderTerm() >= member.getInfo().getCurrentTerm()) {
        conflict.complete(
            String.format(
                Locale.ROOT,
                "This member has committed a Raft entry at index %d that differs from the"
                    + " leader's, so it cannot follow. Move %s away and start the member again:"
                    + " it then copies all data from the leader",
                previous.getIndex(),
                member.getRaftStorage().getStorageDir().getRoot()));
      }
    } catch (IOException | IllegalStateException notOpen) {
      // Ratis refuses the request for the same reason.
    }
  }

  private static boolean contradictsCommitted(RaftServer.Division member, TermIndex entry) {
    RaftLog log = member.getRaftLog();
    if (entry.getIndex() > log.getLastCommittedIndex()) {
      return false;
    }
    TermIndex logged = log.getTermIndex(entry.getIndex());
    if (entry.equals(logged)) {
      return false;
    }
    SnapshotInfo snapshot = member.getStateMachine().getLatestSnapshot();
    if (snapshot != null && snapshot.getIndex() == entry.getIndex()) {
      return snapshot.getTerm() != entry.getTerm();
    }
    // The log may keep uncommitted entries that the leader's snapshot has superseded.
    return logged != null && entry.getIndex() > log.getSnapshotIndex();
  }
}
