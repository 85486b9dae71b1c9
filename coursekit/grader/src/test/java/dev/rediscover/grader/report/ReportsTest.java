package dev.rediscover.grader.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class ReportsTest {
  private static final Mistakes NONE = new Mistakes(List.of());

  private static TestResult result(String name, Verdict verdict, String message) {
    return new TestResult("dev.rediscover.toy.CounterTest#" + name, verdict, "", message, 1);
  }

  private static Grades ann(double share) {
    List<ExerciseGrade> exercises =
        List.of(
            ExerciseGrade.of("1.0", 1, List.of(result("reset", Verdict.PASSED, "")), 0),
            ExerciseGrade.of(
                "1.1",
                3,
                List.of(
                    result("one", Verdict.PASSED, ""),
                    result("two", Verdict.WRONG, "expected <2>\n& got \u0001 \"3\"")),
                0),
            ExerciseGrade.of("1.2", 2, List.of(result("full", Verdict.TIMED_OUT, "=1+1")), 0));
    Instant time = Instant.parse("2027-02-01T10:00:00.5Z");
    var late = new LatePenalty(time, 1, share, "roster", "", share);
    var week =
        new WeekGrade(
            "week01-toy",
            1,
            exercises,
            "",
            List.of("a note"),
            new Penalties(Map.of("1.0", late, "1.1", late, "1.2", late), List.of()));
    return new Grades("ann", List.of(week));
  }

  private static JsonObject json(Map<String, Object> root) {
    return JsonParser.parseString(Json.text(root)).getAsJsonObject();
  }

  /// That `actual` has the members of the sample, of the same kinds.
  private static void assertLike(String sample, JsonObject actual) {
    JsonObject expected = JsonParser.parseString(sample).getAsJsonObject();
    assertThat(actual.keySet()).as("the members").isEqualTo(expected.keySet());
    for (String key : expected.keySet()) {
      JsonElement member = actual.get(key);
      if (!member.isJsonNull() && !expected.get(key).isJsonNull()) {
        assertThat(kind(member)).as("the kind of " + key).isEqualTo(kind(expected.get(key)));
      }
      if (member.isJsonArray()) {
        for (JsonElement one : member.getAsJsonArray()) {
          assertLike(expected.get(key).getAsJsonArray().get(0).toString(), one.getAsJsonObject());
        }
      }
    }
  }

  private static String kind(JsonElement element) {
    if (element.isJsonPrimitive()) {
      var value = element.getAsJsonPrimitive();
      return value.isString() ? "text" : value.isNumber() ? "number" : "boolean";
    }
    return element.isJsonArray() ? "list" : "object";
  }

  @Test
  void gradescope_isLikeItsSample() {
    JsonObject results = json(Gradescope.of(ann(0.5), Map.of()));
    assertLike(
        """
        {"score": 44.0, "output": "text", "output_format": "text", "test_output_format": "text",
         "visibility": "visible", "stdout_visibility": "hidden",
         "tests": [{"name": "a test", "number": "1.1", "score": 2.0, "max_score": 2.0,
                    "status": "passed", "output": "text"}]}
        """,
        results);
    assertThat(results.get("score").getAsDouble()).isEqualTo(0.5);
    assertThat(results.get("output").getAsString())
        .contains("a note", "1 day late (roster): 50% of the points");
  }

  @Test
  void classroom50_keepsItsSchema() {
    JsonObject result = json(Classroom50.of(ann(1), Settings.USUAL, Map.of()));
    assertLike(
        """
        {"schema": "classroom50/result/v1", "classroom": "cs", "assignment": "one",
         "assignment_type": "individual", "owner": "alice", "submission": "submit/1",
         "commit": "c", "release": "r", "review": "v", "datetime": "2026-02-02T00:00:00Z",
         "score": 42, "max-score": 50,
         "tests": [{"test-name": "a", "passed": true, "score": 1, "max-score": 1, "message": ""}]}
        """,
        result);
    assertThat(result.get("schema").getAsString()).isEqualTo("classroom50/result/v1");
    assertThat(result.get("submission").getAsString()).startsWith("submit/");
    assertThat(result.get("datetime").getAsString()).isEqualTo("2027-02-01T10:00:00Z");
    assertThat(result.get("score").toString()).isEqualTo("1");
    assertThat(result.get("max-score").toString()).isEqualTo("6");
  }

  @Test
  void classroom50_takesTheOwnerFromTheEnvironment_onlyInsideItsRunner() {
    var windows = Map.of("USERNAME", "teacher", "MODE", "80x25");
    assertThat(Classroom50.of(ann(1), Settings.USUAL, windows))
        .containsEntry("owner", "ann")
        .containsEntry("assignment_type", "individual");
    var runner = Map.of("SUBMISSION_TAG", "submit/1", "USERNAME", "a1", "ASSIGNMENT_TYPE", "group");
    assertThat(Classroom50.of(ann(1), Settings.USUAL, runner))
        .containsEntry("owner", "a1")
        .containsEntry("assignment_type", "group");
  }

  @Test
  void classroom50_hasOneScaleForAllSubmissions(@TempDir Path folder) {
    for (String yaml : List.of("late: {percent-per-day: 25}", "partial: 50", "points: {a: 0.5}")) {
      Settings settings = Settings.read(Texts.write(folder.resolve("grading.yaml"), yaml));
      assertThat(Classroom50.of(ann(1), settings, Map.of()))
          .containsEntry("score", 100L)
          .containsEntry("max-score", 600L);
      assertThat(Classroom50.of(ann(0.25), settings, Map.of()))
          .containsEntry("score", 25L)
          .containsEntry("max-score", 600L);
    }
  }

  @Test
  void exercism_isLikeItsSample() {
    JsonObject results = json(Exercism.of(ann(1), new TestCode(List.of())));
    assertLike(
        """
        {"version": 3, "status": "fail", "message": null,
         "tests": [{"name": "a test", "status": "fail", "message": "text", "task_id": 1,
                    "test_code": "code"}]}
        """,
        results);
    assertThat(results.get("version").toString()).isEqualTo("3");
    assertThat(results.get("status").getAsString()).isEqualTo("fail");
    assertThat(results.get("tests").getAsJsonArray())
        .extracting(test -> test.getAsJsonObject().get("status").getAsString())
        .containsExactly("pass", "pass", "fail", "error");
  }

  @Test
  void junitXml_isXmlWhateverATestSays() throws Exception {
    String xml = JUnitXml.of(ann(1));
    Document document =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
    var suite = (Element) document.getElementsByTagName("testsuite").item(1);
    assertThat(suite.getAttribute("tests")).isEqualTo("2");
    assertThat(suite.getAttribute("failures")).isEqualTo("1");
    assertThat(suite.getAttribute("errors")).isEqualTo("0");
    var failure = (Element) suite.getElementsByTagName("failure").item(0);
    assertThat(failure.getTextContent()).contains("& got � \"3\"");
  }

  @Test
  void write_pagesAndTable_sayWhoHasWhat(@TempDir Path folder) {
    Instant time = Instant.parse("2027-02-01T10:00:00Z");
    var odd =
        new WeekGrade(
            "week01-toy",
            1,
            List.of(),
            "it's <odd>",
            List.of(),
            new Penalties(Map.of("1.0", new LatePenalty(time, 0, 1, "", "", 1)), List.of()));
    var all = List.of(ann(1), new Grades("ben", List.of(odd)));
    var submissions = all.stream().map(one -> new Submission(one.submission(), folder)).toList();
    var none =
        new ClassFindings(
            Roster.of(submissions),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            NONE,
            "held",
            List.of(),
            List.of());
    Reports.write(folder, all, Settings.USUAL, none, new TestCode(List.of()));
    assertThat(Texts.read(folder.resolve("index.html")))
        .contains("ben: 0 points in week01-toy, where no test ran: it&apos;s &lt;odd&gt;")
        .contains("<a href=\"learners/ann/index.html\" dir=\"auto\">ann</a>")
        .contains("1 of 6");
    assertThat(Texts.read(folder.resolve("learners/ann/index.html")))
        .contains("expected &lt;2&gt;")
        .doesNotContain("<2>");
    assertThat(Texts.read(folder.resolve("grades.csv")))
        .startsWith("\uFEFFsubmission,")
        .contains("ann,week01-toy,exercise 1.0,done,1,1,1,1,1,,,\n")
        .contains("& got \uFFFD")
        .contains("'=1+1");
  }
}
