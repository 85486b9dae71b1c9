package dev.rediscover.server.raft.rpc;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stands between gRPC and Ratis, so that a member acknowledges only what is on its disk.
///
/// Ratis 3.3.0 waits only for the writes that a request itself has caused, so it acknowledges a
/// retransmitted entry that is still in its cache. It also grants a vote before the rename of the
/// file that holds the vote is durable. And it fails an append that overlaps one from another
/// stream, such as a retransmission after a broken connection.
///
/// Thread: any.
@NullMarked
final class DurableReplies implements InvocationHandler {
  private static final Logger LOG = LoggerFactory.getLogger(DurableReplies.class);

  /// Ratis has no callback for a flush, and a reply rarely has to wait here.
  private static final TimeDuration POLL_INTERVAL = TimeDuration.valueOf(2, MILLISECONDS);

  private final RaftCallPolicy policy;
  private final SnapshotReceiver snapshots = new SnapshotReceiver();

  /// The indexes from which requests in progress overwrite the log. Until the truncation reaches
  /// the disk, the flush index still counts the old entries.
  private final Queue<Long> truncations = new ConcurrentLinkedQueue<>();

  DurableReplies(RaftCallPolicy policy) {
    this.policy = policy;
  }

  /// The policy's server, as gRPC should call it.
  RaftServer server() {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, this);
  }

  /// The commit index if that entry is known to be on this member's disk, or else -1.
  long storedCommit(Division division) {
    RaftLog log = division.getRaftLog();
    long committed = log.getLastCommittedIndex();
    return isStored(log, committed) && division.getInfo().isAlive() ? committed : -1;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    try {
      return switch (method.getName()) {
        case "appendEntriesAsync" -> append((AppendEntriesRequestProto) arguments[0]);
        case "requestVote" -> vote((RequestVoteRequestProto) arguments[0]);
        case "installSnapshot" -> install((InstallSnapshotRequestProto) arguments[0]);
        default -> method.invoke(policy.server(), arguments);
      };
    } catch (InvocationTargetException failed) {
      throw failed.getTargetException();
    }
  }

  private InstallSnapshotReplyProto install(InstallSnapshotRequestProto request)
      throws IOException {
    return snapshots.receive(policy.division(request.getServerRequest()), request);
  }

  private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
    RequestVoteReplyProto reply = policy.server().requestVote(request);
    if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
      RaftCallPolicy.syncVote(policy.division(request.getServerRequest()));
    }
    return reply;
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    Division division = policy.division(request.getServerRequest());
    // A heartbeat must not wait behind an append that waits for room in the disk's queue.
    CompletableFuture<AppendEntriesReplyProto> appended =
        request.getEntriesCount() == 0
            ? policy.server().appendEntriesAsync(request)
            : appendToLog(division.getRaftLog(), request);
    return appended.thenCompose(reply -> {
      if (reply.getResult() != AppendResult.SUCCESS) {
        return CompletableFuture.completedFuture(reply);
      }
      if (reply.getIsHearbeat()) {
        return CompletableFuture.completedFuture(withMatchIndex(division, request, reply));
      }
      var held = new CompletableFuture<AppendEntriesReplyProto>();
      completeWhenStored(division, reply, held);
      return held;
    });
  }

  /// The lock is released once the entries are in the cache, before they are written.
  private synchronized CompletableFuture<AppendEntriesReplyProto> appendToLog(
      RaftLog log, AppendEntriesRequestProto request) throws IOException {
    Long conflict = firstConflict(log, request.getEntriesList());
    if (conflict == null) {
      return policy.server().appendEntriesAsync(request);
    }
    truncations.add(conflict);
    try {
      return policy
          .server()
          .appendEntriesAsync(request)
          .whenComplete((_, _) -> truncations.remove(conflict));
    } catch (IOException | RuntimeException refused) {
      truncations.remove(conflict);
      throw refused;
    }
  }

  private static @Nullable Long firstConflict(RaftLog log, List<LogEntryProto> entries) {
    for (LogEntryProto entry : entries) {
      TermIndex own = log.getTermIndex(entry.getIndex());
      if (own == null) {
        break;
      }
      if (own.getTerm() != entry.getTerm()) {
        return entry.getIndex();
      }
    }
    return null;
  }

  /// Ratis puts no match index into the reply to a heartbeat and does not resend an entry whose
  /// acknowledgement was lost. Without this, such an entry would not count until the next one.
  private AppendEntriesReplyProto withMatchIndex(
      Division division, AppendEntriesRequestProto heartbeat, AppendEntriesReplyProto reply) {
    long previous = heartbeat.getPreviousLog().getIndex();
    return heartbeat.hasPreviousLog() && isStored(division.getRaftLog(), previous)
        ? reply.toBuilder().setMatchIndex(previous).build()
        : reply;
  }

  private void completeWhenStored(
      Division division,
      AppendEntriesReplyProto reply,
      CompletableFuture<AppendEntriesReplyProto> held) {
    if (isStored(division.getRaftLog(), reply.getMatchIndex())) {
      held.complete(reply);
    } else if (!division.getInfo().isAlive()
        || division.getInfo().getCurrentTerm() != reply.getTerm()) {
      held.completeExceptionally(new IOException("the entries were not stored in their term"));
    } else {
      TimeoutExecutor.getInstance()
          .<Throwable>onTimeout(
              POLL_INTERVAL,
              () -> completeWhenStored(division, reply, held),
              failure -> LOG.error("Cannot acknowledge entry {}", reply.getMatchIndex(), failure));
    }
  }

  private boolean isStored(RaftLog log, long index) {
    for (long from : truncations) {
      // Installing a snapshot discards the queued writes, whose requests then never complete.
      if (from <= index && from > log.getSnapshotIndex()) {
        return false;
      }
    }
    return log.getFlushIndex() >= index;
  }
}
