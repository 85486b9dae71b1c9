package dev.rediscover.raft;

import java.util.List;

/// What nodes tell each other. Any of it may get lost, be late, or come twice.
public sealed interface RaftMessage {
  /// The sender's term.
  long term();

  /// Vote for me.
  ///
  /// @param end how far the candidate's log goes
  /// @param isTrial it only asks whether it would be elected
  /// @param isSent the leader wants this election, so nobody defends the leader against it
  record VoteRequest(long term, Position end, boolean isTrial, boolean isSent)
      implements RaftMessage {}

  /// Yes or no.
  record VoteReply(long term, boolean isGranted, boolean isTrial) implements RaftMessage {}

  /// I lead.
  ///
  /// @param round which one it is, counted by the leader
  record Heartbeat(long term, long round) implements RaftMessage {}

  /// You do.
  record HeartbeatReply(long term, long round) implements RaftMessage {}

  /// More of the log.
  ///
  /// @param previous the place before the first of these entries
  /// @param commit how far the leader's log is committed
  record Append(long term, Position previous, List<Entry> entries, long commit)
      implements RaftMessage {}

  /// How it went.
  ///
  /// @param isMatched whether the log had `previous`
  /// @param index up to where the two logs are the same; or, where they aren't, the entry to try next
  record AppendReply(long term, boolean isMatched, long index) implements RaftMessage {}

  /// A snapshot, since the entries that you lack are gone. [AppendReply] answers it.
  record Install(long term, Snapshot snapshot) implements RaftMessage {}

  /// Stand for election, at once: I want to hand over.
  record TakeOver(long term) implements RaftMessage {}
}
