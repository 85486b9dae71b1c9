package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.worker.Listed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TestGroupsTest {
  private static Listed test(String name, String exercise) {
    return new Listed(name, exercise, 1, 0, 0);
  }

  @Test
  void advisoryAndRetiredChecks_cannotEndTheRequiredOnes() {
    var history = CheckHistory.parse(List.of("release 1", "release 2", "added 1.1 T#new"));
    var checks = new AdvisoryChecks(history, ClassReleases.of(_ -> "1"));
    var tests =
        new GradedTests(
            List.of(
                test("T#a", "1.1"), test("T#b", "1.1"), test("T#new", "1.1"), test("T#c", "1.2")),
            Map.of("1.1", List.of(test("Old#a", "1.1"))),
            true);

    Map<String, String> groups = TestGroups.of(tests, new AdvisoryGrading(checks, 0)).byTest();

    assertThat(groups.get("T#a")).isEqualTo(groups.get("T#b"));
    assertThat(List.of("T#a", "T#new", "T#c", "Old#a")).map(groups::get).doesNotHaveDuplicates();
  }
}
