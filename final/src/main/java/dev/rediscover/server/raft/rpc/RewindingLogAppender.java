package dev.rediscover.server.raft.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The leader's sender for one follower, extended to followers that have lost entries.
///
/// Ratis never lowers a follower's match index, so it would keep sending a wiped follower entries
/// that it can't append, and would keep counting it as a holder of the lost ones.
///
/// Thread: Ratis'.
@NullMarked
final class RewindingLogAppender extends GrpcLogAppender {
  private static final Logger LOG = LoggerFactory.getLogger(RewindingLogAppender.class);

  private final LeaderConfirmation confirmation;
  private final FollowerProgress progress;
  private final RaftLogIndex matchIndex;
  private final StickySignal signal = new StickySignal(this);

  RewindingLogAppender(
      Division division,
      LeaderState leader,
      FollowerInfo follower,
      LeaderConfirmation confirmation) {
    super(division, leader, follower);
    this.confirmation = confirmation;
    this.progress = new FollowerProgress(follower.getPeer().getClientAddress());
    try {
      // The only public method that lowers it also overwrites the next index, outside Ratis' lock.
      this.matchIndex =
          (RaftLogIndex) PrivateFields.get(follower.getClass(), "matchIndex", follower);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("unsupported version of Ratis", changed);
    }
  }

  /// Handles an INCONSISTENCY reply before Ratis sets the next index from it.
  ///
  /// A follower also rejects entries that it has already committed, and a previous entry that it
  /// has compacted. Neither is a loss, and in both cases it needs the entries after its commit
  /// index.
  ///
  /// @param previousIndex of the request, or -1
  /// @param acknowledged the match index when the request was sent
  /// @return the reply as Ratis should see it
  AppendEntriesReplyProto onRejected(
      AppendEntriesReplyProto reply, long previousIndex, long acknowledged) {
    long committed = reply.getFollowerCommit();
    long wanted = Math.max(reply.getNextIndex(), committed + 1);
    if (wanted <= previousIndex && wanted <= acknowledged) {
      LOG.warn(
          "Raft follower {} has lost entries that it had acknowledged; resending from index {}",
          getFollower().getPeer().getClientAddress(),
          wanted);
      matchIndex.setUnconditionally(committed, _ -> {});
    }
    return reply.toBuilder().setNextIndex(wanted).build();
  }

  /// A timer does this, because the appender's own thread blocks while the follower is frozen.
  private void watchProgress() {
    TimeoutExecutor.getInstance()
        .<Throwable>onTimeout(
            TimeDuration.valueOf(FollowerProgress.INTERVAL_SECONDS, TimeUnit.SECONDS),
            () -> {
              if (isRunning()) {
                progress.check(
                    matchIndex.get(),
                    getRaftLog().getFlushIndex(),
                    getFollower().getLastRpcResponseTime().elapsedTimeMs());
                watchProgress();
              }
            },
            failure -> LOG.error("Cannot check the progress of " + getFollowerId(), failure));
  }

  @Override
  public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
      String requestId, SnapshotInfo snapshot) {
    var requests = super.newInstallSnapshotRequests(requestId, snapshot);
    return () -> new SnapshotChunks(requests.iterator());
  }

  @Override
  public AwaitForSignal getEventAwaitForSignal() {
    return signal;
  }

  /// Ratis calls this after every reply and commit, when there is usually nothing to send.
  @Override
  public void notifyLogAppender() {
    if (!isRunning() || shouldSendAppendEntries()) {
      signal.signal();
    }
  }

  @Override
  public void start() {
    confirmation.appenderStarted(this);
    super.start();
    watchProgress();
  }

  @Override
  public CompletableFuture<LifeCycle.State> stopAsync() {
    confirmation.appenderStopped(this);
    return super.stopAsync();
  }
}
