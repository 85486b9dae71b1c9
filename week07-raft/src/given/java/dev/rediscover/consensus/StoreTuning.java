package dev.rediscover.consensus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Read;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/// The settings in which the store differs from Ratis' defaults. The snapshot interval and the log
/// segments are far smaller than in production, so that compaction shows within seconds.
@NullMarked
final class StoreTuning {
  private StoreTuning() {}

  static void apply(RaftProperties properties) {
    // A busy machine can exceed the default election timeout of 150 to 300 ms.
    Rpc.setTimeoutMin(properties, TimeDuration.valueOf(500, MILLISECONDS));
    Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND);
    Read.setOption(properties, Read.Option.LINEARIZABLE);
    // A follower that combines requests may acknowledge entries that it has not stored.
    Log.setAppendEntriesComposeEnabled(properties, false);
    Snapshot.setAutoTriggerEnabled(properties, true);
    Snapshot.setAutoTriggerThreshold(properties, 100);
    Snapshot.setRetentionFileNum(properties, 2);
    // Each snapshot purges the log's complete segments, even while a follower is down.
    Log.setPurgeUptoSnapshotIndex(properties, true);
    Log.setPurgeGap(properties, 1);
    Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("64KB"));
  }
}
