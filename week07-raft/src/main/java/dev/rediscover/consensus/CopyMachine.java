package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Adapts a state machine, the [Copy], to Ratis' callbacks. The fields `copy`, `leadership`, `files`
/// and `isSaving` are inherited.
final class CopyMachine extends CopyMachineBase {
  /// The place of no entry.
  private static final long NONE = RaftLog.INVALID_LOG_INDEX;

  CopyMachine(Copy copy, Leadership leadership) {
    this.copy = copy;
    this.leadership = leadership;
  }

  /// Exercise 8.6: applies a committed entry to the state machine and returns a future of its
  /// reply, without blocking. Ratis' applied index includes the entry before this method returns.
  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    var entry = transaction.getLogEntry();
    TermIndex at = TermIndex.valueOf(entry);
    byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
    throw new UnsupportedOperationException(
        "exercise 8.6: apply the committed entry without blocking");
  }

  /// An answer in the form that Ratis sends to the client.
  private static Message reply(byte[] answer) {
    return Message.valueOf(ByteString.copyFrom(answer));
  }

  /// Exercise 8.6: resets the state machine to the newest snapshot and sets Ratis' applied index to
  /// match. Without a snapshot, the state machine is still reset, with `null`.
  private void load() throws IOException {
    SingleFileSnapshotInfo latest = newest();
    throw new UnsupportedOperationException(
        "exercise 8.6: reset the state machine to the newest snapshot, or to empty");
  }

  /// The newest snapshot in the folder, or null if there's none.
  private SingleFileSnapshotInfo newest() throws IOException {
    return SnapshotFiles.findLatest(files);
  }

  @Override
  public SnapshotInfo getLatestSnapshot() {
    return files.getLatestSnapshot();
  }

  /// Exercise 8.6: starts a snapshot unless one is in progress, and returns without waiting for it.
  ///
  /// @return the last index of the newest complete snapshot, or [#NONE]; Ratis may purge up to it
  @Override
  public long takeSnapshot() {
    Path next = files.getSnapshotFile(0, 0).toPath().resolveSibling("next");
    throw new UnsupportedOperationException(
        "exercise 8.6: start a snapshot without blocking; return the last complete one's index");
  }

  /// A snapshot has ended, well or not.
  ///
  /// @param last the last entry that it holds
  /// @param failure null if it's whole
  private void saved(Path next, Place last, Throwable failure) {
    finishSnapshot(next, last, failure);
  }

  @Override
  void loadNewestSnapshot() throws IOException {
    load();
  }
}
