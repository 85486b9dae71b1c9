package dev.rediscover.grader.grade;

import dev.rediscover.grader.judge.Timeouts;
import dev.rediscover.tools.worker.TestResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The tests that count only together. After a failure, skipping the rest of a group cannot change
/// a grade.
///
/// @param byTest the name of each test's group
@NullMarked
record TestGroups(Map<String, String> byTest) {
  /// Each exercise is a group. With partial credit there are none, because each test earns points
  /// by itself.
  static TestGroups of(GradedTests tests, double partialPercent) {
    var groups = new HashMap<String, String>();
    if (partialPercent == 0) {
      tests.all().forEach(test -> groups.put(test.test(), test.exercise()));
    }
    return new TestGroups(groups);
  }

  /// Whether stored results skip only tests that still cannot count, since the policy may change.
  boolean allowsSkips(List<TestResult> results) {
    Set<String> failed =
        results.stream()
            .filter(result -> result.isRed() && result.runs() > 0)
            .map(result -> byTest.get(result.test()))
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    return results.stream()
        .filter(Timeouts::isSkipped)
        .allMatch(result -> failed.contains(byTest.get(result.test())));
  }
}
