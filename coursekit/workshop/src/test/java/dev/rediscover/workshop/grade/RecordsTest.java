package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.worker.TestResult.Verdict;
import dev.rediscover.workshop.course.Texts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Records in the format of releases 1.1.0 and 1.2.0 that a failure of the grader may have caused.
class RecordsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "the compiler crashed or took more than a minute",
        "the process ended while the test ran (exit code 137)",
        "the total time limit was reached before this test",
        "IOException: No space left on device",
        "compile: signal: killed"
      })
  void oldFailure_isDiscarded_whereverItWasRecorded(String failure) {
    String json =
        """
        {"print": "p", "problem": "PROBLEM", "notes": [],
         "results": [{"test": "T#t", "verdict": "CRASHED", "message": "RESULT", "runs": 1}],
         "broken": [{"path": "A.java", "error": "FILE", "exercises": []}]}
        """;
    var records = new Records(folder);
    Texts.write(folder.resolve("ann.json"), json);
    assertThat(records.judged("ann", "p")).isPresent();
    for (String place : List.of("PROBLEM", "RESULT", "FILE")) {
      Texts.write(folder.resolve("ann.json"), json.replace(place, failure));
      assertThat(records.judged("ann", "p")).as(place).isEmpty();
    }
    Texts.write(
        folder.resolve(".tests.json"),
        "{\"print\": \"p\", \"open\": [], \"faults\": {\"T#t\": \"" + failure + "\"}}");
    assertThat(records.tried("p")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "more than 16 MB printed",
        "a static field or block of Raft uses java.lang.System.getenv, which no solution needs.",
        "Raft$1 is a java.util.logging.Formatter, which no solution needs.",
        "NoSuchFileException: target/trace.log",
        "IOException: Auf dem Gerät ist kein Speicherplatz mehr verfügbar"
      })
  void gradeThatRelease130MayHaveLowered_isDiscardedOnce(String failure) {
    String json =
        """
        {"print": "p", "problem": "PROBLEM", "notes": ["NOTE"], "machineChecked": true,
         "results": [{"test": "T#t", "verdict": "CRASHED", "message": "RESULT", "runs": 1}]}
        """;
    var records = new Records(folder);
    Texts.write(folder.resolve("ann.json"), json);
    assertThat(records.judged("ann", "p")).isPresent();
    for (String place : List.of("PROBLEM", "NOTE", "RESULT")) {
      Texts.write(folder.resolve("ann.json"), json.replace(place, failure));
      assertThat(records.judged("ann", "p")).as(place).isEmpty();
    }
    records.keep("ann", new Records.Judged("p", List.of(), failure, List.of()));
    assertThat(records.judged("ann", "p")).isPresent();
  }

  @Test
  void confirmedFailure_isKept() {
    var result = new TestResult("T#t", Verdict.CRASHED, "", "Address already in use", 1);
    var judged = new Records.Judged("p", List.of(result), "", List.of());
    new Records(folder).keep("ann", judged);
    assertThat(new Records(folder).judged("ann", "p")).contains(judged);
  }
}
