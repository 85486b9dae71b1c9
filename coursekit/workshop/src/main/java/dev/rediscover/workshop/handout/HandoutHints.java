package dev.rediscover.workshop.handout;

import dev.rediscover.lessons.page.Fold;
import dev.rediscover.workshop.lesson.HintCheck;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Removes the code from a page's hints.
///
/// A hint with a Java block is removed as a whole. An inline solution is only cut out of its hint,
/// because tests refer to that hint by its number.
@NullMarked
final class HandoutHints {
  private static final String OMITTED = "(code omitted)";

  /// Inline code with fewer operations is a name, a library call, an invariant or a pitfall.
  private static final int SOLUTION_OPERATIONS = 3;

  /// A binary operator, an index, or parentheses that are not empty.
  private static final Pattern OPERATION = Pattern.compile(" [-+*/%&|^<>=!?]+ |[(\\[](?![)\\]])");

  /// Inline code in group 1, or a diagram.
  private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`([^`]+)`");

  private HandoutHints() {}

  static String withoutCode(String page) {
    return Fold.HINT.matcher(page).replaceAll(hint -> Matcher.quoteReplacement(edit(hint.group())));
  }

  private static String edit(String hint) {
    if (HintCheck.showsCode(hint)) {
      return "";
    }
    return CODE.matcher(hint)
        .replaceAll(code -> code.group(1) != null && isSolution(code.group(1)) ? OMITTED : "$0");
  }

  private static boolean isSolution(String code) {
    return OPERATION.matcher(code).results().count() >= SOLUTION_OPERATIONS;
  }
}
