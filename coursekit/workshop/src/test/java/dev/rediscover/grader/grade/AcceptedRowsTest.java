package dev.rediscover.grader.grade;

import static dev.rediscover.grader.grade.StudentClone.day;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Abe has rebased a punctual exercise worth 3 points, and is three days late with one worth 4.
@Timeout(1800)
class AcceptedRowsTest {
  private static final String POLICY =
      """
      points: {"1.0": 3, "1.1": 0, "1.2": 0, "1.3": 0, "1.4": 4}
      limits: {test-seconds: 120}
      due: 2020-02-01T12:00:00Z
      late: {percent-per-day: 10}
      """;

  private static GradingFolder folder;

  @BeforeAll
  static void submit(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    ToyWeek.in(folder.course());
    var abe = new StudentClone(folder.submissions().resolve("abe"));
    folder.submit("abe", "Counter", "", "");
    abe.commit(2);
    abe.git(2, "commit", "--amend", "--no-edit", "--date=" + day(-1));
    folder.submit("abe", "Parser", "", "");
    abe.commit(3);
  }

  private static String grade(String accept) throws IOException {
    folder.write("grading.yaml", POLICY + accept);
    GradingFolder.Result result = folder.grade("week01");
    assertThat(result.summary()).allMatch(line -> line.length() <= 80);
    return (result.progress() + String.join(" ", result.summary())).replaceAll("\\s+", " ");
  }

  @Test
  void heldRow_showsBothDatesAndThePointsAtStake() throws IOException {
    String console = grade("");
    assertThat(folder.readReport("gradebook-blackboard.csv")).doesNotContain("abe");
    for (String report : new String[] {console, folder.readReport("index.html")}) {
      assertThat(report)
          .contains("5.8 of 7 as graded, with up to 0.6 at stake")
          .contains("between 2020-01-31 12:00:00 +00:00 and 2020-02-03 12:00:00 +00:00");
    }
  }

  @Test
  void studentsPage_saysWhetherTheGradeIsFinal() throws IOException {
    grade("");
    assertThat(folder.readReport("learners/abe/index.html")).contains("not final");
    grade("accept: {abe: 5.8}");
    assertThat(folder.readReport("learners/abe/index.html")).doesNotContain("not final");
  }

  @Test
  void acceptedRow_isExportedAsGraded() throws IOException {
    assertThat(grade("accept: {Abe: 5.8, zed: 1}"))
        .contains("accept: no student has this name: zed")
        .doesNotContain("hold back");
    assertThat(folder.readReport("gradebook-blackboard.csv")).contains("\"abe\",\"5.8\"");
  }

  @Test
  void acceptanceOfAnotherGrade_releasesNothing() throws IOException {
    assertThat(grade("accept: {abe: 7}")).contains("accept: has 7");
    assertThat(folder.readReport("gradebook-blackboard.csv")).doesNotContain("abe");
  }
}
