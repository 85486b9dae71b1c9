package dev.rediscover.grader.grade;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.score.Grades;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades one class once, from the downloads of three systems to the gradebooks.
class ClassGradingTest {
  private static final String OWN_PARSER =
      "package dev.rediscover.toy; public class Parser {"
          + " public static long parse(String s) { return Long.parseLong(s); } }";

  private static GradingFolder folder;

  private static List<Grades> grades;

  private static void submit(String prefix, String counter, String parser) {
    folder.submit(String.format(Locale.ROOT, prefix, 1) + "Counter.java", counter);
    folder.submit(String.format(Locale.ROOT, prefix, 2) + "Doubler.java", ToyWeek.DOUBLER);
    folder.submit(String.format(Locale.ROOT, prefix, 3) + "Parser.java", parser);
  }

  @BeforeAll
  @Timeout(1800)
  static void gradeTheClass(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    ToyCourse toy = ToyWeek.in(folder.course());
    String counter = toy.read(ToyCourse.COUNTER);
    submit("doejane_LATE_11_50%d_", counter, ToyWeek.PARSER.replace("value", "sum"));
    submit("doejane_12_60%d_", counter.replace("return count;", "return count"), OWN_PARSER);
    submit("=Al Roe_13_assignsubmission_file_/", counter, OWN_PARSER.replace("Long.", "Lang."));
    folder.submit("=Al Roe_13_assignsubmission_onlinetext_/onlinetext.html", "Sorry");
    String attempt = "Week 1_bpoe_attempt_2027-02-06-10-00-00_";
    submit(attempt, "", OWN_PARSER);
    String mistaken = "\uFEFF" + counter.replace(">= MOST", "> MOST").replace('\n', '\r');
    Files.write(
        folder.submissions().resolve(attempt + "Counter.java"), mistaken.getBytes(UTF_16LE));
    folder.submit("syllabus.pdf", "");
    String yaml =
        """
        assignment: Week 1
        due: 2027-02-01T23:59:00+01:00
        late: {percent-per-day: 10}
        limits: {test-seconds: 120}
        """;
    String roster =
        """
        Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (77),submitted
        "Doe, Jane",11,s1,jd1,A,,2027-02-02 10:00
        "Doe, Jane",12,s2,jd2,A,,
        "Poe, Bo",14,s4,bpoe,B,,
        "Moe;=1+1",15,s5,cmoe,B,,
        =Al Roe,16,s6,aroe,B,,2027-02-01 10:00
        """;
    folder.write("grading.yaml", yaml);
    folder.write("roster.csv", roster);
    folder.write("extensions.csv", "name;extension\nBo Poe;04.02.2027\n");
    grades = folder.grade("week01").grades();
  }

  private static List<String> states(int student) {
    return grades.get(student).exercises().stream().map(one -> one.state().word()).toList();
  }

  @Test
  void compileError_costsOnlyTheExercisesThatNeedTheFile() {
    String broken = "does not compile";
    assertThat(states(0)).containsExactly("done", "done", "done", "done", broken);
    assertThat(states(3)).containsExactly(broken, broken, broken, broken, "done");
    assertThat(folder.readReport("learners/doejane_12/index.html"))
        .containsPattern(
            "1\\.3 does not compile</h3>\n<pre>.*Counter.java:47: &apos;;&apos; expected");
  }

  @Test
  void gradebook_hasOneRowPerStudent() {
    assertThat(folder.readReport("gradebook.csv"))
        .isEqualTo(
            """
            \uFEFFstudent,id,submission,status,total,points max,days late,late penalty,\
            marked late,week01-toy
            "Doe, Jane",11,doejane_11,graded,4.5,5,1,0.5,yes,4.5
            "Doe, Jane",12,doejane_12,graded,1,5,0,0,,1
            "Poe, Bo",14,bpoe,graded,3.2,5,2,0.8,,3.2
            Moe;'=1+1,15,,nothing submitted,0,5,0,0,,0
            '=Al Roe,16,'=Al Roe_13,graded,4,5,0,0,,4
            """);
  }

  @Test
  void importFiles_haveTheColumnsOfTheirSystems() {
    assertThat(folder.readReport("gradebook-canvas.csv"))
        .startsWith(
            """
            Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (77)
            Points Possible,,,,,5
            "Doe, Jane",11,s1,jd1,A,4.5
            """);
    assertThat(folder.readReport("gradebook-moodle.csv"))
        .startsWith("Identifier,Grade,Last modified (grade),")
        .contains("\nParticipant 13,4,,'=Al Roe,");
    assertThat(folder.readReport("gradebook-blackboard.csv"))
        .startsWith("\"Username\",")
        .contains("\n\"bpoe\",\"3.2\"\n");
  }

  @Test
  void classPage_showsPenaltiesCopiesAndLeftOutFiles() {
    assertThat(folder.readReport("index.html"))
        .contains("<mark>LATE</mark> 1 day, −0.5 points", "2 days, −0.8 points")
        .contains("points <small>2027-02-06 10:00:00 +01:00, upload</small>")
        .contains(">Doe, Jane (11)</a></td><td>1.4 (100%)</td></tr>\n</table>")
        .containsOnlyOnce("<mark>similar to the reference</mark>")
        .contains("syllabus.pdf: belongs to no student", "onlinetext.html: neither a Java source")
        .contains("nothing submitted");
  }

  @Test
  void identifiedMistake_appearsInEveryReport() {
    for (String file : List.of("index.html", "grades.csv", "learners/bpoe/index.html")) {
      assertThat(folder.readReport(file)).as(file).containsOnlyOnce("is full one too late");
    }
  }

  @Test
  void exercismResults_haveTheCodeOfEachTest() {
    assertThat(folder.readReport("learners/bpoe/exercism/results.json"))
        .contains("void parse() {\\n  assertThat(Parser.parse(", "void isFull_atTheEdge_isExact(")
        .doesNotContain("\"test_code\": \"dev.");
  }
}
