package dev.rediscover.grader.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.submission.Scan.Scanned;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.tools.source.MemoryCompiler;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What a cohort's answers must not be.
class PublishedTest {
  private static final String TYPE = "dev.rediscover.prediction.StorePredictions";

  private final CourseModule week = Course.at(Repository.root()).find("week01").orElseThrow();

  private Scanned scan(byte[] type) {
    return new Scan(new Reference(week.classes()), name -> name.startsWith("dev/rediscover"), true)
        .scan(type);
  }

  /// Scans a prediction class with this code, beside one that knows the answer.
  private Scanned predict(String head, String answer) {
    String source =
        String.format(
            Locale.ROOT,
            """
            package dev.rediscover.prediction;
            public final class StorePredictions %s {
              public static String shrinking() { return %s; }
            }
            class Oracle {
              static final String ANSWER = String.valueOf(System.nanoTime());
              static String ask() { return ANSWER; }
            }
            """,
            head,
            answer);
    MemoryCompiler.Compiled compiled =
        new MemoryCompiler().compile(Map.of(TYPE.replace('.', '/') + ".java", source), List.of());
    assertThat(compiled.error()).isEmpty();
    return scan(compiled.classes().get(TYPE));
  }

  @Test
  void scan_aPredictionThatIsAText_keepsIt() {
    for (String text : List.of("\"8 16 4\"", "String.join(\" \", \"8\", \"16\") + ' ' + 4")) {
      assertThat(predict("", text).notes()).as(text).isEmpty();
    }
  }

  @Test
  void scan_aPredictionThatAsks_refusesIt() {
    for (String asks :
        List.of(
            "Oracle.ask()",
            "Oracle.ANSWER",
            "((java.util.function.Supplier<String>) Oracle::ask).get()",
            "Thread.currentThread().getName()")) {
      assertThat(predict("", asks).notes())
          .as(asks)
          .singleElement()
          .asString()
          .contains("StorePredictions.shrinking runs the code whose result it should predict");
    }
    assertThat(predict("extends Oracle", "\"\"").fatal()).contains("StorePredictions is a ");
  }

  @Test
  void scan_ourOwnAnswers_refusesAllOfThem() {
    var refused = new ArrayList<String>();
    for (byte[] type : SourcePaths.classesIn(week.classes()).values()) {
      refused.addAll(scan(type).notes());
    }
    assertThat(refused)
        .as("three predictions and three bug hunts")
        .filteredOn(note -> !note.contains("lambda$"))
        .hasSize(6)
        .allMatch(
            note -> note.contains("should predict") || note.contains("published with the course"));
  }
}
