package dev.rediscover.raftnode;

import java.util.List;
import java.util.function.Consumer;

/// The command line of a lab.
record LabArguments(List<String> words) {
  /// Runs a lab, unless its arguments are invalid.
  ///
  /// @param syntax a regular expression for the arguments, joined by spaces
  static void run(String[] words, String usage, String syntax, Consumer<LabArguments> lab) {
    if (words.length > 0 && !String.join(" ", words).matches(syntax)) {
      System.err.println("Usage: ./course lab " + usage);
      System.exit(2);
    }
    lab.accept(new LabArguments(List.of(words)));
  }

  String word(int index, String fallback) {
    return index < words.size() ? words.get(index) : fallback;
  }

  int number(int index, int fallback) {
    return index < words.size() ? Integer.parseInt(words.get(index)) : fallback;
  }
}
