package dev.rediscover.grader.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Texts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsTest {
  @TempDir Path folder;

  private Settings read(String text) {
    return Settings.read(Texts.write(folder.resolve("grading.yaml"), text));
  }

  @Test
  void read_theExample_isUnderstood() {
    Settings settings = Settings.read(Path.of("grading.yaml"));
    assertThat(settings.partialPercent()).isEqualTo(50);
    assertThat(settings.points()).containsEntry("1.3", 3.0);
    assertThat(settings.limits()).isEqualTo(Settings.USUAL.limits());
  }

  @Test
  void read_repeatedKey_takesTheLastValueAndNamesTheLine() {
    var errors = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
    try {
      Settings settings = read("partial: 1\nlate:\n  free-days: 1\n  free-days: 2\npartial: 3\n");
      assertThat(settings.partialPercent()).isEqualTo(3);
      assertThat(settings.freeDays()).isEqualTo(2);
    } finally {
      System.setErr(original);
    }
    String start = "warning: " + folder.resolve("grading.yaml") + ", line ";
    assertThat(errors.toString(StandardCharsets.UTF_8).lines())
        .containsExactlyInAnyOrder(
            start + "4: free-days is repeated, so its earlier value is ignored",
            start + "5: partial is repeated, so its earlier value is ignored");
  }

  @Test
  void daysLate_countsBegunDays() {
    Settings settings =
        read(
            """
            due: 2027-02-01T23:59:00+01:00
            late: {free-days: 1, percent-per-day: 25, days: {ann: 0}}
            """);
    Instant due = Instant.parse("2027-02-01T22:59:00Z");
    assertThat(settings.daysLate(due)).isZero();
    assertThat(settings.daysLate(due.plusSeconds(1))).isEqualTo(1);
    assertThat(settings.daysLate(due.plusSeconds(86_401))).isEqualTo(2);
    assertThat(settings.lateDays()).containsEntry("ann", 0.0);
    assertThat(settings.share(1)).isEqualTo(1);
    assertThat(settings.share(2)).isEqualTo(0.75);
    assertThat(settings.share(99)).isZero();
  }

  @Test
  void read_whatNobodyUnderstands_saysWhatThereIs() {
    assertThatThrownBy(() -> read("point: {1.1: 2}"))
        .hasMessageContaining("there is no point; there are accept, assignment, classroom, due,");
    assertThatThrownBy(() -> read("partial: half"))
        .hasMessageContaining("partial must be a number, 0 or more; it is half");
    assertThatThrownBy(() -> read("due: tomorrow")).hasMessageContaining("a time with its zone");
    assertThatThrownBy(() -> read("a: [")).hasMessageContaining("isn't YAML");
    assertThatThrownBy(() -> read("partial: 500")).hasMessageContaining("at most 100");
    assertThat(read("")).isEqualTo(Settings.USUAL);
    assertThat(read("points:\nlate:\n  # free-days: 1\n")).isEqualTo(Settings.USUAL);
  }

  @Test
  void read_namesThatLookLikeNumbers_stayAsWritten() {
    Settings settings = read("assignment: 1.10\npoints: {2.10: 3}\nlate: {days: {012345: 1}}");
    assertThat(settings.assignment()).isEqualTo("1.10");
    assertThat(settings.points()).containsOnlyKeys("2.10");
    assertThat(settings.lateDays()).containsOnlyKeys("012345");
  }

  @Test
  void due_withoutItsZone_isRefused_sinceNobodyKnowsWhenThatIs() {
    for (String time : List.of("2027-02-01T23:59:00", "2027-02-01 23:59:00", "2027-02-01")) {
      assertThatThrownBy(() -> read("due: " + time)).as(time).hasMessageContaining("with its zone");
    }
    assertThat(read("due: 2027-02-01 23:59:00 +01:00").due())
        .contains(Instant.parse("2027-02-01T22:59:00Z"));
  }

  @Test
  void check_aSlipOfThePen_saysWhatThereIs() {
    Settings settings = read("{points: {\"1.2\": 2}, weights: {week01: 2}}");
    settings.check(Set.of("1.1", "1.2"), Set.of("week01"));
    assertThatThrownBy(() -> settings.check(Set.of("1.1"), Set.of("week01")))
        .hasMessage("there is no exercise 1.2; there are 1.1");
    assertThatThrownBy(() -> settings.check(Set.of("1.2"), Set.of("exercises")))
        .hasMessage("there is no week week01; there are exercises");
  }
}
