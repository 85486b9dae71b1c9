package dev.rediscover.project.raft;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The messages of Figures 2 and 13 of the Raft paper. A reply travels as a separate message and is
/// not paired with its request, so some replies have more fields than in the paper.
@NullMarked
public sealed interface Rpc {
  /// The sender's current term.
  long term();

  /// A candidate asks for a vote. The last index and term of an empty log are 0.
  record RequestVote(long term, int candidateId, long lastLogIndex, long lastLogTerm)
      implements Rpc {}

  /// The answer to [RequestVote].
  record RequestVoteReply(long term, boolean voteGranted) implements Rpc {}

  /// A leader replicates the entries that follow `prevLogIndex`. A heartbeat has no entries.
  record AppendEntries(
      long term,
      int leaderId,
      long prevLogIndex,
      long prevLogTerm,
      List<LogEntry> entries,
      long leaderCommit)
      implements Rpc {
    public AppendEntries {
      entries = List.copyOf(entries);
    }
  }

  /// The answer to [AppendEntries]. The last three fields are hints from your follower to your
  /// leader after a rejection. In the project track, the tests never read them, so pass 0 for those
  /// that you do not need. In the guided track, exercise 7.2 specifies their values.
  ///
  /// @param matchIndex on success, the index up to which the log is known to match the leader's
  /// @param rejectedIndex the `prevLogIndex` of the rejected request
  /// @param conflictIndex where the follower suggests that the leader continue
  /// @param conflictTerm the term of the follower's entry at `rejectedIndex`
  record AppendEntriesReply(
      long term,
      boolean success,
      long matchIndex,
      long rejectedIndex,
      long conflictIndex,
      long conflictTerm)
      implements Rpc {
    /// A successful reply.
    public static AppendEntriesReply accepted(long term, long matchIndex) {
      return new AppendEntriesReply(term, true, matchIndex, 0, 0, 0);
    }

    /// A rejection.
    public static AppendEntriesReply rejected(
        long term, long rejectedIndex, long conflictIndex, long conflictTerm) {
      return new AppendEntriesReply(term, false, 0, rejectedIndex, conflictIndex, conflictTerm);
    }
  }

  /// A leader sends its entire snapshot in one message.
  record InstallSnapshot(long term, int leaderId, LogSnapshot snapshot) implements Rpc {}

  /// The answer to [InstallSnapshot].
  ///
  /// @param matchIndex the index up to which the log is known to match the leader's, or 0 if the
  ///     request's term was stale
  record InstallSnapshotReply(long term, long matchIndex) implements Rpc {}
}
