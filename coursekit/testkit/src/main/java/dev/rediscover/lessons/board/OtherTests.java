package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.NotDone;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The board's rows for tests that belong to no exercise: the learner's, and those of given code.
@NullMarked
final class OtherTests {
  private OtherTests() {}

  /// Their result, and the first placeholder that stopped one of them.
  static List<String> rows(RunResult run) {
    var lines = new ArrayList<String>();
    for (ExerciseResult tests : run.exercises()) {
      if (tests.id().isEmpty()) {
        String count = tests.passed() + " of " + tests.counted() + " pass";
        lines.add(tests.state().mark + "      tests outside the exercises: " + count);
        tests.checks().stream()
            .flatMap(check -> NotDone.in(check.thrown()).map(gap -> describe(check, gap)).stream())
            .findFirst()
            .ifPresent(lines::add);
      }
    }
    return lines;
  }

  private static String describe(CheckResult check, NotDone gap) {
    String place =
        Story.frames(check.thrown(), Story::isUnderTest).stream()
            .findFirst()
            .map(Story::frame)
            .orElse(gap.what());
    return Layout.row(
        "waits", check.testName() + " reached a placeholder of " + gap.exercise() + ":\n" + place);
  }
}
