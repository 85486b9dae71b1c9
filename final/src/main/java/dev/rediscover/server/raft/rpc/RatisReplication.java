package dev.rediscover.server.raft.rpc;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.NullMarked;

/// The settings of Ratis' log replication whose defaults are slow or misbehave after a fault.
///
/// Thread: any.
@NullMarked
public final class RatisReplication {
  /// Pairs of a delay and the number of consecutive errors that it applies to.
  private static final String RETRY_POLICY = "1ms,10, 100ms,100, 500ms,2000000000";

  private RatisReplication() {}

  public static void configure(RaftProperties properties) {
    // With composition, a follower skips an AppendEntries request if another one with the same
    // first index is in progress, but acknowledges all of its entries, even if it has more. And
    // after one failed append, it fails all later ones.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // By default the leader sleeps for about five seconds between attempts to reach a follower, and
    // the follower's return does not wake it.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, RETRY_POLICY);
    // With a second stream for heartbeats, an error on one stream leaks the other. Closing the log
    // then waits three seconds for each channel, while a deposed leader answers LOADING.
    GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
    // By default the leader lets a millisecond pass between two requests to a follower.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    // By default a snapshot travels in chunks of 16 MB, each of which the follower holds twice.
    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(
        properties, SizeInBytes.valueOf("512KB"));
  }
}
