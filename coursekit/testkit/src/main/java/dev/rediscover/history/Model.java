package dev.rediscover.history;

import java.util.List;

/// What a key is supposed to do, with one command after the other.
///
/// @param <S> the key's value; it never changes once made, and has `equals` and `hashCode`
public interface Model<S> {
  /// What a command comes to.
  ///
  /// @param value the key's value after it
  /// @param answer what the client is told
  record Step<S>(S value, String answer) {}

  /// The value before the first command. May be null.
  S first();

  /// Runs a command, always with the same outcome.
  ///
  /// @param command its words: name, key, arguments
  Step<S> run(S value, List<String> command);

  /// Whether a command with this answer can't have changed anything, whatever the value was. Where that's known, long
  /// histories are judged much faster.
  default boolean isRead(List<String> command, String answer) {
    return false;
  }
}
