package dev.rediscover.raft;

/// What a group of nodes does for its clients. Every node runs the same commands in the same order, so all must come to
/// the same: no clock, no dice, nothing from outside the command.
public interface Service {
  /// Runs a command that may change something.
  String run(String command);

  /// Answers a question. Changes nothing.
  String read(String question);

  /// All that it has, as a text.
  String save();

  /// Forgets what it has, and takes what [#save()] has written.
  void load(String state);
}
