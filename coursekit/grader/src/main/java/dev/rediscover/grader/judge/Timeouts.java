package dev.rediscover.grader.judge;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The timeouts of one run of a submission. The second one in a group of tests ends that group.
@NullMarked
public final class Timeouts {
  private static final int PER_GROUP = 2;
  private static final String REASON = ", whose code did not finish";

  private final Map<String, String> groups;
  private final List<String> timedOut = new ArrayList<>();

  /// @param groups the group of each test; a test without one always runs
  Timeouts(Map<String, String> groups) {
    this.groups = groups;
  }

  void add(String test) {
    timedOut.add(test);
  }

  boolean areInOneGroup(String test, String other) {
    return groups.containsKey(test) && groups.get(test).equals(groups.get(other));
  }

  /// The result of a test whose group has ended, or nothing if it must run.
  Optional<TestResult> skip(String test) {
    List<String> causes =
        timedOut.stream()
            .filter(one -> areInOneGroup(test, one))
            .map(TestResult::shortName)
            .toList();
    String message = "not run after " + String.join(" and ", causes) + REASON;
    return causes.size() < PER_GROUP
        ? Optional.empty()
        : Optional.of(new TestResult(test, Verdict.TIMED_OUT, "", message, 0));
  }

  /// Whether a result is that of a test whose group had ended.
  public static boolean isSkipped(TestResult result) {
    return result.runs() == 0 && result.message().endsWith(REASON);
  }
}
