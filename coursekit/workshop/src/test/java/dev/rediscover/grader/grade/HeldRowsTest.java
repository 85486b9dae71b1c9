package dev.rediscover.grader.grade;

import static dev.rediscover.grader.grade.StudentClone.day;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.judge.Kit;
import dev.rediscover.grader.submission.Tars;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Grades a class in which most grades are in doubt, decides each case as the console advises, and
/// grades it again. Every submission solves the one exercise that is worth points.
class HeldRowsTest {
  private static final String POLICY =
      """
      assignment: Week 1
      points: {"1.0": 0, "1.1": 0, "1.2": 0, "1.3": 0, "1.4": 10}
      limits: {test-seconds: 120}
      due: 2020-02-01T12:00:00Z
      late:
        percent-per-day: 10
      """;
  private static final String ROSTER =
      """
      username,name,Week 1,submitted
      pat,Pat,,
      tara,Tara,,
      kim,Kim,,
      max,Max,,
      jo,Jo,,
      rae,Rae,,
      una,Una,,
      abe,Abe,,
      nat,Nat,,
      cal,Cal,,
      lee,Lee,7.5,
      """;

  private static GradingFolder folder;

  /// @param rows the grades in Blackboard's file, by username
  private record Export(Map<String, String> rows, String console, String page) {}

  private static Course course;
  private static Export before;
  private static Export after;

  @BeforeAll
  @Timeout(1800)
  static void gradeDecideAndGradeAgain(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    Path in = folder.submissions();
    course = ToyWeek.in(folder.course()).course();
    solve(cloneOf("pat")).commit(-1);
    solve(cloneOf("lee")).commit(-1);
    solve(cloneOf("kim-gh")).commit(-1);
    Tars.write(in.resolve("tara.tar.gz"), day(-1), Map.of("Parser.java", ToyWeek.PARSER));
    Path rar = folder.submit("rae_7_70_work.rar", "Rar!");
    Path jar = folder.submit("jo.jar", "PK");
    StudentClone una = cloneOf("una");
    una.git(0, "switch", "-c", "work");
    solve(una).commit(-1);
    una.git(0, "switch", "main");
    StudentClone abe = solve(cloneOf("abe"));
    abe.commit(3);
    abe.git(3, "commit", "--amend", "--no-edit", "--date=" + day(-1));
    solve(cloneOf("nat"));
    folder.submit("cal_LATE_8_80_Parser.java", ToyWeek.PARSER);
    before = grade(POLICY, ROSTER, "name,days late\nPat,0");

    Files.move(in.resolve("kim-gh"), in.resolve("kim"));
    Files.delete(rar);
    folder.submit("rae_7_70_work/Parser.java", ToyWeek.PARSER);
    Files.delete(jar);
    Path unpacked = folder.submit("jo/Parser.java", ToyWeek.PARSER);
    Files.setLastModifiedTime(unpacked, FileTime.from(day(-1)));
    una.git(9, "merge", "-s", "ours", "work");
    after =
        grade(
            POLICY + "  days: {abe: 3}",
            ROSTER.replace("7.5", "").replace("Cal,,", "Cal,,2020-02-03 10:00"),
            "name,days late\nNat,1");
  }

  @Test
  void importFiles_haveOnlyTheCertainGrades() {
    assertThat(before.rows).isEqualTo(Map.of("pat", "10", "tara", "10"));
  }

  @ParameterizedTest
  @CsvSource({"kim,10", "max,0", "jo,10", "rae,10", "una,10", "abe,7", "nat,9", "cal,8", "lee,10"})
  void decision_releasesTheRow(String student, String grade) {
    assertThat(before.rows).doesNotContainKey(student);
    assertThat(after.rows).containsEntry(student, grade);
  }

  @Test
  void console_countsTheRows_andSaysHowToDecideEach() {
    assertThat(before.console)
        .isEqualTo(
            """
            The LMS files hold back 10 of 12 rows. Decide each, then grade again:
            - 1 not on the roster: kim-gh
              Rename the submission after its student, add a roster row, or remove it.
            - 3 without a submission: Kim; Max; Jo
              They get 0 once every submission matches the roster.
            - 2 with an unreadable upload: Jo; Rae
              Replace it with a folder that has its sources.
            - 1 with an unmerged branch: Una
              Run git merge -s ours BRANCH in the clone to count it, or delete it.
            - 3 possibly later than graded: Abe; Nat; Cal
              Set accept: or late: days: in the grading file, or add a submitted column.
            - 1 graded in the LMS: Lee
              That grade stays. To replace it, clear its cell in the roster.\
            """);
    assertThat(after.console).isEmpty();
  }

  @Test
  void classPage_givesEachReason() {
    assertThat(before.page)
        .containsSubsequence(
            "Held back",
            "jo.jar is neither",
            "work.rar can&apos;t be read",
            "the branch work may improve 1.4",
            "later commit date than author date",
            "graded code is not committed",
            "Canvas marked it as late",
            "7.5 in the LMS, 10 here");
    assertThat(after.page).doesNotContainIgnoringCase("held back");
  }

  @Test
  void submissions_cannotUseTheLibraryThatReadsTarArchives(@TempDir Path jars) throws IOException {
    CourseModule module = course.taught().getFirst();
    try (var kit = new Kit(module, module.testClasses(), jars)) {
      assertThat(kit.isTaken("org/junit/jupiter/api/Test")).isTrue();
      assertThat(kit.isTaken("com/google/gson/stream/JsonWriter")).isTrue();
      assertThat(kit.isTaken("org/apache/commons/io/file/PathUtils")).isTrue();
      assertThat(kit.isTaken("org/apache/commons/text/StringEscapeUtils")).isTrue();
      assertThat(kit.isTaken("org/apache/commons/lang3/StringUtils")).isTrue();
      assertThat(kit.isTaken("org/apache/commons/compress/archivers/tar/TarFile")).isFalse();
    }
  }

  private static Export grade(String policy, String roster, String extensions) throws IOException {
    folder.write("grading.yaml", policy);
    folder.write("roster.csv", roster);
    folder.write("extensions.csv", extensions);
    List<String> console = folder.grade("week01").summary();
    var rows = new HashMap<String, String>();
    folder
        .readReport("gradebook-blackboard.csv")
        .lines()
        .skip(1)
        .map(line -> line.replace("\"", "").split(",", 2))
        .forEach(cells -> rows.put(cells[0], cells[1]));
    assertThat(folder.readReport("gradebook-moodle.csv")).hasLineCount(rows.size() + 1);
    assertThat(folder.readReport("gradebook-canvas.csv")).hasLineCount(rows.size() + 2);
    return new Export(rows, String.join("\n", console), folder.readReport("index.html"));
  }

  private static StudentClone cloneOf(String name) throws IOException {
    folder.submit(name + "/README.md", "Week 1");
    var clone = new StudentClone(folder.submissions().resolve(name));
    clone.commit(-9);
    return clone;
  }

  private static StudentClone solve(StudentClone clone) {
    String file = ToyCourse.COUNTER.replace("solutions/", "").replace("Counter", "Parser");
    Texts.write(clone.folder().resolve(file), ToyWeek.PARSER);
    return clone;
  }
}
