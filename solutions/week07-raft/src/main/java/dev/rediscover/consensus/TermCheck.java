package dev.rediscover.consensus;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// Decides from the members' current terms whether a leader has been replaced. Each read has its
/// own check, and [RatisMember] sends the requests.
///
/// Thread: any, because each member's reply arrives on its own thread.
@NullMarked
final class TermCheck {
  private final long term;
  private final Set<String> members;
  private final Set<String> confirmed = new HashSet<>();
  private final Set<String> unreachable = new HashSet<>();
  private final CompletableFuture<Void> result = new CompletableFuture<>();

  /// @param term the leader's term
  /// @param members the IDs of the voting members, including the leader
  TermCheck(long term, Set<String> members) {
    this.term = term;
    this.members = Set.copyOf(members);
  }

  /// Completes if a majority confirms the term, and otherwise fails with an [IOException].
  CompletableFuture<Void> result() {
    return result;
  }

  /// Exercise 8.4, step 2: a server has reported its current term.
  synchronized void onReply(String server, long serverTerm) {
    // exercise 8.4 begin: count the reply, and decide if that is possible
    if (!members.contains(server)) {
      return;
    }
    if (serverTerm > term) {
      result.completeExceptionally(new IOException(server + " is in term " + serverTerm));
    } else if (confirmed.add(server) && confirmed.size() > members.size() / 2) {
      result.complete(null);
    }
    // exercise 8.4 end
  }

  /// Exercise 8.4, step 2: the request to a server has failed or timed out.
  synchronized void onFailure(String server) {
    // exercise 8.4 begin: fail the check once no majority can confirm the term
    if (members.contains(server)
        && unreachable.add(server)
        && members.size() - unreachable.size() <= members.size() / 2) {
      result.completeExceptionally(new IOException("no majority confirms term " + term));
    }
    // exercise 8.4 end
  }
}
