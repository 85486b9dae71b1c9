package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.workshop.grade.GradescopeMetadata.ExtraData;
import dev.rediscover.workshop.grade.GradescopeMetadata.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The metadata follows Gradescope's `submission_metadata.md` of January 2025, in which only the
/// latest previous upload has results. The penalty is 10% a day.
class UploadHistoryTest {
  private static final Map<String, Double> MAXIMA = Map.of("1.1", 10.0, "1.2", 2.0);

  private final JsonArray previous = new JsonArray();
  private Instant due = Instant.parse(time(1, 23));
  private String notes = "";

  private static String time(int day, int hour) {
    return "2027-02-0" + day + "T" + hour + ":00:00.087023-07:00";
  }

  private double share(Instant time) {
    return 1 - 0.1 * Math.max(0, Math.ceil(Duration.between(due, time).toHours() / 24.0));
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

  private double upload(String time, double first, double second) {
    var metadata =
        GradescopeMetadata.GSON.fromJson(
            "{\"previous_submissions\": " + previous + "}", GradescopeMetadata.class);
    var current = List.of(new Version("1.1", time, first), new Version("1.2", time, second));
    var history =
        new UploadHistory(metadata.attempts(), current, Instant.parse(time), MAXIMA, this::share);
    double score = Math.round(100 * history.score().total()) / 100.0;
    notes = history.score().notes();
    String carried = GradescopeMetadata.GSON.toJson(new ExtraData(history.versions()));
    record(time, score, false, "{\"extra_data\": " + carried + "}");
    return score;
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
  void previousUploadThatFailedToRun_keepsTheEarlierTotals() {
    upload(time(1, 10), 10, 0);
    record(time(2, 10), 0, true, "{}");
    assertThat(upload(time(3, 10), 10, 2)).isEqualTo(11.6);
    assertThat(notes).contains("keeps its score of 10 from your upload of " + time(1, 10));
    record(time(4, 10), 0, true, "null");
    assertThat(upload(time(5, 10), 10, 2)).isCloseTo(11.6, within(0.005));
  }
}
