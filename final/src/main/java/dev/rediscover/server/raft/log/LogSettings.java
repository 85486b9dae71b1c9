package dev.rediscover.server.raft.log;

/// How a server takes part in agreed logs.
///
/// @param entriesKept after how many entries a snapshot takes their place
/// @param hasLease whether a leader answers reads by the clock for a while after a majority was heard, or asks a
///     majority for each.
/// @param patienceMillis how long a follower waits for its leader at least before it stands for election
public record LogSettings(long entriesKept, boolean hasLease, int patienceMillis) {
  /// A busy machine must not lose its leader: Ratis' own 150 ms are too short for that.
  public static final LogSettings DEFAULT = new LogSettings(100_000, true, 700);
}
