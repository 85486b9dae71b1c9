package dev.rediscover.lessons;

import java.util.List;

/// A failure that knows its own story: the board shows its rows as they are.
public interface Told {
  /// The rows from top to bottom: did, expected, got, rule.
  List<CheckFailed.Row> rows();

  /// The Maven options that replay it, each after a space: ` -Dseed=7`. [dev.rediscover.lessons.course.CourseCommand] translates
  /// them for the `replay` row.
  default String flags() {
    return "";
  }

  /// The exercise or step whose code upholds the violated invariant, such as `7.3`, or an empty
  /// string. If it precedes the test's own exercise, the screen points there.
  default String owner() {
    return "";
  }

  /// The number of the hint on the owner's page that applies to this failure, or 0.
  default int ownerHint() {
    return 0;
  }
}
