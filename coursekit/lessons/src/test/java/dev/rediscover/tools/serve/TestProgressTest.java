package dev.rediscover.tools.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.tools.worker.TestResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestProgressTest {
  private final List<String> lines = new CopyOnWriteArrayList<>();

  private static TestResult passed(String test) {
    return new TestResult(test, TestResult.Verdict.PASSED, "", "", 0);
  }

  @ParameterizedTest
  @CsvSource({"3, 2 of 3", "1, 2", "0, 2"})
  void longRun_isReportedRepeatedly_evenWhileNoTestEnds(int total, String count) {
    String expected = "  " + count + " done after \\d+ s";
    try (var progress = new TestProgress(total, Duration.ofMillis(1), lines::add)) {
      List.of("A#one", "A#two", "A#two").forEach(test -> progress.add(passed(test)));
      Poll.soon(
          "two reports", () -> lines.stream().filter(line -> line.matches(expected)).count() > 1);
    }
    assertThat(lines.getLast()).matches(expected);
  }

  @Test
  void shortRun_printsNothing() {
    try (var progress = new TestProgress(1, Duration.ofDays(1), lines::add)) {
      progress.add(passed("A#one"));
    }
    assertThat(lines).isEmpty();
  }
}
