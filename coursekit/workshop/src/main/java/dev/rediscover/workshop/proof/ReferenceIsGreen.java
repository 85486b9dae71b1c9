package dev.rediscover.workshop.proof;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Problem;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.ArrayList;
import java.util.Locale;

/// The reference passes every test: as the build's own reports say, or run here.
final class ReferenceIsGreen implements Proof {

  @Override
  public Finding judge(CourseModule module, Workbench bench) {
    if (!bench.hasTests(module)) {
      return Finding.notBuilt();
    }
    Workbench.Reference reference =
        bench.reference(module, bench.tests(module).stream().map(Listed::test).toList());
    var problems = new ArrayList<Problem>();
    int passed = 0;
    int skipped = 0;
    for (TestResult test : reference.results().values()) {
      if (test.verdict() == Verdict.PASSED) {
        passed++;
      } else if (test.verdict() == Verdict.SKIPPED) {
        skipped++;
        problems.add(Problem.warn(test.shortName(), "was skipped: " + test.message()));
      } else {
        problems.add(
            Problem.at(test.shortName(), "fails on the reference:\n" + test.firstLines(6, "    ")));
      }
    }
    int told = reference.results().size() - reference.ran();
    return Finding.of(
        String.format(
            Locale.ROOT,
            "%s passed%s (%d told by the build's reports, %d run here)",
            Texts.count(passed, "test"),
            skipped == 0 ? "" : ", " + skipped + " skipped",
            Math.max(told, 0),
            reference.ran()),
        problems);
  }
}
