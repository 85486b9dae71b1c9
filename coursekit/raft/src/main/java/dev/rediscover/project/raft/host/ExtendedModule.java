package dev.rediscover.project.raft.host;

import dev.rediscover.project.raft.ConsensusModule;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/// A module that also exchanges messages of its own, as text. No stage of the project needs one.
@NullMarked
public interface ExtendedModule extends ConsensusModule {
  /// Called once, before the first step. Any thread may pass `sender` a node ID, including this
  /// node's, and a message. The message may be lost.
  void connect(BiConsumer<Integer, String> sender);

  /// Handles such a message in a step of its own.
  void receive(long now, int from, String message);
}
