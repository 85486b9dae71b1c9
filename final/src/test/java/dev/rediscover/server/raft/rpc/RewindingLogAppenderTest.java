package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.Streams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The test plays the follower of a real leader.
@Timeout(120)
class RewindingLogAppenderTest {
  private final Follower follower = new Follower();

  @Test
  void leader_rewindsAfterALoss_butNotForACompactedEntry(@TempDir Path folder) throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 2)) {
      var address =
          new InetSocketAddress(InetAddress.getLoopbackAddress(), group.member(1).raftPort());
      Server server = NettyServerBuilder.forAddress(address).addService(follower).build().start();
      try {
        startWithLogThatBeginsAfterSnapshot(group);

        follower.rejectHeartbeatAsCompacted();
        Poll.until("the leader has handled the rejection", () -> follower.sinceRejection.get() > 3);
        assertThat(follower.resent).hasValue(0);

        // The follower reports a loss, so the leader sends its snapshot. By then the follower has
        // a later one, so it no longer knows the entry at which the leader's snapshot ends.
        follower.loseEntries();
        Poll.until("the leader sends its snapshot", () -> follower.snapshots.get() > 0);
        Poll.until("the leader gets past its snapshot", follower::isMatched);
        assertThat(group.set("k", "after")).isZero();
      } finally {
        server.shutdownNow();
      }
    }
  }

  private static void startWithLogThatBeginsAfterSnapshot(RaftHosts group) throws IOException {
    group.start(0, "raft-election-timeout", "300");
    group.set("k", "before");
    group.ask(0, "RAFT", "SNAPSHOT");
    group.server(0).awaitIdle();
    group.stop(0);
    for (Path segment : group.files(0, "log_.*")) {
      Files.delete(segment);
    }
    group.start(0, "raft-election-timeout", "300");
    group.set("k", "between");
  }

  @Test
  void stalledFollower_isLoggedOnce() {
    var progress = new FollowerProgress("host:1");
    try (var log = new CapturedLog(FollowerProgress.class)) {
      progress.check(5, 5, 0);
      progress.check(5, 6, 0);
      progress.check(6, 9, 0);
      assertThat(log.warnings()).isEmpty();

      progress.check(6, 9, 40);
      progress.check(6, 12, 40);
      progress.check(12, 12, 0);
      assertThat(log.warnings())
          .containsExactly(
              "Raft follower host:1 has made no progress for 10 s: its match index is 6 of 9, and"
                  + " its last reply was 40 ms ago");
    }
  }

  /// Grants every vote and accepts every entry, until [#loseEntries()]. Its rejections are Ratis'.
  private static final class Follower extends RaftServerProtocolServiceImplBase {
    final AtomicInteger snapshots = new AtomicInteger();
    final AtomicInteger sinceRejection = new AtomicInteger();
    final AtomicInteger resent = new AtomicInteger();
    private boolean rejectsHeartbeat;
    private long lastIndex = -1;
    private long snapshotIndex = -1;
    private boolean isEmpty;
    private boolean isMatched;

    synchronized void rejectHeartbeatAsCompacted() {
      rejectsHeartbeat = true;
    }

    synchronized void loseEntries() {
      isEmpty = true;
      isMatched = false;
    }

    synchronized boolean isMatched() {
      return isMatched;
    }

    @Override
    public void requestVote(
        RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> replies) {
      replies.onNext(
          RequestVoteReplyProto.newBuilder()
              .setServerReply(header(request.getServerRequest()))
              .setTerm(request.getCandidateTerm())
              .setLastEntry(request.getCandidateLastEntry())
              .build());
      replies.onCompleted();
    }

    @Override
    public StreamObserver<AppendEntriesRequestProto> appendEntries(
        StreamObserver<AppendEntriesReplyProto> replies) {
      return Streams.observer(request -> append(request, replies), _ -> {});
    }

    private synchronized void append(
        AppendEntriesRequestProto request, StreamObserver<AppendEntriesReplyProto> replies) {
      int count = request.getEntriesCount();
      long previous = request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1;
      var reply =
          AppendEntriesReplyProto.newBuilder()
              .setServerReply(header(request.getServerRequest()))
              .setTerm(request.getLeaderTerm())
              .setIsHearbeat(count == 0)
              .setFollowerCommit(isEmpty ? -1 : snapshotIndex)
              .setMatchIndex(-1);
      if (sinceRejection.get() > 0) {
        sinceRejection.incrementAndGet();
        resent.addAndGet(previous < lastIndex ? count : 0);
      }
      if (rejectsHeartbeat && count == 0 && previous == lastIndex) {
        rejectsHeartbeat = false;
        sinceRejection.set(1);
        reply.setResult(AppendResult.INCONSISTENCY).setNextIndex(previous);
        reply.setFollowerCommit(previous);
      } else if (previous >= 0 && (isEmpty || previous < snapshotIndex)) {
        if (count > 0 && !isEmpty) {
          // The rejection of these entries is slow, so the leader has only its heartbeat to go by.
          return;
        }
        reply.setResult(AppendResult.INCONSISTENCY).setNextIndex(isEmpty ? 0 : previous);
      } else if (count > 0) {
        lastIndex = previous + count;
        reply.setMatchIndex(lastIndex);
      }
      isMatched |= !isEmpty && previous >= snapshotIndex;
      replies.onNext(reply.build());
    }

    @Override
    public StreamObserver<InstallSnapshotRequestProto> installSnapshot(
        StreamObserver<InstallSnapshotReplyProto> replies) {
      return Streams.observer(
          request -> replies.onNext(alreadyInstalled(request)), _ -> replies.onCompleted());
    }

    private synchronized InstallSnapshotReplyProto alreadyInstalled(
        InstallSnapshotRequestProto request) {
      isEmpty = false;
      snapshotIndex = lastIndex;
      snapshots.incrementAndGet();
      return InstallSnapshotReplyProto.newBuilder()
          .setServerReply(header(request.getServerRequest()))
          .setResult(InstallSnapshotResult.ALREADY_INSTALLED)
          .setRequestIndex(request.getSnapshotChunk().getRequestIndex())
          .build();
    }

    private static RaftRpcReplyProto.Builder header(RaftRpcRequestProto request) {
      return RaftRpcReplyProto.newBuilder()
          .setRequestorId(request.getRequestorId())
          .setReplyId(request.getReplyId())
          .setRaftGroupId(request.getRaftGroupId())
          .setCallId(request.getCallId())
          .setSuccess(true);
    }
  }
}
