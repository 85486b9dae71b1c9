package dev.rediscover.lessons.board;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.CheckFailed.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The first words of a failure screen, and the rows that remain to be shown below them.
@NullMarked
record Headline(String text, List<CheckFailed.Row> rows) {
  /// A wrong result leads with its rule, or with the test's title if it has none. A crash or a
  /// timeout leads with what happened, because it ended the test before the rule was judged.
  ///
  /// @param method the learner's method that was running, or an empty string
  static Headline of(CheckResult check, List<CheckFailed.Row> rows, String method) {
    String place = method.isEmpty() ? "" : " in " + method;
    return switch (check.outcome()) {
      case TIMED_OUT ->
          new Headline((method.isEmpty() ? "the test" : method) + " did not finish", rows);
      case CRASHED -> new Headline("unexpected " + nameOf(check.thrown()) + place, rows);
      default -> withRule(check.title, rows);
    };
  }

  /// Of several rules the last is the check's own, and the others describe its assertions.
  private static Headline withRule(String title, List<CheckFailed.Row> rows) {
    var rest = new ArrayList<>(rows);
    rest.removeIf(row -> row.kind() == Kind.RULE && row.text().isBlank());
    String rule =
        rest.reversed().stream()
            .filter(row -> row.kind() == Kind.RULE)
            .map(CheckFailed.Row::text)
            .findFirst()
            .orElse(title);
    rest.removeIf(new CheckFailed.Row(Kind.RULE, rule)::equals);
    return new Headline(rule, rest);
  }

  private static String nameOf(Throwable thrown) {
    Throwable shown = thrown.getCause() instanceof OutOfMemoryError full ? full : thrown;
    return shown.getClass().getSimpleName();
  }
}
