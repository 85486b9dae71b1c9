package dev.rediscover.grader.grade;

import static dev.rediscover.grader.grade.StudentClone.DUE;
import static dev.rediscover.grader.grade.StudentClone.day;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.Repository;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.report.Hold;
import dev.rediscover.grader.roster.Extensions;
import dev.rediscover.grader.roster.Lateness;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Penalties;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.score.WeekGrade;
import dev.rediscover.grader.submission.CloneHistory;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Chooses among versions of week 5, whose `Ring` has both the core exercise 5.5 and the optional
/// 5.4. An exercise passes if its code calls `solved`, and no file has a syntax error.
/// `EarnedPointsTest` runs real tests instead. Times are days after the deadline.
class VersionGradingTest {
  private static final CourseModule MODULE =
      Course.at(Repository.root()).find("week05").orElseThrow();
  private static final StarterTree TREE = StarterTree.of(MODULE);

  @TempDir Path folder;
  private Path work;
  private StudentClone clone;
  private String policy = "due: " + DUE + "\nlate: {percent-per-day: 10}";

  /// The exercises whose tests ran, once for each version.
  private final List<String> tested = new ArrayList<>();

  @BeforeEach
  void copyStarter() throws IOException {
    work = folder.resolve("in/ann");
    clone = new StudentClone(work);
    for (String name : List.of("FirstShards", "Ring", "Slots", "Maglev")) {
      write(file(name), TREE.starterTexts().get(source(name)), -9);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"sha1", "sha256"})
  void clone_underAPathWithDots_isDatedByItsCommit(String format) throws IOException {
    clone.git(0, "init", "--object-format=" + format);
    String punctual = commitPunctualWork();
    assertCounts("in/../in", punctual, 20);
    clone.git(0, "gc");
    assertCounts("in/../in", punctual, 20);
  }

  @Test
  void lateTidying_costsNothing() throws IOException {
    edit("Ring", "String\\[] copies\\) \\{", "$0 System.out.println();", -9);
    String punctual = commitPunctualWork();
    edit("Ring", "System.out.println\\(\\);", "", 3);
    clone.commit(3);
    edit("Ring", "solved", "tidy(); solved", 4);
    clone.commit(4);

    assertCounts("in", punctual, 20);
    assertThat(tested).containsExactly("5.0", "5.5", "5.5");
  }

  @Test
  void lateCoreExercise_losesOnlyItsOwnPoints() throws IOException {
    solve("Ring", "5.5", 9);
    String punctual = clone.commit(-1);
    solve("FirstShards", "5.0", 9);
    String late = clone.commit(3);

    WeekGrade grade = grade("in");
    assertThat(grade.exercises()).map(grade::points).containsExactly(7.0, 10.0);
    assertThat(grade.late().lines(LatePenalty::describe))
        .containsExactly(
            "5.0: 3 days late (2020-02-04 12:00:00 +00:00, " + late + "): 70% of the points count",
            "5.5: The version that counts: 2020-01-31 12:00:00 +00:00, " + punctual);
    assertThat(tested).containsExactly("5.0", "5.5");
  }

  @Test
  void failingExercise_runsAgainOnlyIfCodeThatItCanUseChanged() throws IOException {
    solve("FirstShards", "5.0", 9);
    edit("FirstShards", "solved", "Own.wrong", 9);
    solve("Ring", "5.5", 9);
    Path helper = file("FirstShards").resolveSibling("Helpers.java");
    Texts.write(helper, "class Own { int size; }");
    for (int i = 0; i < 10; i++) {
      edit("Ring", "solved", "tidy(); solved", 9);
      clone.commit(-2);
    }
    grade("in");
    assertThat(tested).containsExactly("5.0", "5.5");

    tested.clear();
    Texts.write(helper, "class Own { long size; }");
    grade("in");
    assertThat(tested).containsExactly("5.0", "5.5", "5.0");
  }

  @Test
  void versionsBeyondTheTimeLimit_areListedForReview() throws IOException {
    policy = "limits: {total-seconds: 0}";
    commitPunctualWork();
    assertThat(uncounted("in")).isEmpty();
    edit("Ring", "solved", "wrong", 9);

    assertThat(grade("in").points()).isEqualTo(10);
    assertThat(uncounted("in")).singleElement().asString().contains("total-seconds", "2 left");

    policy = "";
    assertThat(grade("in").points()).isEqualTo(20);
    assertThat(uncounted("in")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(doubles = {-0.5, 2})
  void breakingOrDeletingTheWork_costsNothing(double day) throws IOException {
    String punctual = commitPunctualWork();
    edit("Ring", "solved", "wrong", 9);
    clone.commit(day);
    assertRingCounts(punctual);

    TemporaryFiles.delete(work.resolve(MODULE.name()));
    Texts.write(work.resolve("README.md"), "Moved.");
    clone.commit(day);
    assertRingCounts(punctual);
  }

  @Test
  void versionsWithTheSameGradedCode_areTestedOnce() throws IOException {
    solve("FirstShards", "5.0", 9);
    solve("Ring", "5.5", 9);
    edit("Ring", "solved", "wrong", 9);
    clone.commit(-3);
    solve("Slots", "6.1", 9);
    edit("Ring", "\n", "\r\n  // A comment.\r\n\t", 9);
    clone.commit(-2);
    Files.move(work.resolve(MODULE.name()), work.resolve("moved"));

    assertCounts("in", clone.commit(-1), 10);
    assertThat(tested).containsExactly("5.0", "5.5");
  }

  @Test
  void earlierVersion_runsOnlyTheExercisesThatCouldGain() throws IOException {
    solve("FirstShards", "5.0", 9);
    clone.commit(-4);
    solve("Ring", "5.5", 9);
    edit("Ring", "solved", "wrong", 9);
    clone.commit(-3);
    edit("Ring", "wrong", "stillWrong", 9);

    assertCounts("in", clone.commit(-2), 10);
    assertThat(tested).containsExactly("5.0", "5.5", "5.5");
  }

  @Test
  void lateOptionalExercise_losesOnlyItsOwnPoints() throws IOException {
    commitPunctualWork();
    solve("Ring", "5.4", 2);
    clone.commit(2);

    WeekGrade grade = grade("in", "5.4");
    assertThat(grade.exercises()).map(grade::points).containsExactly(10.0, 8.0, 10.0);
    assertThat(grade("in").daysLate()).isZero();
  }

  @Test
  void lateRepairOfAnotherExerciseInTheSameFile_costsNothing() throws IOException {
    edit("Ring", "public Ring with\\(RingNode node\\) \\{", "$0 syntax error;", -9);
    String punctual = commitPunctualWork();
    edit("Ring", "syntax error;", "", 2);
    clone.commit(2);

    assertCounts("in", punctual, 20);
  }

  @Test
  void rebasedCommit_hasNoPenalty_butIsListed() throws IOException {
    commitPunctualWork();
    clone.git(0, "switch", "-c", "course", "HEAD~");
    Texts.write(work.resolve("README.md"), "Week 6");
    clone.commit(1);
    clone.git(0, "switch", "-");
    clone.git(3, "rebase", "course");

    assertUnknown("in", "as after a rebase");
    assertThat(uncounted("in")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'late: {percent-per-day: 10, free-days: 2}', true, true",
    "'late: {percent-per-day: 10, free-days: 3}', true, false",
    "'late: {percent-per-day: 0}', true, false",
    "'late: {percent-per-day: 10}', false, false"
  })
  void lateCommitDate_isADoubtOnlyIfItCouldCostPoints(String late, boolean isDue, boolean isDoubt)
      throws IOException {
    policy = late + (isDue ? "\ndue: " + DUE : "");
    commitPunctualWork();
    clone.git(3, "commit", "--amend", "--no-edit");

    assertThat(grade("in").doubts()).hasSize(isDoubt ? 1 : 0);
  }

  @Test
  void uncommittedEdit_isNoDoubtAfterACommitWithinTheFreeDays() throws IOException {
    policy = "late: {percent-per-day: 10, free-days: 2}\ndue: " + DUE;
    solve("Ring", "5.5", 9);
    clone.commit(1);
    edit("Ring", "solved", "tidy(); solved", 9);

    assertThat(grade("in").points()).isEqualTo(10);
    assertThat(grade("in").doubts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, false"})
  void lateMarkerOfCanvas_isADoubtOnlyWithADeadline(boolean isDue, boolean isDoubt)
      throws IOException {
    policy = "late: {percent-per-day: 10}" + (isDue ? "\ndue: " + DUE : "");
    solve("Ring", "5.5", 0);
    upload("Ring", "ann_LATE_1_5_Ring.java");

    assertThat(grade("lms").doubts()).hasSize(isDoubt ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"-1, 1, 10", "3, 0, 7"})
  void squashedBranch_isListedOnlyIfItWasEarlier(int day, int listed, double points)
      throws IOException {
    clone.commit(-9);
    clone.git(0, "switch", "-c", "work");
    solve("Ring", "5.5", 9);
    clone.commit(day);
    clone.git(0, "switch", "main");
    clone.git(0, "merge", "--squash", "work");
    clone.commit(2.9);
    assertThat(uncounted("in")).hasSize(listed);

    clone.git(9, "merge", "-s", "ours", "work");
    assertThat(uncounted("in")).isEmpty();
    assertThat(grade("in").points()).isEqualTo(points);
  }

  @Test
  void unreadableUpload_isListedOnlyIfPointsAreMissing() throws IOException {
    Texts.write(folder.resolve("lms/ann_1_4_work.rar"), "Rar!");
    solve("Ring", "5.5", 0);
    upload("Ring", "ann_1_5_Ring.java");
    assertThat(uncounted("lms")).singleElement().asString().contains("work.rar");

    solve("FirstShards", "5.0", 0);
    upload("FirstShards", "ann_1_6_FirstShards.java");
    assertThat(uncounted("lms")).isEmpty();
  }

  @Test
  void commitBeforeItsParent_isListed() throws IOException {
    clone.commit(-1);
    solve("FirstShards", "5.0", 9);
    clone.commit(-3);
    solve("Ring", "5.5", 9);
    clone.commit(-2);

    assertUnknown("in", "is dated before a commit that it follows");
  }

  @ParameterizedTest
  @CsvSource({"-3, 0", "-0.001, 1"})
  void clockThatIsTwoMinutesSlow_isADoubtOnlyAtTheDeadline(double day, int doubts)
      throws IOException {
    clone.commit(day);
    solve("Ring", "5.5", 9);
    clone.commit(day - 2.0 / (24 * 60));
    WeekGrade grade = grade("in");
    assertThat(grade.points()).isEqualTo(10);
    assertThat(grade.doubts()).hasSize(doubts);
  }

  /// The deadline is in Berlin, and 03:59 is four hours before it in Tokyo.
  @ParameterizedTest
  @CsvSource({
    "2020-02-02T03:59, '', 10, 1",
    "2020-02-01T20:00, '', 10, 1",
    "2020-02-01T10:58, '', 10, 0",
    "2020-02-03T20:00, '', 8, 1",
    "2020-02-02T03:59, 'free-days: 1', 10, 0",
    "2020-02-02T03:59, 'one-time-zone: true', 9, 0",
    "2020-02-01T20:00, 'one-time-zone: true', 10, 0"
  })
  void zipWithLocalTimes_isADoubtIfItsZoneCouldCostPoints(
      LocalDateTime saved, String setting, double points, int doubts) throws IOException {
    policy = "due: 2020-02-01T23:59:00+01:00\nlate: {percent-per-day: 10, " + setting + "}";
    solve("Ring", "5.5", 0);
    var entry = new ZipEntry("Ring.java");
    entry.setTimeLocal(saved);
    zipRing(folder.resolve("zips/ann.zip"), entry);
    WeekGrade grade = grade("zips");
    assertThat(grade.points()).isEqualTo(points);
    assertThat(grade.doubts()).hasSize(doubts).allMatch(doubt -> doubt.contains("time zone"));
  }

  @Test
  void commitsOfTheCourse_areNotTheStudents() throws Exception {
    clone.commit(-9);
    clone.git(0, "clone", ".", "../../course");
    solve("Ring", "5.5", 9);
    String own = clone.commit(-1);
    Path course = folder.resolve("course");
    var module = new CourseModule(course, MODULE.name(), 5, 6, List.of());
    assertThat(CloneHistory.read(new GitObjects(work.resolve(".git")), module).commits())
        .map(commit -> commit.time().source())
        .containsExactly(own);
  }

  @Test
  void unmergedBranch_isListedOnlyIfItHasGradedCode() throws IOException {
    clone.commit(-9);
    clone.git(0, "switch", "-c", "next-week");
    solve("Slots", "6.1", 9);
    clone.commit(-2);
    clone.git(0, "switch", "-c", "work", "main");
    solve("Ring", "5.5", 9);
    clone.commit(-1);
    clone.git(0, "switch", "main");
    clone.git(0, "clone", ".", "../../cloned/ann");

    assertThat(uncounted("in")).containsExactly("the branch work may improve 5.5");
    assertThat(uncounted("cloned")).containsExactly("the branch origin/work may improve 5.5");
    assertThat(grade("cloned").points()).isZero();

    clone.git(0, "branch", "-D", "work");
    assertThat(uncounted("in")).isEmpty();
  }

  @Test
  void shallowClone_isListedOnlyIfItMayBeLate() throws IOException {
    commitPunctualWork();
    clone.git(0, "clone", "--depth=1", work.toUri().toString(), "../../early/ann");
    solve("Slots", "6.1", 2);
    clone.commit(2);
    clone.git(0, "clone", "--depth=1", work.toUri().toString(), "../../late/ann");

    assertThat(grade("early").doubts()).isEmpty();
    assertUnknown("late", "shallow clone");
  }

  @Test
  void cloneWithoutEvidence_isNeverDatedByItsFiles() throws IOException {
    solve("FirstShards", "5.0", 9);
    clone.commit(-1);
    solve("Ring", "5.5", 3);
    assertUnknown("in", "not committed");

    String blob = clone.git(0, "hash-object", file("FirstShards").toString());
    Files.delete(work.resolve(".git/objects/" + blob.substring(0, 2) + "/" + blob.substring(2)));
    assertUnknown("in", "--filter");
    Texts.write(work.resolve(".git/HEAD"), "1".repeat(40));
    assertUnknown("in", "git cannot read its history (");
    Texts.write(work.resolve(".git/HEAD"), "ref: refs/heads/missing");
    assertUnknown("in", "HEAD names no commit");
    Files.createDirectory(work.resolve(".git/reftable"));
    assertUnknown("in", "--ref-format=files");
    Files.move(work.resolve(".git"), folder.resolve("elsewhere"));
    Texts.write(work.resolve(".git"), "gitdir: ../../elsewhere");
    assertUnknown("in", "does not contain the history");
  }

  @Test
  void folder_isDatedByItsGradedFiles() throws IOException {
    solve("FirstShards", "5.0", -2);
    solve("Ring", "5.5", -1);
    solve("Slots", "6.1", 5);
    assertThat(grade("in").late().byExercise().get("5.5").time()).isEqualTo(day(-1));

    solve("Ring", "5.4", 4);
    assertUnknown("in", "Ring.java also has other work");

    edit("FirstShards", "solved", "tidy(); solved", 2);
    assertThat(grade("in").late().lines(LatePenalty::describe))
        .singleElement()
        .asString()
        .startsWith("5.0: 2 days late (2020-02-03 12:00:00 +00:00, file time of FirstShards.java)");
  }

  @Test
  void copiedFolder_isNotDatedByTheCopy() throws IOException {
    solve("FirstShards", "5.0", -1);
    solve("Ring", "5.5", -1);
    for (Path file : Texts.walk(work)) {
      Files.setLastModifiedTime(file, FileTime.from(day(3)));
    }
    assertUnknown("in", "the time of a copy");
  }

  @Test
  void laterAttempt_countsOnlyWhereItEarnsMore() throws IOException {
    solve("Ring", "5.5", 0);
    upload("Ring", "W_ann_attempt_2020-02-01-10-00-00_Ring.java");
    edit("Ring", "solved", "wrong", 0);
    solve("Ring", "5.4", 0);
    upload("Ring", "W_ann_attempt_2020-02-04-10-00-00_Ring.java");

    WeekGrade grade = grade("lms", "5.4");
    assertThat(grade.exercises()).map(grade::points).containsExactly(0.0, 7.0, 10.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann", "Ann Doe_11_assignsubmission_file"})
  void secondZip_doesNotReplaceABetterOne(String student) throws IOException {
    solve("Ring", "5.5", 0);
    zipRing(folder.resolve("zips/" + student + "/first.zip"), -1);
    edit("Ring", "solved", "tidy(); solved", 0);
    zipRing(folder.resolve("zips/" + student + "/second.zip"), 3);

    assertCounts("zips", "2020-01-31 12:00:00 +00:00, file time of Ring.java", 10);
  }

  private void zipRing(Path zip, int day) throws IOException {
    zipRing(zip, new ZipEntry("Ring.java").setLastModifiedTime(FileTime.from(day(day))));
  }

  private void zipRing(Path zip, ZipEntry entry) throws IOException {
    Files.createDirectories(zip.getParent());
    try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
      out.putNextEntry(entry);
      out.write(Texts.read(file("Ring")).getBytes(StandardCharsets.UTF_8));
    }
  }

  /// Hands in the current text of a class under the name that an LMS gives it.
  private void upload(String name, String download) {
    Texts.write(folder.resolve("lms/" + download), Texts.read(file(name)));
  }

  private void assertCounts(String submissions, String version, double points) {
    WeekGrade grade = grade(submissions);
    assertThat(grade.points()).isEqualTo(points);
    assertThat(grade.late().lines(LatePenalty::describe))
        .singleElement()
        .asString()
        .startsWith("The version that counts: ")
        .endsWith(version);
    assertThat(grade.doubts()).isEmpty();
  }

  private void assertRingCounts(String version) {
    WeekGrade grade = grade("in");
    assertThat(grade.points()).isEqualTo(20);
    assertThat(grade.late().byExercise().get("5.5").basis()).endsWith(version);
  }

  private void assertUnknown(String submissions, String reason) {
    WeekGrade grade = grade(submissions);
    assertThat(grade.points()).isEqualTo(20);
    assertThat(grade.doubts()).singleElement().asString().contains(reason);
  }

  /// Grades 5.0, 5.5 and the optional exercises.
  private WeekGrade grade(String submissions, String... optional) {
    return outcome(submissions, optional).grade();
  }

  private List<String> uncounted(String submissions) {
    return outcome(submissions).uncounted().stream().map(Hold::detail).toList();
  }

  private VersionGrading.Outcome outcome(String submissions, String... optional) {
    Settings settings = Settings.read(Texts.write(folder.resolve("policy.yaml"), policy));
    Submission ann = Submission.in(folder.resolve(submissions), settings.zone()).getFirst();
    var ids = new HashSet<>(List.of("5.0", "5.5"));
    ids.addAll(List.of(optional));
    var lateness = new Lateness(settings, Roster.of(List.of(ann)), Extensions.NONE);
    Submission.Sources submitted = ann.sources(MODULE);
    var history = new Versions(MODULE, TREE, submitted, ids);
    return new VersionGrading(history, time -> lateness.of(ann, MODULE, time))
        .grade(submitted, ids, this::test, settings.limits().totalSeconds());
  }

  /// Stands in for the tests, and gives ten points for each exercise that passes.
  private WeekGrade test(Submission.Sources version, Set<String> ids, String position) {
    String code = String.join("", version.files().values());
    var exercises = new ArrayList<ExerciseGrade>();
    for (String id : ids.stream().sorted().toList()) {
      tested.add(id);
      boolean passes = code.contains("solved(" + id + ")") && !code.contains("syntax error");
      var result = new TestResult("Test#test", passes ? Verdict.PASSED : Verdict.WRONG, "", "", 1);
      exercises.add(ExerciseGrade.of(id, 10, List.of(result), 0));
    }
    return new WeekGrade("week", 1, exercises, "", version.notes(), Penalties.NONE);
  }

  /// The files get the time of a late download.
  private String commitPunctualWork() throws IOException {
    clone.commit(-9);
    solve("FirstShards", "5.0", 9);
    solve("Ring", "5.5", 9);
    return clone.commit(-1);
  }

  private void solve(String name, String id, int day) throws IOException {
    String placeholder = "throw new UnsupportedOperationException\\(\\s*\"exercise " + id + ":.*";
    edit(name, placeholder, "solved(" + id + ");", day);
  }

  private void edit(String name, String regex, String replacement, int day) throws IOException {
    String text = Texts.read(file(name));
    assertThat(text).containsPattern(regex);
    write(file(name), text.replaceAll(regex, replacement), day);
  }

  private static void write(Path file, String text, int day) throws IOException {
    Texts.write(file, text);
    Files.setLastModifiedTime(file, FileTime.from(day(day)));
  }

  private Path file(String name) {
    return work.resolve(MODULE.name() + "/src/main/java/" + source(name));
  }

  private static String source(String name) {
    return TREE.starterTexts().keySet().stream()
        .filter(path -> path.endsWith("/" + name + ".java"))
        .findFirst()
        .orElseThrow();
  }
}
