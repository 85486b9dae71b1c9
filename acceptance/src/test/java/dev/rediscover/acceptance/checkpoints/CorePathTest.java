package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One learner does each [WeekWalk] in turn. `-Dacceptance.weeks=3` or `3-5` selects the weeks.
@Order(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CorePathTest {
  @AutoClose private final LearnerClone clone = new LearnerClone();
  private final Editor editor = new Editor(clone);

  static IntStream weeks() {
    String range = System.getProperty("acceptance.weeks", "1-" + WeekWalk.LAST_WEEK);
    assertThat(range).as("acceptance.weeks, such as 3 or 3-5").matches("\\d(-\\d)?");
    int first = range.charAt(0) - '0';
    int last = range.charAt(range.length() - 1) - '0';
    assertThat(last).as("the last week").isBetween(1, WeekWalk.LAST_WEEK);
    assertThat(first).as("the first week").isBetween(1, last);
    return IntStream.rangeClosed(first, last);
  }

  @ParameterizedTest(name = "the core path of week {0}")
  @MethodSource("weeks")
  void screensAndPagesLeadThroughTheWeek(int week) throws IOException {
    new WeekWalk(clone, editor, week).walk();
  }
}
