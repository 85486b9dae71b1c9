package dev.rediscover.consensus;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// What a linearizable read needs from the member that serves it. No method blocks.
@NullMarked
interface RaftMember {
  /// A member's state at one moment.
  ///
  /// @param isReadyLeader whether it leads, and has committed an entry of its own term. Until then,
  ///     a new leader's commit index may lack writes that its predecessor has acknowledged.
  record Status(long term, boolean isReadyLeader, long commitIndex) {}

  /// The current state, which may differ in the next call.
  Status status();

  /// Asks all members for their terms, and returns the result of a new [TermCheck] for `term`.
  CompletableFuture<Void> confirm(long term);

  /// Completes once this member has applied the committed entry `index`.
  CompletableFuture<Void> awaitApplied(long index);
}
