package dev.rediscover.project.consensus;

import module java.base;

import dev.rediscover.project.persistence.DurableFiles;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.*;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.*;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.*;
import org.jspecify.annotations.NullMarked;

/// Connects the [ReplicatedDatabase] to Ratis, which calls this class with each committed entry.
///
/// Ratis calls from several threads, and the lock keeps the data and its log index together.
@NullMarked
final class DatabaseStateMachine extends BaseStateMachine {
  private final ReplicatedDatabase database;
  private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();

  DatabaseStateMachine(ReplicatedDatabase database) {
    this.database = database;
  }

  @Override
  public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    ByteString request = entry.getStateMachineLogEntry().getLogData();
    String reply = database.apply(request.toString(StandardCharsets.ISO_8859_1));
    return CompletableFuture.completedFuture(toMessage(reply));
  }

  static Message toMessage(String bytes) {
    return Message.valueOf(ByteString.copyFrom(bytes, StandardCharsets.ISO_8859_1));
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  /// Saves the data and returns the index of the last entry in it. Ratis then purges the log.
  @Override
  public synchronized long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    File file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex());
    Path temporary = file.toPath().resolveSibling("next.tmp");
    DurableFiles.write(temporary, database.snapshot());
    DurableFiles.rename(temporary, file.toPath());
    MD5Hash checksum = MD5FileUtil.computeAndSaveMd5ForFile(file);
    snapshots.updateLatestSnapshot(
        new SingleFileSnapshotInfo(new FileInfo(file.toPath(), checksum), last));
    return last.getIndex();
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    snapshots.init(storage);
    getLifeCycle().startAndTransition(this::loadSnapshot, IOException.class);
  }

  /// Ratis pauses the state machine while it installs a snapshot from the leader.
  @Override
  public void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  /// The leader's snapshot has been installed.
  @Override
  public void reinitialize() throws IOException {
    getLifeCycle().startAndTransition(this::loadSnapshot, IOException.class);
  }

  private synchronized void loadSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = snapshots.loadLatestSnapshot();
    if (snapshot != null) {
      database.restore(Files.readString(snapshot.getFile().getPath(), StandardCharsets.ISO_8859_1));
      setLastAppliedTermIndex(snapshot.getTermIndex());
    }
  }
}
