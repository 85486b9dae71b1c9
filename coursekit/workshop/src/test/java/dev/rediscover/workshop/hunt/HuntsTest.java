package dev.rediscover.workshop.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.question.Hunt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The packs that learners get, against our own tests for them.
// Each of some forty wrong solutions is tried ten times.
@Timeout(600)
class HuntsTest {
  private static final Pattern ASKED =
      Pattern.compile("Hunt\\.of\\(\"([\\d.]+)\", (\\w+)\\.class, \"(\\w+)\"\\)");

  @Test
  void ourTests_findWhateverACohortMayGet() throws ClassNotFoundException {
    int found = 0;
    for (CourseModule module : Course.at(Repository.root()).taught()) {
      Hunts hunts = Hunts.of(module);
      for (var file : module.testSources().values()) {
        Matcher asked = ASKED.matcher(Texts.read(file));
        while (asked.find()) {
          String exercise = asked.group(1);
          Class<?> type = Class.forName("dev.rediscover.hunt." + asked.group(2));
          int count = hunts.mutants().get(exercise).size();
          for (int variant = 0; variant < count; variant++) {
            judge(exercise, type, asked.group(3), variant, count);
            found++;
          }
        }
      }
    }
    assertThat(found).isGreaterThan(24);
  }

  private static void judge(String exercise, Class<?> type, String test, int variant, int count) {
    String before = System.getProperty(Cohort.PROPERTY, "");
    System.setProperty(Cohort.PROPERTY, cohortWith(exercise, variant, count));
    try {
      Hunt.of(exercise, type, test).lookAgainAt("variant " + variant + " of " + exercise).judge();
    } finally {
      System.setProperty(Cohort.PROPERTY, before);
    }
  }

  /// A cohort that gets this variant.
  private static String cohortWith(String exercise, int variant, int count) {
    return variant == 0
        ? ""
        : IntStream.range(0, 1_000)
            .mapToObj(i -> "cohort-" + i)
            .filter(cohort -> Cohort.pick(cohort, exercise, count) == variant)
            .findFirst()
            .orElseThrow();
  }
}
