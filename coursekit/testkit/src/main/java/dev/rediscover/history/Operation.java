package dev.rediscover.history;

import java.util.List;

/// What a client asked, and what it was told.
///
/// @param command its words: name, key, arguments
/// @param answer null if none came: then nobody knows whether it ever happens, or when
/// @param from when it was asked
/// @param to when the answer came; [#NEVER] without one
public record Operation(int client, List<String> command, String answer, long from, long to) {
  /// Later than every answer.
  public static final long NEVER = Long.MAX_VALUE;

  String key() {
    return command.get(1);
  }

  boolean isAnswered() {
    return answer != null;
  }

  /// What was known of it at some moment.
  Operation asOf(long moment) {
    return to <= moment ? this : new Operation(client, command, null, from, NEVER);
  }
}
