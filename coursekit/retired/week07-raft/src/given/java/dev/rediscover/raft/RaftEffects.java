package dev.rediscover.raft;

/// What a [RaftNode] wants to be done. Nothing here calls the node back.
public interface RaftEffects {
  /// Does nothing: for a node without a network and without a service.
  RaftEffects NONE =
      new RaftEffects() {
        @Override
        public void send(int to, RaftMessage message) {}

        @Override
        public void wake(long at) {}

        @Override
        public void apply(long index, Entry entry) {}

        @Override
        public void restore(Snapshot snapshot) {}

        @Override
        public void readable(long id) {}
      };

  void send(int to, RaftMessage message);

  /// Wants a [RaftEvent.Tick] at this time. The latest wish counts.
  void wake(long at);

  /// An entry is committed: it will be in the log of every leader from now on. They come in order, each once, until
  /// the process ends.
  void apply(long index, Entry entry);

  /// The service forgets what it has, and takes this.
  void restore(Snapshot snapshot);

  /// All that was committed when [RaftEvent.Read] came has been applied, and this node was still the leader.
  void readable(long id);
}
