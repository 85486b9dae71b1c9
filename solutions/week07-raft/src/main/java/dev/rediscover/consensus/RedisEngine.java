package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The real server's data, as [RedisStateMachine] sees it. The engine has its own thread, and runs
/// these calls there in the order in which they were made.
///
/// Thread: Ratis'.
@NullMarked
public interface RedisEngine {
  /// Queues the next committed entry.
  ///
  /// @return completes when the engine has applied it
  CompletableFuture<Void> apply(TermIndex position, byte[] entry);

  /// Replaces all data, and returns when that is done.
  ///
  /// @param snapshot the file to load, or null to start empty
  void load(@Nullable Path snapshot) throws IOException;

  /// Starts to write a snapshot in the background.
  ///
  /// @return the last entry in the file, once the file is complete and that entry is committed
  CompletableFuture<TermIndex> save(Path file);

  /// Reports that this server's role or its leader may have changed.
  default void onRaftRoleChanged() {}

  /// Reports that the Raft log cannot be written, for example because the disk is full.
  default void onLogFailed(Throwable cause) {}
}
