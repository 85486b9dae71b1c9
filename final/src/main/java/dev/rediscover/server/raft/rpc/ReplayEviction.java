package dev.rediscover.server.raft.rpc;

import java.io.IOException;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.jspecify.annotations.NullMarked;

/// Lets Ratis evict the log segments that it replays. After a restart it evicts no segment behind
/// the snapshot until it has closed a new one, so the whole log would end up on the heap.
///
/// Thread: any.
@NullMarked
final class ReplayEviction {
  private ReplayEviction() {}

  /// Call it before the member accepts RPCs, which could truncate the log.
  static void allow(Division division) throws IOException {
    long closedEnd = -1;
    for (LogSegmentPath segment : LogSegmentPath.getLogSegmentPaths(division.getRaftStorage())) {
      String name = String.valueOf(segment.getPath().getFileName());
      // A closed segment is named log_<first index>-<last index>.
      if (name.matches("log_\\d+-\\d+")) {
        closedEnd = Math.max(closedEnd, Long.parseLong(name.substring(name.indexOf('-') + 1)));
      }
    }
    try {
      Object worker =
          PrivateFields.get(SegmentedRaftLog.class, "fileLogWorker", division.getRaftLog());
      ((RaftLogIndex) PrivateFields.get(worker.getClass(), "safeCacheEvictIndex", worker))
          .updateToMax(closedEnd, _ -> {});
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("This version of Ratis is not supported", changed);
    }
  }
}
