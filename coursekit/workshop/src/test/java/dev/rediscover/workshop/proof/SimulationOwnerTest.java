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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A simulation does not send the learner to an earlier exercise whose code is correct.
@Timeout(300)
class SimulationOwnerTest {
  private static final String PROTOCOL = "dev/rediscover/replication/PrimaryProtocol.java";
  private static final String SIMULATION =
      "dev.rediscover.replication.ResyncSimulationTest#replicas_followWhateverHappens";

  /// The mistake is in 4.8, but its symptom follows a partial resync, which 4.3 implements.
  @Test
  void partialResyncFromTheWrongOffset_blamesNoOtherExercise() {
    Course course = Course.at(Repository.root());
    CourseModule week = course.find("week03").orElseThrow();
    String wrong =
        Texts.read(week.solutionSources())
            .get(PROTOCOL)
            .replace("replica, id, firstByte)", "replica, id, stream.offset() + 1)");

    try (var bench = new Workbench(course, 1, 120)) {
      var job = bench.job(week).withSources("wrong offset", Map.of(PROTOCOL, wrong));
      JobResult result = bench.pool().run(job.withTests(List.of(SIMULATION)));

      assertThat(result.compileError()).isEmpty();
      assertThat(result.of(SIMULATION).orElseThrow().message())
          .containsIgnoringWhitespaces("into the run of seed")
          .doesNotContain("look at");
    }
  }
}
