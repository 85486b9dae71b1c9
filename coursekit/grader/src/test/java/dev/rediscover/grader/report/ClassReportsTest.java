package dev.rediscover.grader.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The reports for a class with a roster, from grades that are given.
class ClassReportsTest {
  private static final String CANVAS = "Student,ID,SIS User ID,SIS Login ID,Section,";

  @TempDir Path folder;

  private final List<Grades> grades = new ArrayList<>();

  private final Map<String, Hold> holds = new HashMap<>();
  private List<String> console = List.of();

  private void grade(String submission, double weight, String problem, ExerciseGrade... exercises) {
    var week =
        new WeekGrade(
            "week01", weight, List.of(exercises), problem, List.of("a note"), Penalties.NONE);
    grades.add(new Grades(submission, List.of(week)));
  }

  private void grade(String submission, double points) {
    grade(submission, 1, "", exercise("1.1", points, 20));
  }

  private static ExerciseGrade exercise(String id, double points, double max) {
    var test = new TestResult("T#t", Verdict.PASSED, "", "", 1);
    State state = points > 0 ? State.DONE : State.NOT_STARTED;
    return new ExerciseGrade(id, state, points, max, List.of(test), Optional.empty());
  }

  private Path write(String name, String text) {
    return Texts.write(folder.resolve(name), text);
  }

  /// Writes the reports, and returns the class page.
  private String report(String roster) {
    return report(
        roster, grades.stream().map(one -> new Submission(one.submission(), folder)).toList());
  }

  private String report(String csv, List<Submission> submissions) {
    write("week01/week1/1.1-hash.md", "# 1.1 A hash table\n");
    Roster roster = Roster.read(write("roster.csv", csv), submissions);
    console =
        Reports.write(
            folder,
            grades,
            Settings.read(write("grading.yaml", "assignment: Week 1")),
            new ClassFindings(
                roster,
                uncounted(roster),
                Map.of(),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                new Mistakes(List.of()),
                "",
                List.of(
                    new Alike(grades.getFirst().submission(), grades.getLast().submission(), 0.9)),
                List.of()),
            new TestCode(List.of(new CourseModule(folder, "week01", 1, 1, List.of()))));
    return read("index.html");
  }

  private Map<Student, List<Hold>> uncounted(Roster roster) {
    var all = new HashMap<Student, List<Hold>>();
    holds.forEach((name, hold) -> all.put(roster.find(name).getFirst(), List.of(hold)));
    return all;
  }

  private void gradeWithADoubt(String submission) {
    var penalty = new LatePenalty(Instant.EPOCH, 0, 1, "", "graded code is not committed", 0);
    var late = new Penalties(Map.of("1.1", penalty), List.of());
    var week = new WeekGrade("week01", 1, List.of(exercise("1.1", 20, 20)), "", List.of(), late);
    grades.add(new Grades(submission, List.of(week)));
  }

  /// Grades Ann alone, and returns Blackboard's file.
  private String export(double points, String roster) {
    grades.clear();
    grade("ann", points);
    report(roster);
    return read("gradebook-blackboard.csv");
  }

  private String read(String name) {
    return Texts.read(folder.resolve(name));
  }

  @Test
  void canvas_keepsExcusalsAndGradesThatWereNotComputed() {
    grade("ann", 5);
    grade("ed", 1, "no compiler", ExerciseGrade.ourFault("1.1", "no compiler"));
    grade("flo", 15);
    grade("gus", 12.5);
    String page =
        report(
            CANVAS
                + """
                Week 10 (76),Week 1 (77)
                ,,,,,,Manual Posting
                    Points Possible,,,,,100,20.00
                ann,1,,,A,,EX
                ben,2,,,A,,ex
                cy,3,,,A,,17.00
                di,4,,,A,,N/A
                ed,5,,,A,,9.00
                flo,6,,,A,EX,18.00
                gus,7,,,A,,"12,50"
                hal,8,,,A,EX,
                """);
    assertThat(read("gradebook-canvas.csv"))
        .endsWith("20\nann,1,,,A,EX\nben,2,,,A,EX\ngus,7,,,A,12.5\nhal,8,,,A,0\n");
    assertThat(read("gradebook.csv")).contains("ann,1,ann,excused,EX,", "grade kept\",17.00,");
    assertThat(page)
        .contains("flo (6)</bdi>: 18.00 in the LMS, 15 here", "ed (5)</bdi>: no compiler")
        .doesNotContain("maximum");
  }

  @Test
  void regrade_replacesAnyEarlierExport_butNoOtherGrade() {
    export(5, "name\nann");
    export(6, "username,name\na1,Ann");
    String roster = "username,name,Week 1\na1,Ann,";
    assertThat(export(9, roster + "5")).contains("\"9\"");
    assertThat(read("index.html")).contains("Ann (a1) from 5 to 9");
    assertThat(export(9, roster + "6")).contains("\"9\"");
    assertThat(export(9, roster + "7.5")).hasLineCount(1);
    assertThat(read("gradebook.csv")).contains("held back: graded in the LMS,7.5,");
  }

  @Test
  void gradeThatWasHeldBackOrWasANamesakes_doesNotCountAsExported() {
    assertThat(export(8, "name,Week 1\nann,7.5")).hasLineCount(1);
    assertThat(export(9, "name,Week 1\nann,8")).hasLineCount(1);

    grade("a2", 4);
    String roster = "username,name,Week 1\nann,Ann Doe,X\na2,Ann Doe,";
    report(roster.replace("X", ""));
    report(roster.replace("X", "4"));
    assertThat(read("gradebook-blackboard.csv")).contains("a2").doesNotContain("ann");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7.456  | 7.46     | 20.00   | true
          7.5    | 7,50     | 20,00   | true
          7.5    | 7.50000  | 20      | true
          7.46   | 7,5      | 20,0    | true
          1234.5 | 1,234.50 | 2000.00 | true
          7.46   | 7.5      | 20      | false
          7.5    | 8        | 20      | false
          7.5    | B+       | 20      | false
          """)
  void exportedGrade_isRecognizedAsTheLmsWritesIt(
      double exported, String cell, String maximum, boolean isReplaced) {
    String roster = "Identifier;Full name;Maximum Grade;Grade\nParticipant 1;ann;" + maximum + ";";
    export(exported, roster);
    assertThat(export(15, roster + cell)).hasLineCount(isReplaced ? 2 : 1);
  }

  @Test
  void zeroOfAMissingStudent_isReplacedAfterTheySubmit() {
    export(5, "name\nann\nben");
    grade("ben", 7);
    report("name,Week 1\nann,5\nben,0.00");
    assertThat(read("gradebook-blackboard.csv")).contains("\"ben\",\"7\"");
  }

  @Test
  void gradeInTheLms_decidesADoubt() {
    gradeWithADoubt("ann");
    report("name,Week 1\nann,20");
    assertThat(read("gradebook-blackboard.csv")).hasLineCount(1);
    assertThat(console).contains("- 1 graded in the LMS: ann").noneMatch(s -> s.contains("later"));
  }

  @Test
  void rosterRow_releasesAnUnmatchedSubmissionAndTheZeros() {
    assertThat(export(5, "name\nben")).hasLineCount(1);
    assertThat(export(5, "name\nben\nann")).contains("\"ben\",\"0\"", "\"ann\",\"5\"");
  }

  @Test
  void damagedRecordOfExports_isRefused() {
    write("records/exported-grades.json", "{\"ann\": [");
    assertThatThrownBy(() -> export(5, "name\nann")).hasMessageContaining("json is damaged");
  }

  @Test
  void console_fitsOneScreenForALargeClass_andThePageListsEveryRow() {
    var roster = new StringBuilder("username,name,Week 1 [Total Pts: 50 Score] |7\n");
    List<Hold.Kind> kinds = List.of(Hold.Kind.UNREADABLE, Hold.Kind.UNMERGED, Hold.Kind.UNTESTED);
    for (int i = 0; i < 150; i++) {
      String id = "s" + i;
      roster.append(id + ",Student Number " + i + (i % 10 == 0 ? ",7.5\n" : ",\n"));
      switch (i % 10) {
        case 0 -> grade(id, 5);
        case 1 -> grade(id, 1, "killed", ExerciseGrade.ourFault("1.1", "killed"));
        case 2 -> grade(id + "-gh", 5);
        case 3, 4, 5 -> {
          grade(id, 5);
          holds.put(id, new Hold(kinds.get(i % 10 - 3), "a reason"));
        }
        case 6 -> gradeWithADoubt(id);
        default -> grade(id, 1, "no sources", exercise("1.1", 0, 20));
      }
    }
    String page = report(roster.toString());

    assertThat(String.join("\n", console).lines())
        .hasSizeLessThan(22)
        .allMatch(line -> line.length() <= 80)
        .contains("The LMS files hold back 120 of 165 rows. Decide each, then grade again:")
        .contains("- 15 graded in the LMS: Student Number 0; Student Number 10 and 13 more");
    assertThat(page.lines().filter(line -> line.startsWith("<li><bdi>"))).hasSize(120);
  }

  @ParameterizedTest
  @ValueSource(chars = {',', ';', '\t'})
  void studentsText_isNoFormulaAtAnyDelimiter(char delimiter) throws IOException {
    String text = "=1;=6*7,=6*7\t+6*7;\" @A1\n-6*7";
    grade("ann;=6*7", 1, "", exercise("1.1", 0, 20).withCompileError(text));
    report("name\n\"ann;=6*7\"");

    CSVFormat format = CSVFormat.EXCEL.builder().setDelimiter(delimiter).setLenientEof(true).get();
    for (String file : List.of("grades", "gradebook", "gradebook-canvas", "gradebook-blackboard")) {
      try (var parser = CSVParser.parse(read(file + ".csv"), format)) {
        assertThat(parser.stream().flatMap(row -> row.stream()))
            .as(file)
            .anyMatch(cell -> cell.contains("6*7"))
            .noneMatch(cell -> cell.matches("(?s)\\s*[=+@-].*"));
      }
    }
  }

  @Test
  void moodle_keepsLockedAndManualGrades_andWarnsAboutItsMaximum() {
    grade("ann", 5);
    grade("ben", 7);
    String page =
        report(
            """
            Identifier;Full name;Grade;Maximum Grade;Grade can be changed
            Participant 1;ann;;100,00;Yes
            Participant 2;ben;90,00;100,00;No
            Participant 3;cy;80,00;100,00;Yes
            """);
    assertThat(read("gradebook-moodle.csv")).hasLineCount(2).contains("Participant 1,5,");
    assertThat(page).contains("maximum in the roster is 100,00, but the total is 20");
  }

  @Test
  void worksheetOfAnotherAssignment_keepsNoGrades() {
    write("in/ann_9_assignsubmission_file/A.java", "");
    grade("ann_9", 5);
    String csv = "Identifier,Full name,Grade\nParticipant 1,ann,3\nParticipant 2,ben,4";
    assertThat(report(csv, Submission.in(folder.resolve("in"), ZoneId.systemDefault())))
        .contains("worksheet of another assignment")
        .doesNotContain("replaces", "grade kept");
  }

  @Test
  void exportThatDoesNotFitTheAssignment_isReported() {
    grade("ann", 5);
    assertThat(report(CANVAS + "Week 1 (77)\nPoints Possible,,,,,25\nann,1,,,A,"))
        .contains("is 25, but the total is 20; the import will change Points Possible to 20");
    assertThat(report("Username,Week 1 [Total Pts: 50 Score] |7\nann,Needs Grading"))
        .contains("is 50, but the total is 20")
        .doesNotContain("replaces");
    assertThat(report("Identifier,Full name,Grade,Scale\nParticipant 1,ann,,Pass"))
        .contains("uses a scale");
    assertThat(report(CANVAS + "Homework 1 (77)\nann,1,,,A,EX")).contains("has no column for");
    assertThatThrownBy(() -> report(CANVAS + "Week 1 (77),Week 1 (78)\nann,1,,,A,,"))
        .hasMessageContaining("\"Week 1 (77)\" and \"Week 1 (78)\"");
  }

  @Test
  void classPage_usesTheRosterNamesEverywhere() {
    grade("s1", 1, "no sources", exercise("1.1", 0, 20));
    grade("s2", 20);
    assertThat(report("name,username\nAyşe <Yılmaz>,s1\n李明,s2"))
        .contains("Ayşe &lt;Yılmaz&gt; (s1)", "李明 (s2)")
        .doesNotContain("<td>s1", ">s1</a>", ">s2</a>");
    assertThat(read("learners/s2/index.html")).contains("<h1>李明 (s2)</h1>");
  }

  @Test
  void classPage_showsTheDistributionOfTheGradedSubmissions() {
    Map.of("a", 0.0, "b", 14.0, "c", 15.0, "d", 20.0, "e", 1.0).forEach(this::grade);
    String page = report("name,Week 1\na,\nb,\nc,\nd,\ne,EX\nf,");
    assertThat(page.replaceAll("<i .*?</i>", " in ").replaceAll("<[^>]*>", ""))
        .contains("median 14.5, mean 12.25, lowest 0, highest 20. Not counted: 2 students")
        .contains("1 in 0–9%", "0 in 60–69%", "2 in 70–79%", "1 in 90–100%");
  }

  @Test
  void gradescope_listsOnlyExercisesWithPoints_underTheirTitles() {
    var fault = ExerciseGrade.ourFault("1.3", "no Redis");
    grade("ann", 2, "", exercise("1.1", 3, 3), exercise("1.2", 0, 0), fault);
    report("name\nann");
    assertThat(read("learners/ann/gradescope/results.json"))
        .contains("\"Exercise 1.1: A hash table\"", "\"max_score\": 6", "1.3 not graded: no Redis")
        .doesNotContain("failed", "1.2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"killed", ""})
  void ungradedSubmission_hasNoScoreInAnyFile_evenFromAnEarlierRun(String problem) {
    grade("ann", 0);
    report("name\nann");
    grades.clear();
    grade("ann", 1, problem, ExerciseGrade.ourFault("1.1", "killed"));

    assertThat(report("name\nann")).contains("1 not graded</h3>", "<li><bdi>ann</bdi>: killed");
    assertThat(console).contains("  Fix the cause: killed");
    for (String system : List.of("canvas", "moodle", "blackboard")) {
      assertThat(read("gradebook-" + system + ".csv")).hasLineCount(1);
    }
    assertThat(read("gradebook.csv")).endsWith("ann,grader error,,,0,0,,\n");
    assertThat(read("grades.csv")).contains("our fault,,,");
    assertThat(read("learners/ann/index.html")).contains("not graded").doesNotContain("0 of");
    assertThat(read("learners/ann/junit.xml")).contains("errors=\"1\"");
    assertThat(read("learners/ann/exercism/results.json")).contains("\"error\"", "killed");
    assertThat(folder.resolve("learners/ann/gradescope/results.json")).doesNotExist();
    assertThat(folder.resolve("learners/ann/classroom50/result.json")).doesNotExist();
  }

  @Test
  void zeroWithoutATest_isListedBeforeTheImport() {
    grade("ann", 1, "no sources", exercise("1.1", 0, 20));
    grade("ben", 1, "", exercise("1.1", 0, 20).withCompileError("A.java:1"));
    grade("cy", 0);
    assertThat(report("name\nann\nben\ncy"))
        .contains("<li>ann: 0 points in week01, where no test ran: no sources</li>")
        .contains("<li>ben: 0 points in week01: A.java:1</li>\n</ul>");
  }

  @Test
  void classPage_namesTheAssignment_andMarksNoStudentWithoutLateDays() {
    write("in/ann_LATE_1_5_A.java", "");
    grade("ann_1", 5);
    assertThat(report("name\nann", Submission.in(folder.resolve("in"), ZoneId.systemDefault())))
        .contains("<h1>Grades: Week 1</h1>", "5 of 20")
        .doesNotContain("LATE");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void gradebookOnAFullDisk_isRemoved() throws IOException {
    Path file =
        Files.createSymbolicLink(folder.resolve("gradebook-canvas.csv"), Path.of("/dev/full"));
    grade("ann", 15);
    assertThatThrownBy(() -> report("name\nann")).isInstanceOf(UncheckedIOException.class);
    assertThat(file).doesNotExist();
  }
}
