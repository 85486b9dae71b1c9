package dev.rediscover.config;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Settings for how a Raft follower serves its clients. Redis has none of them.
///
/// Thread: engine, once the server runs.
@NullMarked
public final class RaftClientConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<String> raftFollowerReads =
      settings.anyTime(
          "raft-follower-reads",
          SettingKind.oneOf(List.of("linearizable", "stale")),
          "linearizable",
          "READONLY reads on a follower: confirmed by the leader, or within raft-stale-reads");

  public final Setting<Boolean> raftForward =
      settings.anyTime(
          "raft-forward",
          SettingKind.yesNo(),
          "no",
          "a follower forwards connections to the leader instead of replying MOVED");

  /// Whether READONLY reads skip ReadIndex even while a leader is reachable.
  public boolean prefersStaleReads() {
    return raftFollowerReads.get().equals("stale");
  }
}
