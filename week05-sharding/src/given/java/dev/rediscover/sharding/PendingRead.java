package dev.rediscover.sharding;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What a coordinator remembers about a client's read until its deadline.
@NullMarked
final class PendingRead {
  final String key;

  /// R, the number of responses that the client waits for.
  final int needed;

  final long deadline;

  /// Each replica's first response, including those that arrive after the first R.
  final Map<String, Versioned> responses = new LinkedHashMap<>();

  /// The newest value among the first R responses.
  Versioned result = Versioned.ABSENT;

  /// The replicas that have been sent the result as a read repair.
  final Set<String> repairsSent = new HashSet<>();

  /// The replicas that have acknowledged their repair.
  final Set<String> repairAcks = new HashSet<>();

  /// Whether the client has its reply.
  boolean isReplied;

  PendingRead(String key, int needed, long deadline) {
    this.key = key;
    this.needed = needed;
    this.deadline = deadline;
  }

  @Override
  public String toString() {
    String quorum = ", R " + needed + ", responses " + responses + ", result " + result;
    String repairs = ", repairs sent " + repairsSent + ", acknowledged " + repairAcks;
    return "read " + key + quorum + repairs + ", replied " + isReplied + ", deadline " + deadline;
  }
}
