package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.tools.worker.JobResult;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The trace of a failed election shows the votes that its failure screen counts.
@Timeout(300)
class FailoverTraceTest {
  private static final String PROTOCOL = "dev/rediscover/cluster/FailoverProtocol.java";
  private static final String SIMULATION =
      "dev.rediscover.cluster.ConfigurationPropagationTest"
          + "#primaryThatStaysDown_isReplacedByMajorityVote";
  private static final Pattern PAGE = Pattern.compile("promotion-\\d+\\.html");

  /// The start of a step in `TraceJson`: whether it is routine, and the index of its event's text.
  private static final Pattern STEP =
      Pattern.compile("\\[\\d+,-?\\d+,([01]),\\[\\[-?\\d+,\\d+,(\\d+)]");

  @Test
  void candidateThatKeepsOldVotes_hasNoVoteInARoutineStep() {
    String page = traceWithout("votesReceived.clear();");
    List<String> texts = List.of(page.substring(page.indexOf("\"texts\":")).split("\",\"", -1));

    assertThat(STEP.matcher(page).results())
        .filteredOn(step -> texts.get(Integer.parseInt(step.group(2))).contains("AUTH_ACK"))
        .extracting(step -> step.group(1))
        .hasSizeGreaterThan(1)
        .containsOnly("0");
  }

  private static String traceWithout(String statement) {
    Course course = Course.at(Repository.root());
    CourseModule week = course.find("week05").orElseThrow();
    String wrong = Texts.read(week.solutionSources()).get(PROTOCOL).replace(statement, "");
    try (var bench = new Workbench(course, 1, 120)) {
      var job = bench.job(week).withSources("old votes", Map.of(PROTOCOL, wrong));
      JobResult result = bench.run(List.of(job.withTests(List.of(SIMULATION)))).getFirst();
      String message = result.of(SIMULATION).orElseThrow().message();
      assertThat(message).containsPattern(PAGE);
      String name = PAGE.matcher(message).results().findFirst().orElseThrow().group();
      return Texts.read(week.solutionHome().resolve("target/simulation").resolve(name));
    }
  }
}
