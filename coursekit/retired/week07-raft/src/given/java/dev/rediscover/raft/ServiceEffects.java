package dev.rediscover.raft;

/// What a [ReplicatedMachine] wants to be done.
public interface ServiceEffects {
  void send(int to, RaftMessage message);

  /// Wants [ReplicatedMachine#tick(long)] at this time. The latest wish counts.
  void wake(long at);

  void reply(long request, String answer);

  /// This node can't answer. Another one may.
  ///
  /// @param leader who leads as far as this node knows, or [Election#NOBODY]
  void redirect(long request, int leader);
}
