package dev.rediscover.server.raft.rpc;

import java.util.Iterator;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The InstallSnapshot requests that send one snapshot to a follower.
///
/// Ratis keeps each request until its timeout has passed, even after the reply, so the leader would
/// hold the whole snapshot on its heap. This iterator therefore gives Ratis a request without its
/// data, which [OutboundRaftCalls] exchanges for the complete one.
///
/// Ratis also records a request as pending only after it has sent it, and fails the transfer if the
/// reply comes first. So a request leaves only when Ratis asks whether there is another.
///
/// Thread: the follower's log appender.
@NullMarked
final class SnapshotChunks implements Iterator<InstallSnapshotRequestProto> {
  /// Set from [#next()] to the following [#hasNext()].
  private static final ThreadLocal<@Nullable SnapshotChunks> SENDING = new ThreadLocal<>();

  private final Iterator<InstallSnapshotRequestProto> requests;
  private InstallSnapshotRequestProto complete = InstallSnapshotRequestProto.getDefaultInstance();
  private @Nullable Consumer<InstallSnapshotRequestProto> sender;

  SnapshotChunks(Iterator<InstallSnapshotRequestProto> requests) {
    this.requests = requests;
  }

  /// Takes the place of sending the request that [#next()] has just returned on this thread.
  static void sendWith(Consumer<InstallSnapshotRequestProto> sender) {
    SnapshotChunks chunks = SENDING.get();
    if (chunks == null) {
      throw new IllegalStateException("unsupported version of Ratis");
    }
    chunks.sender = sender;
  }

  @Override
  public boolean hasNext() {
    SENDING.remove();
    Consumer<InstallSnapshotRequestProto> waiting = sender;
    sender = null;
    if (waiting != null) {
      waiting.accept(complete);
    }
    return requests.hasNext();
  }

  @Override
  public InstallSnapshotRequestProto next() {
    complete = requests.next();
    SENDING.set(this);
    return complete.toBuilder()
        .setSnapshotChunk(complete.getSnapshotChunk().toBuilder().clearFileChunks())
        .build();
  }
}
