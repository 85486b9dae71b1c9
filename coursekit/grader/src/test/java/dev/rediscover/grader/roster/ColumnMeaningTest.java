package dev.rediscover.grader.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.SubmissionTime;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// No column or row of an instructor's sheet is guessed at, or ignored without a message.
class ColumnMeaningTest {
  @TempDir Path folder;

  private Path write(String name, String text) {
    return Texts.write(folder.resolve(name), text);
  }

  private Roster roster(String csv, String... submissions) {
    return Roster.read(
        write("roster.csv", csv),
        Stream.of(submissions).map(name -> new Submission(name, folder)).toList());
  }

  private CourseModule week() {
    return new CourseModule(folder, "week01-toy", 1, 1, List.of());
  }

  private Lateness lateness(Roster roster, String extensions) {
    Settings settings = Settings.read(write("grading.yaml", "due: 2027-02-01T23:59:00Z"));
    List<CourseModule> course = List.of(week());
    Path file = write("extensions.csv", extensions);
    return new Lateness(settings, roster, Extensions.read(file, roster, settings, course, course));
  }

  /// The late days of Ann, who submitted on the fifth day after the deadline.
  private double daysLate(String extensions) {
    return lateness(roster("name\nann", "ann"), extensions)
        .of(
            new Submission("ann", folder),
            week(),
            SubmissionTime.at(Instant.parse("2027-02-06T12:00:00Z"), "upload"))
        .days();
  }

  @Test
  void extensions_refuseColumnsOfUnknownMeaning() {
    assertThatThrownBy(() -> daysLate("name,Late days\nann,2"))
        .hasMessageContainingAll("\"Late days\" is ambiguous", "\"days\"", "\"days late\"");
    assertThatThrownBy(
            () -> daysLate("name,days,Approved,Assignment,Date,\nann,2,no,2,2027-02-03,x"))
        .hasMessageContainingAll("\"Approved\"", "\"Assignment\"", "\"Date\"", "column 6 has no");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Name,Submission,Days\nann,Week 2,2",
        "Submission,Name,Days\nWeek 2,ann,2",
        "Username,Submission,Days\nann,Week 2,2"
      })
  void extensions_refuseAnAssignmentUnderSubmission(String csv) {
    assertThatThrownBy(() -> daysLate(csv)).hasMessageContaining("line 2: \"Week 2\"");
    assertThat(daysLate(csv.replace("Week 2", "ann"))).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Denied by", "Rejected by", "Vetoed by", "Reason for denial"})
  void extensions_neverGrantADeniedRow(String header) {
    String csv = "submission,days," + header + "\nann,2,";
    assertThatThrownBy(() -> daysLate(csv + "Kim")).hasMessageContaining(header);
    assertThat(daysLate(csv)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",", ", ", ",-", ",Pending"})
  void extensions_neverGrantARowWithoutItsApproval(String approver) {
    assertThatThrownBy(() -> daysLate("name,days,Approved by\nann,2,Kim\nann,2" + approver))
        .hasMessageStartingWith("extensions.csv, line 3: \"Approved by\" names no approver");
    assertThat(daysLate("name,days,Approved by\nann,2,")).isEqualTo(3);
    assertThat(daysLate("name,days,Entered by\nann,2,Kim\nann,2" + approver)).isEqualTo(3);
  }

  @Test
  void roster_namesASubmissionTimeThatItCannotUse() {
    assertThat(lateness(roster("name,submitted\nann,Friday", "ann"), "name,days").warnings())
        .singleElement()
        .asString()
        .endsWith("is not used: Friday");
  }

  @Test
  void latePolicy_keepsFractionsAndNamesAMissingDeadline() {
    Settings settings =
        Settings.read(write("late.yaml", "late: {percent-per-day: 50, free-days: 0.5}"));
    assertThat(settings.share(1)).isEqualTo(0.75);
    assertThat(new Lateness(settings, Roster.of(List.of()), Extensions.NONE).warnings())
        .singleElement()
        .asString()
        .contains("no due:");
  }

  @Test
  void extensions_refuseColumnsThatDisagree() {
    assertThatThrownBy(() -> daysLate("name,extension,days\nann,2027-02-03,4"))
        .hasMessageContaining("line 2: extension \"2027-02-03\" and days \"4\" give different");
    assertThatThrownBy(() -> daysLate("name,due,days\nann,2027-02-05,1"))
        .hasMessageContaining("different deadlines");
    assertThatThrownBy(() -> daysLate("name,Extension,New due date\nann,1,2027-02-05"))
        .hasMessageContaining("\"Extension\" and \"New due date\"");
  }

  @Test
  void extensions_readTheDocumentedColumns() {
    assertThat(daysLate("name,Days late,extension\nann,1,2")).isEqualTo(1);
    assertThat(daysLate("name,due,days\nann,2027-02-01,2")).isEqualTo(3);
    assertThat(daysLate("name,new due date,days\nann,2027-02-03,2")).isEqualTo(3);
    assertThat(daysLate("name,days,Reason,Note: asked,Granted by,Empty\nann,2,ill,May,me,"))
        .isEqualTo(3);
  }

  @Test
  void roster_namesTheDeadlinesThatItDoesNotRead() {
    String csv = "name,Late days,Major,Status\nann,2,CS,Extension granted until: Friday";
    assertThat(lateness(roster(csv, "ann"), "name,days").warnings())
        .satisfiesExactly(
            first -> assertThat(first).contains("\"Late days\" is not read"),
            second -> assertThat(second).contains("Moodle's extension for ann"));
  }

  @Test
  void summaryRows_areSkippedWithANote() {
    Roster roster = roster("name,id\nann,a\nSum,7\nMean,m1\nTotal:,3\nTOPLAM,\n,Summe", "sum");
    assertThat(roster.students()).extracting(Student::name).containsExactly("ann", "Sum", "Mean");
    assertThat(lateness(roster, "name,days\nSum,2\nTotal,2").warnings())
        .hasSize(4)
        .contains(
            "roster.csv, line 5: skipped the summary row \"Total:\"",
            "extensions.csv, line 3: skipped the summary row \"Total\"");
  }

  @Test
  void gradingFile_withAnEmptyAssignment_namesNone() {
    assertThat(Settings.read(write("empty.yaml", "assignment:")).assignment()).isEmpty();
  }

  @Test
  void names_matchInTurkishAndGermanUpperCase() {
    assertThat(roster("name\nIşıl Yılmaz\nJan Weiß", "ISIL YILMAZ", "JAN WEISS").students())
        .hasSize(2);
  }
}
