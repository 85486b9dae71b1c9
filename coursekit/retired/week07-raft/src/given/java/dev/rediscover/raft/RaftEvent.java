package dev.rediscover.raft;

/// What may happen to a node.
public sealed interface RaftEvent {
  /// It has just been made. Must come first.
  record Started() implements RaftEvent {}

  /// The time has come that it asked for, see [RaftEffects#wake(long)].
  record Tick() implements RaftEvent {}

  /// A message has come.
  record Received(int from, RaftMessage message) implements RaftEvent {}

  /// The leader is to put a command into the log. Anybody else ignores it.
  record Propose(String command) implements RaftEvent {}

  /// Somebody wants to read. [RaftEffects#readable(long)] follows when it's safe; if this node leads no more, nothing
  /// does.
  record Read(long id) implements RaftEvent {}

  /// What the service has come to with all that was applied: the entries up to there can go.
  record Compact(String state) implements RaftEvent {}

  /// The leader is to take a node in or out. Nothing happens where that isn't possible now.
  record Change(Members members) implements RaftEvent {}

  /// The leader is to make another node its successor.
  record HandOver(int to) implements RaftEvent {}
}
