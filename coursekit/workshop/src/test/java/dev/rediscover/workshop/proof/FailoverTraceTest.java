package dev.rediscover.workshop.proof;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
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
  private static final Pattern TRACE = Pattern.compile("id=\"trace\">([^<]*)</script>");

  // The positions of these fields in the steps and rows that `TraceJson` writes.
  private static final int IS_ROUTINE = 2;
  private static final int ROWS = 3;
  private static final int TEXT = 2;

  @Test
  void candidateThatKeepsOldVotes_hasNoVoteInARoutineStep() {
    String page = traceWithout("votesReceived.clear();");
    String json = TRACE.matcher(page).results().findFirst().orElseThrow().group(1);
    JsonObject trace = JsonParser.parseString(json).getAsJsonObject();
    JsonArray texts = trace.getAsJsonArray("texts");

    assertThat(trace.getAsJsonArray("steps"))
        .filteredOn(step -> texts.get(event(step)).getAsString().contains("AUTH_ACK"))
        .extracting(step -> at(step, IS_ROUTINE).getAsInt())
        .hasSizeGreaterThan(1)
        .containsOnly(0);
  }

  /// The index of the text of a step's first row.
  private static int event(JsonElement step) {
    return at(at(at(step, ROWS), 0), TEXT).getAsInt();
  }

  private static JsonElement at(JsonElement tuple, int index) {
    return tuple.getAsJsonArray().get(index);
  }

  private static String traceWithout(String statement) {
    Course course = Course.at(Repository.root());
    CourseModule week = course.find("week05").orElseThrow();
    String wrong = Texts.read(week.solutionSources()).get(PROTOCOL).replace(statement, "");
    try (var bench = new Workbench(course, 1, 120)) {
      var job = bench.job(week).withSources("old votes", Map.of(PROTOCOL, wrong));
      JobResult result = bench.pool().run(job.withTests(List.of(SIMULATION)));
      String message = result.of(SIMULATION).orElseThrow().message();
      assertThat(message).containsPattern(PAGE);
      String name = PAGE.matcher(message).results().findFirst().orElseThrow().group();
      return Texts.read(week.solutionHome().resolve("target/simulation").resolve(name));
    }
  }
}
