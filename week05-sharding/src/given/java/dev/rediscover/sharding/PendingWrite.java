package dev.rediscover.sharding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What a coordinator remembers about a client's write until its deadline.
@NullMarked
final class PendingWrite {
  final String key;
  final Versioned value;

  /// The key's preference list.
  final List<String> replicas;

  /// W, the number of acknowledgments that the client waits for.
  final int needed;

  final long deadline;

  /// The replicas that have acknowledged the write.
  final Set<String> acks = new HashSet<>();

  /// Whether the client has its reply.
  boolean isReplied;

  PendingWrite(String key, Versioned value, List<String> replicas, int needed, long deadline) {
    this.key = key;
    this.value = value;
    this.replicas = replicas;
    this.needed = needed;
    this.deadline = deadline;
  }

  @Override
  public String toString() {
    String progress = ", W " + needed + ", acks " + acks + ", replied " + isReplied;
    return "write " + key + "=" + value + " to " + replicas + progress + ", deadline " + deadline;
  }
}
