package dev.rediscover.raft;

/// How a node behaves. Times are in milliseconds.
///
/// @param patience how long a follower hears nobody before it wants to lead: this long at least, and less than twice
///     as long, by dice
/// @param heartbeat how often a leader says that it leads; a fraction of the patience
/// @param batch how many entries a message holds at most
/// @param asksFirst whether a node finds out if it would be elected before it begins a new term (exercise 7.2)
/// @param defends whether nodes that hear a leader ignore those who want to replace it, and a leader that hears no
///     majority gives up (exercise 7.2)
/// @param lease whether a leader answers reads by the clock, without asking the others (exercise 7.8). It must
///     defend itself.
/// @param drift by how many percent two clocks may differ in speed
public record RaftSettings(
    long patience,
    long heartbeat,
    int batch,
    boolean asksFirst,
    boolean defends,
    boolean lease,
    int drift) {
  public RaftSettings {
    if (heartbeat < 1 || patience <= heartbeat || batch < 1) {
      throw new IllegalArgumentException(
          "heartbeat and batch must be at least 1, and the election timeout longer than heartbeat");
    }
    if (lease && !defends) {
      throw new IllegalArgumentException("lease reads require CheckQuorum (defends)");
    }
  }
}
