package dev.rediscover.lessons.board;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds a method's hint by its summary, such as `Hint 3: checklist for Dict.find and insert`.
/// A class that is named without a method stands for all its methods.
@NullMarked
final class Checklists {
  private static final Pattern SUMMARY = Pattern.compile("Hint (\\d+):.* checklist for (.*)");
  private static final Pattern METHOD = Pattern.compile("\\b([A-Z]\\w*)\\.([a-z]\\w*)");

  private Checklists() {}

  /// The number of the checklist for the first `Class.method` in `text` that has one.
  static Optional<Integer> find(String text, List<String> hints) {
    Matcher method = METHOD.matcher(text);
    while (method.find()) {
      String names = ".*\\b" + method.group(1) + "( .*|\\.(.* )?" + method.group(2) + "\\b.*)?";
      for (String hint : hints) {
        Matcher summary = SUMMARY.matcher(hint);
        if (summary.lookingAt() && summary.group(2).matches(names)) {
          return Optional.of(Integer.valueOf(summary.group(1)));
        }
      }
    }
    return Optional.empty();
  }
}
