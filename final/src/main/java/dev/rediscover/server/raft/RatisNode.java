package dev.rediscover.server.raft;

import dev.rediscover.consensus.Member;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.engine.admission.Share;
import dev.rediscover.server.raft.log.AgreedLog;
import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.raft.rpc.RaftTransport;
import dev.rediscover.server.raft.rpc.RatisReplication;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The operations on an open Ratis node that a [RaftSession] and log compaction need.
///
/// Thread: any.
@NullMarked
final class RatisNode {

  /// The most that Ratis puts into one AppendEntries request.
  private static final long REQUEST_BYTES = 4 << 20;

  private final AgreedLog log;
  private final RaftServer.Division division;
  private final RaftTransport transport;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong lastCall = new AtomicLong();

  RatisNode(AgreedLog log, RaftTransport transport) throws IOException {
    this.transport = transport;
    this.log = log;
    this.division = log.division();
  }

  /// [RaftCompaction] decides when to take a snapshot and purges the log as soon as it is complete.
  /// By default Ratis would purge only 1,024 entries or more, and cache 200 MB of log on the heap.
  static AgreedLogs.Customizer settings(MemoryCeiling ceiling) {
    long bufferBytes = ceiling.share(Share.LOG_SEGMENT);
    return new AgreedLogs.Customizer() {
      @Override
      public void configure(RaftProperties properties, Parameters parameters) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // CommitRecords decides when to append the commit index.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RatisReplication.configure(properties);
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(bufferBytes));
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(
            properties, SizeInBytes.valueOf(2 * bufferBytes));
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(
            properties, (int) Math.max(2, 2 * bufferBytes / REQUEST_BYTES));
      }
    };
  }

  AgreedLog log() {
    return log;
  }

  /// False after Ratis has closed the node because of an error or its removal from the group.
  boolean isRunning() {
    return division.getInfo().isAlive();
  }

  RaftSession.Status status() {
    DivisionInfo info = division.getInfo();
    long term = info.getCurrentTerm();
    RaftPeerId leader = info.getLeaderId();
    boolean isReady = info.isLeaderReady() && info.getCurrentTerm() == term;
    return new RaftSession.Status(
        term, isReady, leader == null ? null : Member.ofId(leader.toString()));
  }

  /// Appends entries in order. Ratis accepts or rejects each one before it returns, so no entry can
  /// follow a rejected one.
  ///
  /// @return completes when all are committed; null if one was rejected
  @Nullable CompletableFuture<Void> append(List<byte[]> entries) {
    CompletableFuture<?>[] commits = new CompletableFuture<?>[entries.size()];
    for (int i = 0; i < commits.length; i++) {
      try {
        commits[i] = submit(entries.get(i));
      } catch (IOException | RuntimeException _) {
        return null;
      }
      if (commits[i].isCompletedExceptionally()) {
        return null;
      }
    }
    return CompletableFuture.allOf(commits);
  }

  /// Calls the division itself, because Ratis' server would pass the request to another thread and
  /// block this one until that has run.
  private CompletableFuture<Void> submit(byte[] entry) throws IOException {
    var request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(division.getId())
            .setGroupId(division.getMemberId().getGroupId())
            .setCallId(lastCall.incrementAndGet())
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    return ((RaftClientAsynchronousProtocol) division)
        .submitClientRequestAsync(request)
        .thenAccept(reply -> {
          if (!reply.isSuccess()) {
            throw new CompletionException(reply.getException());
          }
        });
  }

  long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  /// Appends a commit record (see [CommitRecords]) if this member is the leader.
  ///
  /// @return the record's index, or a negative number if none was appended
  long recordCommit(long commitIndex) {
    long index;
    // Ratis holds this lock for its own appends and for role changes.
    synchronized (division) {
      DivisionInfo info = division.getInfo();
      RaftLog entries = division.getRaftLog();
      if (!info.isAlive() || !info.isLeaderReady()) {
        return RaftLog.INVALID_LOG_INDEX;
      }
      try {
        index = entries.appendMetadata(info.getCurrentTerm(), commitIndex);
      } catch (IllegalStateException closed) {
        // A failed write closes the log without that lock, and the session then restarts.
        return RaftLog.INVALID_LOG_INDEX;
      }
    }
    transport.replicate();
    return index;
  }

  /// The index of the last entry in the newest snapshot, or -1.
  long snapshotIndex() {
    SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
    return latest == null ? -1 : latest.getIndex();
  }

  /// Deletes the older snapshots, and the log segments that the newest one covers.
  void compact() throws IOException {
    long index = snapshotIndex();
    if (index >= 0) {
      division
          .getStateMachine()
          .getStateMachineStorage()
          .cleanupOldSnapshots(
              new SnapshotRetentionPolicy() {
                @Override
                public int getNumSnapshotsRetained() {
                  return 1;
                }
              });
      division.getRaftLog().purge(index);
    }
  }
}
