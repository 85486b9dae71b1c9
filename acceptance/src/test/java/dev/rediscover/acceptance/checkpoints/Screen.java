package dev.rediscover.acceptance.checkpoints;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a board tells the learner to do.
record Screen(String text) {
  private static final Pattern PAGE = Pattern.compile("(?m)^  (?:try it|wrap-up|then) +(\\S+)$");
  private static final Pattern METHOD = Pattern.compile("(?m)^ +(\\S+\\.java):(\\d+)$");

  /// The pages to follow before the next exercise, in order.
  List<String> pages() {
    return PAGE.matcher(text).results().map(row -> row.group(1)).toList();
  }

  /// The ID of the next exercise or step.
  String next() {
    return find("^next: (\\S+)");
  }

  /// The page of the next exercise.
  String read() {
    return find("^  read +([^#\\s]+)");
  }

  String test() {
    return find("^  test +(.+)");
  }

  List<Editor.Method> edit() {
    return METHOD
        .matcher(suggestion())
        .results()
        .map(row -> new Editor.Method(row.group(1), Integer.parseInt(row.group(2))))
        .toList();
  }

  private String find(String regex) {
    Matcher row = Pattern.compile(regex, Pattern.MULTILINE).matcher(suggestion());
    if (!row.find()) {
      throw new AssertionError("The screen has no row " + regex + ":\n" + text);
    }
    return row.group(1);
  }

  private String suggestion() {
    return text.substring(text.lastIndexOf("\nnext: ") + 1);
  }
}
