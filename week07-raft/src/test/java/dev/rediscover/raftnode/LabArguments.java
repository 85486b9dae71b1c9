package dev.rediscover.raftnode;

import dev.rediscover.lessons.NotDone;
import java.util.List;
import java.util.function.Consumer;

/// The command line of a lab.
record LabArguments(List<String> words) {
  /// Runs a lab, unless its arguments are invalid, as far as the learner's code reaches.
  ///
  /// @param syntax a regular expression for the arguments, joined by spaces
  static void run(String[] words, String usage, String syntax, Consumer<LabArguments> lab) {
    if (words.length > 0 && !String.join(" ", words).matches(syntax)) {
      System.err.println("Usage: ./course lab " + usage);
      System.exit(2);
    }
    try {
      lab.accept(new LabArguments(List.of(words)));
    } catch (UnsupportedOperationException thrown) {
      NotDone next = NotDone.in(thrown).orElseThrow(() -> thrown);
      System.out.println("Not written yet (" + next.exercise() + "): " + next.what());
    }
  }

  String word(int index, String fallback) {
    return index < words.size() ? words.get(index) : fallback;
  }

  int number(int index, int fallback) {
    return index < words.size() ? Integer.parseInt(words.get(index)) : fallback;
  }
}
