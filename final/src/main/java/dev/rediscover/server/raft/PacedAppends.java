package dev.rediscover.server.raft;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Appends a large batch to the Raft log in parts, each after the previous one is committed.
///
/// Ratis evicts segments from its cache only when it starts or reads one, and only those that are
/// on disk. A batch that was appended at once would stay on the heap until the next large one.
///
/// Thread: engine.
/// Invariant: chunks are appended in order, and none follows a part that has failed.
@NullMarked
final class PacedAppends {
  /// As [RatisNode#append(List)].
  interface Log {
    @Nullable CompletableFuture<Void> append(List<byte[]> chunks);
  }

  private final Log log;
  private final Executor engine;
  private final int chunksPerPart;
  private CompletableFuture<Void> lastPart = CompletableFuture.completedFuture(null);

  PacedAppends(Log log, Executor engine, int chunksPerPart) {
    this.log = log;
    this.engine = engine;
    this.chunksPerPart = chunksPerPart;
  }

  /// @return completes when all chunks are committed; null if one was rejected at once
  @Nullable CompletableFuture<Void> append(List<byte[]> chunks) {
    if (chunks.size() <= chunksPerPart && lastPart.state() == CompletableFuture.State.SUCCESS) {
      return log.append(chunks);
    }
    for (int from = 0; from < chunks.size(); from += chunksPerPart) {
      List<byte[]> part =
          List.copyOf(chunks.subList(from, Math.min(from + chunksPerPart, chunks.size())));
      lastPart = lastPart.thenComposeAsync(_ -> appendOrFail(part), engine);
    }
    return lastPart;
  }

  private CompletableFuture<Void> appendOrFail(List<byte[]> part) {
    CompletableFuture<Void> committed = log.append(part);
    return committed == null
        ? CompletableFuture.failedFuture(new IOException("the Raft log rejected a write"))
        : committed;
  }

  /// Forgets a failure, because the period of leadership that it belongs to has ended.
  void reset() {
    lastPart = CompletableFuture.completedFuture(null);
  }
}
