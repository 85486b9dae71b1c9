package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.tools.worker.Listed;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TestGroupsTest {
  private static Listed test(String name, String exercise) {
    return new Listed(name, exercise, 1, 0, 0);
  }

  @Test
  void exerciseIsAGroup_unlessEachTestEarnsPoints() {
    var tests =
        new GradedTests(List.of(test("T#a", "1.1"), test("T#b", "1.1"), test("T#c", "1.2")), true);

    assertThat(TestGroups.of(tests, 0).byTest())
        .isEqualTo(Map.of("T#a", "1.1", "T#b", "1.1", "T#c", "1.2"));
    assertThat(TestGroups.of(tests, 50).byTest()).isEmpty();
  }
}
