package dev.rediscover.grader.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.SubmissionTime;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Rosters, extensions, and the late days that follow from them.
class ClassListsTest {
  private static final List<CourseModule> COURSE = Course.at(Repository.root()).taught();
  private static final CourseModule WEEK = COURSE.getFirst();
  private static final String DUE = "due: 2027-02-01T23:59:00+01:00\n";

  /// Four days late.
  private static final Instant HANDED_IN = Instant.parse("2027-02-05T12:00:00Z");

  @TempDir Path folder;

  private Path write(String name, String text) {
    return Texts.write(folder.resolve(name), text);
  }

  private List<Submission> submit(String... entries) {
    for (String entry : entries) {
      write("in/" + entry, "");
    }
    return Submission.in(folder.resolve("in"), ZoneId.systemDefault());
  }

  private Roster roster(String csv, String... entries) {
    return Roster.read(write("roster.csv", csv), submit(entries));
  }

  private static List<String> rows(Roster roster) {
    return roster.students().stream()
        .map(one -> one.name() + "=" + one.submissionName() + (one.isUnlisted() ? "?" : ""))
        .toList();
  }

  private Lateness lateness(Roster roster, String yaml, String csv) {
    Settings settings = Settings.read(write("grading.yaml", yaml));
    Path file = write("extensions.csv", csv);
    return new Lateness(
        settings, roster, Extensions.read(file, roster, settings, COURSE, List.of(WEEK)));
  }

  private List<Double> daysLate(Roster roster, String yaml, String csv, Instant time) {
    Lateness lateness = lateness(roster, yaml, csv);
    return roster.students().stream()
        .flatMap(student -> student.submission().stream())
        .map(submission -> lateness.of(submission, WEEK, SubmissionTime.at(time, "upload")).days())
        .toList();
  }

  @Test
  void canvasExport_matchesNamesakesById() {
    String csv =
        """
        Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (77)
            Points Possible,,,,,29
        "Doe, Jane",11,s1,jd1,A,
        "Doe, Jane",12,s2,jd2,A,
        "Roe, Al",13,s3,ar,A,
        """;
    assertThat(rows(roster(csv, "doejane_12_500_Dict.java", "roeal_99_501_Dict.java")))
        .containsExactly("Doe, Jane=", "Doe, Jane=doejane_12", "Roe, Al=", "roeal=roeal_99?");
  }

  @Test
  void ownRoster_matchesByUsernameEmailAndName() {
    String csv =
        """
        \uFEFFCS 101, spring;;;
        ;;;
        Surname;First name;Student ID;E-mail
        Müller;Jürgen;13;jm@example.org
        Poe;Bo;007;bo.poe@example.org
        Roe;Al;;
        Moe;Cy;21;
        """;
    Roster roster =
        roster(csv, "jm/a", "7/a", "Al Roe_13_assignsubmission_file_/a", "moecy_13_500_a.java");
    assertThat(rows(roster))
        .containsExactly("Jürgen Müller=jm", "Bo Poe=7", "Al Roe=Al Roe_13", "Cy Moe=moecy_13");
  }

  @Test
  void roster_thatCannotBeUsed_saysWhy() {
    assertThatThrownBy(() -> roster("name,id\nJane Doe,a\nJane Doe,b", "Doe Jane/a"))
        .hasMessageContaining("Doe Jane matches Jane Doe (a) and Jane Doe (b)");
    assertThatThrownBy(() -> roster("Jane Doe\nAl Roe")).hasMessageContaining("no header row");
    assertThatThrownBy(() -> roster("name,id\nDoe, Jane,1"))
        .hasMessageContaining("line 2 has more");
    assertThatThrownBy(() -> roster("name\n\"Doe\nRoe")).hasMessageContaining("not closed");
    assertThatThrownBy(() -> roster("name\n---")).hasMessageContaining("no students");
    assertThatThrownBy(() -> roster("PK\3\4")).hasMessageContaining("save the sheet as CSV");
    assertThatThrownBy(() -> Roster.read(folder.resolve("none.csv"), List.of()))
        .hasMessageEndingWith("none.csv: there is no such file");
  }

  @Test
  void extensions_moveTheDeadline() {
    Roster roster = Roster.of(submit("ann/a", "ben/a", "cy/a", "di/a", "ed/a", "flo/a"));
    String csv =
        """
        Extensions;;;
        Name;Week;New due date;Days late;Reason
        Ann;1;05.02.2027;;"ill; doctor's note"
        ben;;04.02.2027 12:00;;
        cy;week01;3 days;;
        di;2;28.02.2027;;
        ed;;;0,5;
        flo;;28.02.2027;;
        """;
    assertThat(daysLate(roster, DUE + "late: {days: {flo: 7}}", csv, HANDED_IN))
        .containsExactly(0.0, 2.0, 1.0, 4.0, 0.5, 7.0);
  }

  @Test
  void extensions_nameEveryRowThatCannotBeUsed() {
    Roster roster = roster("name,id\nJane Doe,1\nJane Doe,2\nAl Roe,3", "3/a");
    String csv =
        """
        student,due
        Al Roe,3/2/2027
        Al Rowe,2027-02-03
        Jane Doe,2027-02-03
        Al Roe,2027-01-03
        3,2027-02-03
        "Roe, Al",2027-02-04
        """;
    assertThatThrownBy(() -> lateness(roster, DUE, csv))
        .hasMessageContainingAll(
            "line 2: \"3/2/2027\" is ambiguous",
            "line 3: \"Al Rowe\" is not on the roster",
            "line 4: \"Jane Doe\" matches Jane Doe (1) and Jane Doe (2)",
            "line 5: \"2027-01-03\" is before the deadline",
            "line 7: \"Roe, Al\" has a different extension");
    assertThatThrownBy(() -> lateness(roster, DUE, "name,id,days\nAl Roe,1,2"))
        .hasMessageContaining("matches Jane Doe (1) and Al Roe (3)");
    assertThat(lateness(Roster.of(submit()), DUE, "name,days\nZed,1").warnings())
        .containsExactly("extensions.csv, line 2: no submission matches \"Zed\"");
  }

  @Test
  void canvasMarker_decidesWhetherASubmissionIsLate() {
    Roster roster = Roster.of(submit("a_1_5_a.zip", "b_LATE_2_6_a.zip", "c_LATE_3_7_a.zip"));
    String extension = "id,days\n3,1";
    assertThat(daysLate(roster, DUE, extension, HANDED_IN)).containsExactly(0.0, 4.0, 3.0);
    assertThat(daysLate(roster, DUE, extension, Instant.EPOCH)).containsExactly(0.0, 1.0, 0.0);
    String byFileName = DUE + "late: {days: {b_LATE_2_6_a: 2}}";
    assertThat(daysLate(roster, byFileName, extension, HANDED_IN)).containsExactly(0.0, 2.0, 3.0);
  }

  @Test
  void undecodableSubmissionName_isNotReportedAsNothingSubmitted() {
    var garbled = List.of(new Submission("Jos\uFFFD\uFFFD", folder));
    assertThatThrownBy(() -> Roster.read(write("roster.csv", "name\nJosé"), garbled))
        .hasMessageContaining("LC_ALL=C.UTF-8");
  }

  @Test
  void quotedNumber_isCalledText() {
    Path file = write("grading.yaml", DUE + "late: {percent-per-day: '10'}");
    assertThatThrownBy(() -> Settings.read(file)).hasMessageContaining("it is the text \"10\"");
  }

  @Test
  void blackboardAttempts_keepTheirTimesDespiteTheRoster() {
    Roster roster =
        roster(
            "username,submitted\nann,2027-02-05 13:00", "W_ann_attempt_2027-02-05-13-00-00_a.zip");
    Instant punctual = Instant.parse("2027-02-01T12:00:00Z");
    assertThat(daysLate(roster, DUE, "name,due", punctual)).containsExactly(0.0);
    assertThat(daysLate(roster, DUE, "name,due", HANDED_IN)).containsExactly(4.0);
  }

  @Test
  void moodleNumber_matchesOnlyIfTheNameDoesNotContradictIt() {
    String csv =
        """
        Identifier,Full name
        Participant 11,Al Roe
        Participant 12,Jane A. Doe
        Participant 13,Bo Poe
        Participant 14,Cy Moe
        """;
    String end = "_assignsubmission_file/a";
    assertThat(rows(roster(csv, "Group B-Al Roe_11" + end, "Cy Moe_13" + end)))
        .containsExactly("Al Roe=Group B-Al Roe_11", "Jane A. Doe=", "Bo Poe=", "Cy Moe=Cy Moe_13");
    assertThatThrownBy(() -> roster(csv, "Group A_12" + end))
        .hasMessageContaining("Group A_12 has the number of Jane A. Doe (12), but another name");
  }

  @Test
  void moodleWorksheet_givesTheSubmissionTimes() {
    String csv =
        """
        Identifier,"Full name","Last modified (submission)"
        "Participant 11","Jane Doe","Wednesday, 3 February 2027, 12:05 AM"
        "Participant 12","Jane Doe",-
        """;
    Roster roster =
        roster(csv, "Jane Doe_11_assignsubmission_file/a", "Jane Doe_12_assignsubmission_file/a");
    assertThat(daysLate(roster, DUE, "name,due", Instant.EPOCH)).containsExactly(2.0, 0.0);
  }
}
