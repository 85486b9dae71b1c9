package dev.rediscover.raft;

/// What a node is at the moment.
///
/// ```
///   FOLLOWER ── hears nobody ──▶ ASKING ── a majority would ──▶ CANDIDATE ── a majority does ──▶ LEADER
///      ▲                           │                               │                              │
///      └───────────────────────────┴──── somebody leads, or a newer term has begun ───────────────┘
/// ```
public enum Role {
  /// Takes what a leader sends.
  FOLLOWER,
  /// Asks whether it would be elected, before it disturbs anybody.
  ASKING,
  /// Asks for votes.
  CANDIDATE,
  /// Sends its log to all others.
  LEADER
}
