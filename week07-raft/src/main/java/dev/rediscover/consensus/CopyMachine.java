package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ratis' view of a [Copy].
///
/// A snapshot takes its time, and the log must not wait for it. So [#takeSnapshot()] only begins one, and says how far
/// the last one goes that is whole.
///
/// Thread: Ratis', one call at a time, but for the end of a snapshot.
final class CopyMachine extends BaseStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(CopyMachine.class);

  /// The place of no entry.
  private static final long NONE = RaftLog.INVALID_LOG_INDEX;

  private final Copy copy;
  private final Leadership leadership;
  private final SimpleStateMachineStorage files = new SimpleStateMachineStorage();
  private final AtomicBoolean isSaving = new AtomicBoolean();
  private volatile RaftStorage storage;

  CopyMachine(Copy copy, Leadership leadership) {
    this.copy = copy;
    this.leadership = leadership;
  }

  /// Exercise 8.1: applies a committed entry to the state machine and returns a future of its
  /// reply, without blocking. Ratis' applied index includes the entry before this method returns.
  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    var entry = transaction.getLogEntry();
    TermIndex at = TermIndex.valueOf(entry);
    byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
    throw new UnsupportedOperationException(
        "exercise 8.1: apply the committed entry without blocking");
  }

  /// An answer in the form that Ratis sends to the client.
  private static Message reply(byte[] answer) {
    return Message.valueOf(ByteString.copyFrom(answer));
  }

  /// Whoever asks wants to know only that this server still leads, and has everything.
  @Override
  public CompletableFuture<Message> query(Message question) {
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    getLifeCycle()
        .startAndTransition(() -> {
          super.initialize(server, group, storage);
          begin(storage);
        });
  }

  /// Begins with the last snapshot that is there.
  void begin(RaftStorage storage) throws IOException {
    this.storage = storage;
    files.init(storage);
    load();
  }

  /// A snapshot of another server is about to come. Without these two steps Ratis would end this server.
  @Override
  public void pause() {
    SnapshotFiles.syncReceived(files);
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /// It has come.
  @Override
  public void reinitialize() throws IOException {
    // Ratis has renamed the directory that holds the snapshot.
    SnapshotFiles.sync(storage.getStorageDir().getRoot().toPath());
    load();
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  /// Exercise 8.2: resets the state machine to the newest snapshot and sets Ratis' applied index to
  /// match. Without a snapshot, the state machine is still reset, with `null`.
  private void load() throws IOException {
    SingleFileSnapshotInfo latest = newest();
    throw new UnsupportedOperationException(
        "exercise 8.2: reset the state machine to the newest snapshot, or to empty");
  }

  /// The newest snapshot in the folder, or null if there's none.
  private SingleFileSnapshotInfo newest() throws IOException {
    return SnapshotFiles.findLatest(files);
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return files;
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    return files.getLatestSnapshot();
  }

  /// Exercise 8.2: starts a snapshot unless one is in progress, and returns without waiting for it.
  ///
  /// @return the last index of the newest complete snapshot, or [#NONE]; Ratis may purge up to it
  @Override
  public long takeSnapshot() {
    Path next = files.getSnapshotFile(0, 0).toPath().resolveSibling("next");
    throw new UnsupportedOperationException(
        "exercise 8.2: start a snapshot without blocking; return the last complete one's index");
  }

  /// A snapshot has ended, well or not.
  ///
  /// @param last the last entry that it holds
  /// @param failure null if it's whole
  private void saved(Path next, Place last, Throwable failure) {
    try {
      if (failure == null) {
        register(next, last);
      } else {
        LOG.warn("Cannot take a Raft snapshot: {}", failure.getMessage());
      }
    } catch (IOException failed) {
      LOG.warn("Cannot take a Raft snapshot: {}", failed.getMessage());
    } finally {
      isSaving.set(false);
    }
  }

  private void register(Path next, Place last) throws IOException {
    SnapshotFiles.register(files, next, TermIndex.valueOf(last.term(), last.index()));
  }

  @Override
  public void notifyLogFailed(Throwable why, LogEntryProto entry) {
    leadership.broken(why);
  }

  @Override
  public void notifyLeaderReady() {
    leadership.lead();
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    leadership.follow(null);
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
    if (!self.getPeerId().equals(leader)) {
      leadership.follow(leader == null ? null : Member.ofId(leader.toString()));
    }
  }
}
