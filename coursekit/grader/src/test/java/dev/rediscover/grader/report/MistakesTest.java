package dev.rediscover.grader.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MistakesTest {
  private static final CourseModule WEEK =
      Course.at(Repository.root()).find("week01").orElseThrow();
  private static final String FILE = "dev/rediscover/store/FirstStore.java";

  /// The diagnosis for a `set` method that fails the test of a second SET.
  private static Optional<String> diagnose(String parameters, String body, Verdict verdict) {
    String source =
        Texts.read(WEEK.solutionSources().get(FILE))
            .replace("String key, String value", parameters)
            .replace("values.put(key, value);", body);
    String test = "dev.rediscover.store.FirstStoreTest#set_twice_keepsTheLastValue";
    var grade = ExerciseGrade.of("1.0", 1, List.of(new TestResult(test, verdict, "", "", 1)), 0);
    var mistakes = new Mistakes(List.of(WEEK));
    mistakes.diagnose(WEEK, "ann", grade, Map.of(FILE, source));
    assertThat(mistakes.of("ben", grade)).isEmpty();
    return mistakes.of("ann", grade);
  }

  @Test
  void mutantsCode_isDiagnosed_underOtherNames() {
    assertThat(diagnose("String k, String v", "values\n.putIfAbsent(k,v); // mine", Verdict.WRONG))
        .contains("a second SET of the same key is ignored");
  }

  @Test
  void otherCodeThatFailsTheSameTest_isNotDiagnosed() {
    for (String body :
        List.of(
            "values.merge(key, value, String::concat);",
            "values.putIfAbsent(value, key);",
            "if (values.putIfAbsent(key, value) != null) values.remove(key);")) {
      assertThat(diagnose("String key, String value", body, Verdict.WRONG)).as(body).isEmpty();
    }
  }

  @Test
  void mutantsCode_thatFailsDifferently_isNotDiagnosed() {
    String body = "values.putIfAbsent(key, value);";
    assertThat(diagnose("String key, String value", body, Verdict.CRASHED)).isEmpty();
  }
}
