package dev.rediscover.server.raft.rpc;

import java.io.File;
import java.io.IOException;
import org.apache.ratis.io.CorruptedFileException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The follower's side of a snapshot transfer. Ratis stores each attempt in a new directory and
/// never deletes one that has failed, so a leader that keeps trying would fill the disk.
///
/// Thread: any.
@NullMarked
final class SnapshotReceiver {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

  private String lastDamaged = "";

  /// Passes one chunk to Ratis. The lock keeps a new attempt from deleting the files of another
  /// one while Ratis installs them.
  synchronized InstallSnapshotReplyProto receive(
      Division division, InstallSnapshotRequestProto request) throws IOException {
    if (request.getSnapshotChunk().getRequestIndex() == 0
        && request.getLeaderTerm() >= division.getInfo().getCurrentTerm()) {
      deleteEarlierAttempts(division);
    }
    try {
      return division.getRaftServer().installSnapshot(request);
    } catch (CorruptedFileException mismatch) {
      reportDamage(request);
      throw mismatch;
    }
  }

  private static void deleteEarlierAttempts(Division division) throws IOException {
    File[] attempts = division.getRaftStorage().getStorageDir().getTmpDir().listFiles();
    for (File attempt : attempts == null ? new File[0] : attempts) {
      FileUtils.deleteFully(attempt);
    }
  }

  private void reportDamage(InstallSnapshotRequestProto request) {
    String leader = request.getServerRequest().getRequestorId().toStringUtf8();
    String damaged =
        request.getSnapshotChunk().getFileChunks(0).getFilename()
            + " of the leader "
            + leader.replaceFirst("_(\\d+)$", ":$1");
    if (!damaged.equals(lastDamaged)) {
      lastDamaged = damaged;
      LOG.error(
          "The Raft snapshot {} does not match its checksum, so this member cannot catch up. Write"
              + " a key and run RAFT SNAPSHOT on the leader to replace the file",
          damaged);
    }
  }
}
