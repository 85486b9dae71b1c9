package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.grader.grade.GradescopeMetadata.Attempt;
import dev.rediscover.grader.grade.GradescopeMetadata.ExtraData;
import dev.rediscover.grader.grade.GradescopeMetadata.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The metadata follows Gradescope's `submission_metadata.md` of January 2025, in which only the
/// latest previous upload has results. The penalty is 10% a day.
class UploadHistoryTest {
  private static final Map<String, Double> MAXIMA = Map.of("1.1", 10.0, "1.2", 2.0);

  private JsonArray previous = new JsonArray();
  private Instant due = Instant.parse(time(1, 23));
  private double penalty = 0.1;
  private String notes = "";

  private static String time(int day, int hour) {
    return "2027-02-0" + day + "T" + hour + ":00:00.087023-07:00";
  }

  private double share(Instant time) {
    return 1 - penalty * Math.max(0, Math.ceil(Duration.between(due, time).toHours() / 24.0));
  }

  private void record(String time, double score, boolean hasFailed, String results) {
    previous.forEach(each -> each.getAsJsonObject().remove("results"));
    var attempt = new JsonObject();
    attempt.addProperty("submission_time", time);
    attempt.addProperty("score", score);
    attempt.addProperty("autograder_error", hasFailed);
    attempt.add("results", JsonParser.parseString(results));
    previous.add(attempt);
  }

  private List<Attempt> attempts() {
    String metadata = "{\"previous_submissions\": " + previous + "}";
    return GradescopeMetadata.GSON.fromJson(metadata, GradescopeMetadata.class).attempts();
  }

  private double report(String time, UploadHistory.Score score) {
    double total = Math.round(100 * score.total()) / 100.0;
    notes = score.notes();
    String carried = GradescopeMetadata.GSON.toJson(new ExtraData(score.versions()));
    record(time, total, false, "{\"extra_data\": " + carried + "}");
    return total;
  }

  private double upload(String time, double first, double second) {
    var current = List.of(new Version("1.1", time, first), new Version("1.2", time, second));
    var history = new UploadHistory(attempts(), current, Instant.parse(time), MAXIMA, this::share);
    return report(time, history.score());
  }

  private double uploadThatIsNotGraded(String time) {
    return report(time, UploadHistory.withoutGrading(attempts(), this::share));
  }

  @Test
  void uploadThatIsNotGraded_carriesTheEarlierVersions() {
    assertThat(upload(time(1, 10), 0, 1)).isEqualTo(1);
    assertThat(uploadThatIsNotGraded(time(2, 10))).isEqualTo(1);
    assertThat(upload(time(3, 10), 3, 0)).isEqualTo(3.4);
  }

  /// Each sample reports a second upload, which added a point one day late at 25% a day. Its name
  /// is the first release with that format. 1.1.0 and 1.5.0 gave the late point no credit.
  @ParameterizedTest
  @CsvSource({"1.1.0, 5.25, 6", "1.5.0, 6, 6", "1.6.0, 6.75, 6.75", "1.8.0, 6.75, 6.75"})
  void storedResults_keepTheirScores(String release, double stored, double best)
      throws IOException {
    due = Instant.parse(time(3, 23));
    penalty = 0.25;
    record(time(1, 10), 6, false, "{}");
    Path sample = Path.of("src/test/resources/gradescope-results", release + ".json");
    record(time(4, 11), stored, false, Files.readString(sample));
    JsonArray afterSample = previous.deepCopy();

    assertThat(upload(time(5, 10), 0, 0)).isEqualTo(6.75);

    previous = afterSample;
    assertThat(uploadThatIsNotGraded(time(5, 10))).isEqualTo(best);
    assertThat(upload(time(5, 11), 6, 1)).isEqualTo(6.75);
  }

  @Test
  void secondLateUpload_leavesPunctualWorkPunctual() {
    assertThat(upload(time(1, 10), 10, 0)).isEqualTo(10);
    assertThat(notes).isEmpty();
    assertThat(upload(time(3, 10), 10, 0)).isEqualTo(10);
    assertThat(upload(time(3, 11), 10, 2)).isEqualTo(11.6);
    assertThat(notes.strip())
        .isEqualTo("Exercise 1.1 keeps its score of 10 from your upload of " + time(1, 10) + ".");
    assertThat(upload(time(5, 10), 0, 0)).isEqualTo(11.6);
  }

  @Test
  void improvedExercise_earnsItsBestVersionAndNotTheSum() {
    upload(time(1, 10), 5, 0);
    assertThat(upload(time(3, 10), 10, 0)).isEqualTo(8);
    assertThat(upload(time(4, 10), 10, 0)).isEqualTo(8);
  }

  @Test
  void extension_appliesToEarlierUploads() {
    assertThat(upload(time(3, 10), 10, 0)).isEqualTo(8);
    upload(time(3, 11), 0, 0);
    due = Instant.parse(time(3, 23));
    assertThat(upload(time(4, 10), 0, 2)).isEqualTo(11.8);
  }

  @Test
  void previousUploadGradedBy170_namesTheVersionsThatItKept() {
    record(time(1, 10), 10, false, "{}");
    String kept = "Exercise 1.1 keeps its score of 10 from your upload of " + time(1, 10) + ".";
    record(
        time(2, 10),
        10,
        false,
        "{\"output\": \"" + kept + "\\n\", \"tests\": [{\"number\": \"1.1\", \"score\": 0.0}]}");
    assertThat(upload(time(3, 10), 0, 2)).isEqualTo(11.6);
  }

  @Test
  void scoreThat170GotWrong_isCorrectedByTheNextUpload() {
    record(time(1, 10), 10, false, "{}");
    record(time(3, 10), 10, false, "{}");
    String tests =
        "[{\"number\": \"1.1\", \"score\": 10.0}, {\"number\": \"1.2\", \"score\": 2.0}]";
    record(time(3, 11), 10, false, "{\"tests\": " + tests + "}");
    assertThat(upload(time(5, 10), 10, 2)).isEqualTo(11.6);
  }

  @Test
  void previousUploadWithoutResults_keepsTheEarlierTotals() {
    upload(time(1, 10), 10, 0);
    record(time(2, 10), 0, true, "{}");
    assertThat(upload(time(3, 10), 10, 2)).isEqualTo(11.6);
    assertThat(notes).contains("keeps its score of 10 from your upload of " + time(1, 10));
    record(time(4, 10), 0, true, "null");
    assertThat(upload(time(5, 10), 10, 2)).isCloseTo(11.6, within(0.005));
  }
}
