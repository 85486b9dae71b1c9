package dev.rediscover.consensus;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// A member whose state changes only when the test says so. It starts as the leader of term 3,
/// which has committed entry 7 and applied entry 5.
final class ScriptedMember implements RaftMember {
  Status status = new Status(3, true, 7);

  /// The state that follows the next call of [#status()], or null.
  Status next;

  private record Check(long term, CompletableFuture<Void> result) {}

  private final List<Check> checks = new ArrayList<>();
  private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();
  private long applied = 5;

  /// `pending`, `confirmed`, or `fails with` and the exception's class.
  static String outcome(CompletableFuture<?> future) {
    return future
        .handle((_, thrown) -> {
          Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
          if (cause instanceof IOException) {
            return "fails with IOException";
          }
          return cause == null ? "confirmed" : "fails with " + cause;
        })
        .getNow("pending");
  }

  @Override
  public Status status() {
    Status current = status;
    status = next == null ? status : next;
    return current;
  }

  @Override
  public CompletableFuture<Void> confirm(long term) {
    checks.add(new Check(term, new CompletableFuture<>()));
    return checks.getLast().result();
  }

  @Override
  public CompletableFuture<Void> awaitApplied(long index) {
    return index <= applied
        ? CompletableFuture.completedFuture(null)
        : waiting.computeIfAbsent(index, _ -> new CompletableFuture<>());
  }

  /// Decides the open checks as a majority that is in `term` would.
  void replyWith(long term) {
    while (!checks.isEmpty()) {
      Check check = checks.removeFirst();
      if (term <= check.term()) {
        check.result().complete(null);
      } else {
        check.result().completeExceptionally(new IOException("a majority is in term " + term));
      }
    }
  }

  void applyThrough(long index) {
    applied = index;
    List.copyOf(waiting.headMap(index, true).values()).forEach(it -> it.complete(null));
  }
}
