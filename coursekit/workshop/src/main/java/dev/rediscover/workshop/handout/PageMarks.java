package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Refusal;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Resolves the comments with which a page marks what a handout omits. See "Mark what a handout
/// omits" in `docs/handout.md`.
///
/// @param path the page, for error messages
/// @param conditions whether the handout meets each condition that a mark may name
@NullMarked
record PageMarks(String path, Map<String, Boolean> conditions) {
  private static final String OPENING = "<!-- if ";

  /// The condition, the passage, and any text that replaces it.
  private static final Pattern PASSAGE =
      Pattern.compile("(?s)<!-- if (\\w+) -->(.*?)<!-- (?:end|else (.*?)) -->");

  /// The condition of a table row or list item, between the two parts of its line.
  private static final Pattern LINE = Pattern.compile("(?m)^(.*) <!-- line if (\\w+) -->(.*\n)");

  private static final Pattern STRAY = Pattern.compile("<!-- *(if|line|else|end(?= *-->))\\b.*");

  /// The page without its marks, and without the passages whose condition is not met.
  ///
  /// @throws IllegalArgumentException if a mark is malformed
  String resolve(String page) {
    String text = LINE.matcher(page).replaceAll(line -> isMet(line.group(2)) ? "$1$3" : "");
    // Passages can be nested, and the one that opens last has no other inside.
    Matcher passage = PASSAGE.matcher(text);
    while (text.contains(OPENING) && passage.reset(text).find(text.lastIndexOf(OPENING))) {
      String kept =
          isMet(passage.group(1)) ? passage.group(2) : Objects.toString(passage.group(3), "");
      String before = text.substring(0, passage.start());
      String after = text.substring(passage.end());
      text =
          before.endsWith("\n") && after.startsWith("\n")
              ? before + (kept.isEmpty() ? "" : kept.strip() + "\n\n") + after.stripLeading()
              : before + kept + after;
    }
    Matcher stray = STRAY.matcher(text);
    if (stray.find()) {
      throw Refusal.of("%s: this mark is incomplete: %s", path, stray.group());
    }
    return text;
  }

  private boolean isMet(String condition) {
    Boolean isMet = conditions.get(condition);
    if (isMet == null) {
      throw Refusal.of("%s: a mark has the unknown condition %s", path, condition);
    }
    return isMet;
  }
}
