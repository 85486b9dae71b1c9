package dev.rediscover.raft;

/// A line of the log.
///
/// @param term the term of the leader that made it
/// @param kind what it is
/// @param text the command, or the members
public record Entry(long term, Kind kind, String text) {
  /// What an entry is for.
  public enum Kind {
    /// A command for the service.
    COMMAND,
    /// The members from here on.
    MEMBERS,
    /// A leader's first entry: it changes nothing, but when it's committed, so is all before it.
    BEGIN
  }
}
