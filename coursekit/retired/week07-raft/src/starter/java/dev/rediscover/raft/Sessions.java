package dev.rediscover.raft;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// What was answered last to each client, so that a command which comes twice runs once.
///
/// A client numbers its commands, and has one under way at a time.
final class Sessions {
  private record Answer(long number, String text) {}

  private final Map<Long, Answer> byClient = new TreeMap<>();

  /// Exercise 7.7: runs a command only if its sequence number is higher than the client's latest. A
  /// retry of the latest gets the cached response.
  ///
  /// @return the new or cached response; null if `number` is lower than the client's latest
  String run(long client, long number, Supplier<String> command) {
    throw new UnsupportedOperationException(
        "exercise 7.7: run the command at most once per sequence number");
  }

  /// All of them, each as `client number length text`.
  String save() {
    var text = new StringBuilder();
    byClient.forEach((client, answer) -> {
      text.append(client).append(' ').append(answer.number()).append(' ');
      text.append(answer.text().length()).append(' ').append(answer.text());
    });
    return text.toString();
  }

  void load(String text) {
    byClient.clear();
    int at = 0;
    while (at < text.length()) {
      String[] words = text.substring(at, Math.min(text.length(), at + 64)).split(" ", 4);
      at += words[0].length() + words[1].length() + words[2].length() + 3;
      int end = at + Integer.parseInt(words[2]);
      byClient.put(
          Long.valueOf(words[0]), new Answer(Long.parseLong(words[1]), text.substring(at, end)));
      at = end;
    }
  }
}
