package dev.rediscover.simulator.raft;

import org.jspecify.annotations.NullMarked;

/// The stages of week 7. Each enforces the rules of the earlier ones, and none of the later ones.
@NullMarked
public enum RaftStage {
  ELECTION,
  REPLICATION,
  COMMITMENT,
  PERSISTENCE,
  SNAPSHOTS;

  /// The stage's ID on the board, in the week `p7` or `7`.
  @SuppressWarnings("EnumOrdinal") // The constants are in the order of the stages.
  String id(String week) {
    return week + "." + (ordinal() + 1);
  }

  public boolean includes(RaftStage other) {
    return compareTo(other) >= 0;
  }
}
