package dev.rediscover.consensus;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A command that must take effect once. Its text is `ONCE client sequence command`.
///
/// @param client the client's ID, which has no spaces
@NullMarked
record SessionRequest(String client, long sequence, String command) {
  /// Returns null if the text is not such a request.
  static @Nullable SessionRequest parse(String text) {
    String[] words = text.split(" ", 4);
    if (words.length < 4 || !words[0].equals("ONCE")) {
      return null;
    }
    try {
      return new SessionRequest(words[1], Long.parseLong(words[2]), words[3]);
    } catch (NumberFormatException _) {
      return null;
    }
  }

  String text() {
    return "ONCE " + client + " " + sequence + " " + command;
  }
}
