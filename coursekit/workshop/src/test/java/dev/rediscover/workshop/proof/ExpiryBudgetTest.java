package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.worker.JobResult;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The verdict of 2.10's check of active expiration does not depend on how much work fits into the
/// wall-time budget of a tick.
@Timeout(300)
class ExpiryBudgetTest {
  private static final String NODE = "dev/rediscover/net/SingleNode.java";
  private static final String CHECK =
      "dev.rediscover.net.RespServerTest#deadKeys_nobodyAsksFor_areRemovedByTheTick";

  @Test
  void nodeThatLosesASecondAtEachClockReading_passes() {
    String clock =
        "java.util.stream.LongStream.iterate(0, now -> now + 1_000_000_000).iterator()::nextLong";
    checkVerdict("System::nanoTime", clock, Verdict.PASSED);
  }

  @Test
  void nodeWithoutActiveExpiration_fails() {
    checkVerdict("expiry.slow();", "", Verdict.WRONG);
  }

  private static void checkVerdict(String code, String replacement, Verdict expected) {
    Course course = Course.at(Repository.root());
    CourseModule week = course.find("week02").orElseThrow();
    var sources = new TreeMap<>(Texts.read(week.solutionSources()));
    assertThat(sources.get(NODE)).contains(code);
    sources.put(NODE, sources.get(NODE).replace(code, replacement));

    try (var bench = new Workbench(course, 1, 120)) {
      var job = bench.job(week).withSources(code, sources).withTests(List.of(CHECK));
      JobResult result = bench.pool().run(job);

      assertThat(result.compileError()).isEmpty();
      assertThat(result.tests()).extracting(TestResult::verdict).containsExactly(expected);
    }
  }
}
