package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.Syllabus;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassRulesTest {
  @TempDir Path folder;

  private Course course(String lines) throws IOException {
    return ReleasedClass.withChoice(lines.replace(';', '\n'), folder);
  }

  private ClassRules ofReport(String lines) throws IOException {
    Course course = course(lines);
    return ClassRules.of(course).orThoseOf(folder.resolve("report"), course, Settings.USUAL);
  }

  @ParameterizedTest
  @CsvSource({
    "'', , 4, true, 0",
    "current, , 3, true, 0",
    "current;checks 1.4.0, 1.4.0, 3, true, 0",
    "checks 1.4.0, 1.4.0, 4, false, 0",
    "checks 1.6.0, 1.6.0, 4, true, 0",
    "1.4 9 core, 1, 9, false, 0",
    "1.4\u00A09  core, 1, 9, false, 0",
    "release 1.2.0, 1.2.0, 4, false, 0",
    "release 1.3.0, 1.3.0, 4, false, 2",
    "release  1.3.0;checks 1.5.0, 1.5.0, 4, false, 2",
    "release 1.4.0, 1.4.0, 4, true, 2",
    "release 1.5.0, 1.5.0, 3, true, 2",
    "release 1.6.0, 1.6.0, 4, true, 2"
  })
  void graderAndBoardFollowTheFile(
      String lines, String checks, int points, boolean has48, int withheld) throws IOException {
    Course course = course(lines);
    Path module = course.root().resolve("week03-replication");

    ClassRules rules = ClassRules.of(course);

    assertThat(rules.releases().byWeek())
        .containsOnly(checks == null ? CheckHistory.COURSE.current() : checks);
    assertThat(rules.releases()).isEqualTo(AdvisoryChecks.beside(module).releases());
    assertThat(rules.points().points("1.4", 0)).isEqualTo(points);
    assertThat(rules.points().includes("4.8")).isEqualTo(has48);
    assertThat(new Syllabus(module).isOptional("4.8")).isEqualTo(!has48);
    assertThat(rules.withheld()).hasSize(withheld);
  }

  @ParameterizedTest
  @CsvSource({
    "release 1.3, 'expected one of the releases 1, 1.1.0'",
    "release, expected `release VERSION`",
    "release 1.3.0;release 1.4.0, keep only one",
    "release 1.3.0;current, keep only one",
    "release 1.3.0;1.1 2 core, keep only one"
  })
  void unclearFile_isRefused(String lines, String message) {
    assertThatThrownBy(() -> ClassRules.of(course(lines))).hasMessageContaining(message);
  }

  @Test
  void missingListOfARelease_isRefused() {
    Texts.write(folder.resolve(ClassPoints.FILE), "release 1.4.0");

    assertThatThrownBy(ClassChoice.of(folder)::points)
        .hasMessageContaining("points/1.4.0.txt is missing");
  }

  @ParameterizedTest
  @CsvSource({"checks 1.4.0, true", "current;checks 1.4.0, false", "'', false"})
  void classWithOldPoints_isRunningAtItsFirstHandout(String lines, boolean isRunning)
      throws IOException {
    assertThat(ClassChoice.of(course(lines).root()).isRunningClass()).isEqualTo(isRunning);
  }

  @Test
  void emptyRulesOfAReport_areRefused() {
    Texts.write(folder.resolve(ClassRules.FILE), "");

    assertThatThrownBy(() -> ClassRules.keptIn(folder))
        .hasMessageContaining("rules.txt is damaged");
  }

  @Test
  void fileThatPowerShellWrote_isRead() throws IOException {
    Course course = course("");
    Files.writeString(
        course.root().resolve(ClassPoints.FILE),
        "\uFEFFrelease 1.3.0\r\n",
        StandardCharsets.UTF_16LE);

    assertThat(ClassRules.of(course)).isEqualTo(ClassRules.of(course("release 1.3.0")));
  }

  @Test
  void everyReleaseHasItsList() {
    assertThat(ReleasedWork.releases())
        .allSatisfy(release ->
            assertThat(
                    ClassChoice.pointsOf(ReleasedClass.COURSE.root(), release.version()).entries())
                .containsKey("1.1"));
  }

  @Test
  void reportFolder_keepsItsFirstRules() throws IOException {
    ClassRules first = ofReport("release 1.3.0");
    first.keepIn(folder.resolve("report"));
    ClassRules.of(course("")).keepIn(folder.resolve("report"));

    assertThat(ofReport("")).isEqualTo(first);
    assertThat(ofReport("release 1.5.0")).isEqualTo(first);
  }

  /// Exercise 1.5 has other points in each list.
  @ParameterizedTest
  @CsvSource({"'', 2, 1.3.0", "release 1.5.0, 2, 1.3.0", "'', 3, 1.5.0", "current, 4, 1.4.0"})
  void reportFolderOfRelease150_keepsItsRules(String lines, int maximum, String list)
      throws IOException {
    Texts.write(folder.resolve("report/records/week01-week1/ann/print.json"), "{}");
    Texts.write(
        folder.resolve("report/grades.csv"),
        "ann,week 1,exercise 1.5,not started,0," + maximum + ",0,21\n");

    ClassRules rules = ofReport(lines);

    assertThat(rules.points()).isEqualTo(ClassChoice.pointsOf(ReleasedClass.COURSE.root(), list));
    assertThat(rules.releases().byWeek()).containsOnly("1");
    assertThat(rules.withheld()).isEmpty();
  }
}
