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
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The given half of [CopyMachine]: its fields, its lifecycle and the leadership notifications.
/// The constructor of `CopyMachine` assigns `copy` and `leadership`.
///
/// Thread: Ratis', one call at a time, except that any thread may finish a snapshot.
@NullMarked
@SuppressWarnings("NullAway.Init")
abstract class CopyMachineBase extends BaseStateMachine {
  static final Logger LOG = LoggerFactory.getLogger("dev.rediscover.consensus.CopyMachine");

  Copy copy;
  Leadership leadership;
  final SimpleStateMachineStorage files = new SimpleStateMachineStorage();
  final AtomicBoolean isSaving = new AtomicBoolean();
  volatile RaftStorage storage;

  /// Runs `load` of exercise 8.2.
  abstract void loadNewestSnapshot() throws IOException;

  /// The reply is empty, because the caller only waits for ReadIndex and then reads the store.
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

  /// Starts from the newest snapshot in this storage.
  void begin(RaftStorage storage) throws IOException {
    this.storage = storage;
    files.init(storage);
    loadNewestSnapshot();
  }

  /// Prepares for the leader's snapshot. Ratis shuts the server down unless the state is PAUSED.
  @Override
  public void pause() {
    SnapshotFiles.syncReceived(files);
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /// Continues from the leader's snapshot.
  @Override
  public void reinitialize() throws IOException {
    // Ratis has renamed the directory that holds the snapshot.
    SnapshotFiles.sync(storage.getStorageDir().getRoot().toPath());
    loadNewestSnapshot();
    getLifeCycle().transition(LifeCycle.State.STARTING);
    getLifeCycle().transition(LifeCycle.State.RUNNING);
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return files;
  }

  /// Registers the snapshot unless it has failed, and allows the next one.
  void finishSnapshot(Path next, Place last, @Nullable Throwable failure) {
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
  public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
    if (!self.getPeerId().equals(leader)) {
      leadership.follow(leader == null ? null : Member.ofId(leader.toString()));
    }
  }
}
