package dev.rediscover.workshop.variant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.question.AnswerPrefixes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The list of variants against the course as it is.
// The solutions of all weeks are compiled, twice.
@Timeout(600)
class QuestionsTest {
  private static final Pattern HASH =
      Pattern.compile("(?s)Prediction\\.of\\(\\s*\"([\\d.]+)\".*?\\.is\\(\"(\\w+)\"\\)");

  /// The hashes in some tests, by question.
  private static Map<String, String> hashes(Iterable<String> tests) {
    var found = new TreeMap<String, String>();
    for (String test : tests) {
      Matcher each = HASH.matcher(test);
      while (each.find()) {
        found.put(each.group(1), each.group(2));
      }
    }
    return found;
  }

  @Test
  void everyQuestion_hasVariants_andEachHasAnAnswerOfItsOwn() {
    assumeTrue(System.getProperty(Cohort.PROPERTY, "").isBlank(), "the course as it's printed");
    Course course = Course.at(Repository.root());
    List<String> printed =
        course.taught().stream()
            .flatMap(module -> module.testSources().values().stream())
            .filter(file -> file.getParent().endsWith("prediction"))
            .map(Texts::read)
            .toList();
    var all = new ArrayList<>(List.of(hashes(printed)));
    for (int variant : new int[] {0, 1}) {
      Map<Path, String> changed = Questions.of(course, (_, count) -> Math.min(variant, count - 1));
      all.add(hashes(changed.values()));
    }
    String prefixes = Texts.read(course.root().resolve(AnswerPrefixes.FILE));
    for (String question : all.getFirst().keySet()) {
      assertThat(prefixes)
          .as("the checksums of the answer to " + question + " in " + AnswerPrefixes.FILE)
          .contains(all.getFirst().get(question) + " ");
      assertThat(all.get(1)).as("questions with a variant").containsKey(question);
      assertThat(List.of(all.get(1).get(question), all.get(2).get(question)))
          .as("the answers to the variants of " + question)
          .doesNotContain(all.getFirst().get(question));
    }
  }
}
