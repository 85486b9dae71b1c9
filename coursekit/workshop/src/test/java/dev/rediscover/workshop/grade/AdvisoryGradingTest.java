package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.AdvisoryChecks;
import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.SharedRaft;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.lessons.worker.TestResult;
import dev.rediscover.lessons.worker.TestResult.Verdict;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Origin;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvisoryGradingTest {
  private static final Path COURSE = Path.of("../..");
  private static final List<String> TESTS = List.of("first", "second", "tightened", "added");
  private static final CheckHistory HISTORY =
      CheckHistory.parse(
          List.of(
              "release 1",
              "release 2",
              "tightened 1.1 T#tightened",
              "added 1.1 T#added",
              "removed 1.1 T#removed"));

  @ParameterizedTest
  @CsvSource({
    "1, PASSED PASSED WRONG TIMED_OUT, DONE, 12",
    "1, PASSED PASSED NOT_DONE SKIPPED, DONE, 12",
    "1, PASSED WRONG WRONG WRONG, WRONG, 9",
    "1, PASSED NOT_DONE NOT_DONE NOT_DONE, NOT_STARTED, 6",
    "1, WRONG WRONG WRONG PASSED, WRONG, 0",
    "1, NOT_DONE NOT_DONE NOT_DONE NOT_DONE, NOT_STARTED, 0",
    "2, PASSED PASSED WRONG WRONG, WRONG, 6"
  })
  void onlyTheChecksOfTheClassCount(
      String release, String verdicts, ExerciseGrade.State state, double points) {
    var scoring =
        new AdvisoryGrading(new AdvisoryChecks(HISTORY, ClassReleases.of(_ -> release)), 100);
    var results = new ArrayList<TestResult>();
    for (String verdict : verdicts.split(" ", -1)) {
      results.add(
          new TestResult(
              "toy.T#" + TESTS.get(results.size()), Verdict.valueOf(verdict), "1.1", "why", 1));
    }

    ExerciseGrade grade = scoring.grade("1.1", 12, results, false);

    assertThat(grade.state()).isEqualTo(state);
    assertThat(grade.points()).isEqualTo(points);
    assertThat(scoring.advice(grade, results).isPresent())
        .isEqualTo(state == ExerciseGrade.State.DONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | 0",
        "fail(answer); | 6",
        "throw new UnsupportedOperationException(\"exercise 4.2: handle\"); | 0"
      })
  void ownSolutionOfAGivenStep_keepsItsPartialCredit(String code, double points) {
    CourseModule week = Course.at(COURSE).find("week03").orElseThrow();
    StarterTree tree = StarterTree.of(week);
    var files = new TreeMap<>(tree.starterTexts());
    files.replaceAll((_, text) -> text.replaceFirst("private void answered\\(.*", "$0" + code));
    var sources = new Sources(files, Origin.NONE, List.of());
    boolean isSolved = new Versions(week, tree, sources, Set.of()).solvesGivenStep("4.2", sources);
    var scoring = new AdvisoryGrading(new AdvisoryChecks(HISTORY, ClassReleases.of(_ -> "1")), 100);
    var results = List.of(new TestResult("toy.T#first", Verdict.NOT_DONE, "1.1", "why", 1));

    assertThat(scoring.grade("1.1", 12, results, isSolved).points()).isEqualTo(points);
  }

  @Test
  @Timeout(600)
  void putThatClearsTheTtlFirst_keepsItsPoints_untilTheInstructorOptsIn(@TempDir Path root)
      throws IOException {
    var folder = new GradingFolder(root);
    for (String tree :
        List.of("week01-cache/src", "week01-cache/week1", "solutions/week01-cache")) {
      copy(COURSE.resolve(tree), folder.course().resolve(tree));
    }
    for (String pom : List.of("pom.xml", "week01-cache/pom.xml")) {
      Texts.write(folder.course().resolve(pom), Texts.read(COURSE.resolve(pom)));
    }
    Path work = folder.submissions().resolve("ann/week01-cache/src/main/java");
    copy(COURSE.resolve("solutions/week01-cache/src/main/java"), work);
    Path keyspace = work.resolve("dev/rediscover/store/Keyspace.java");
    Texts.write(
        keyspace,
        Texts.read(keyspace)
            .replace(
                "int handle = write(find(key), key, value);",
                "requireLength(value.length()); int old = find(key);"
                    + " if (old != NONE) { expiry.clear(old); }"
                    + " int handle = write(old, key, value);"));
    Texts.write(folder.policy(), "limits: {test-seconds: 120, runs: 1}");
    Path list = folder.course().resolve(ClassPoints.FILE);
    Texts.write(list, "1.4 4 core\n# Checks of week 1: 1.3.0\n");

    assertThat(folder.grade("1").lines())
        .contains("ann 1.4 DONE 4.0/4.0")
        .anyMatch(line ->
            line.matches("ann notes: .*1.4: advice.*put_duringASnapshot_letsItSaveTheOldTtl.*"));

    Texts.write(list, Texts.read(list) + "checks 1.4.0\n");
    GradingFolder.Outcome again = folder.grade("1");

    assertThat(again.lines()).as("the folder keeps its rules").contains("ann 1.4 DONE 4.0/4.0");
    assertThat(again.output()).as("the results are cached").doesNotContain("running its tests");

    TemporaryFiles.delete(folder.report());

    assertThat(folder.grade("1").lines())
        .contains("ann 1.4 WRONG 0.0/4.0")
        .noneMatch(line -> line.contains("advice"));
  }

  @Test
  @Timeout(600)
  void serverThatTrimsItsArguments_passesTheStagesOfAnOlderClass(@TempDir Path root)
      throws IOException {
    Course course = Course.at(COURSE);
    CourseModule project = CourseModule.project(course.root());
    Path work = root.resolve("in/ann/exercises/project/src/main/java");
    project
        .solutionSources()
        .forEach((path, file) ->
            Texts.write(
                work.resolve(path),
                Texts.read(file).replace("return body;", "return body.strip();")));
    Texts.write(
        work.resolve("dev/rediscover/consensus/CommitGuard.java"),
        Texts.read(COURSE.resolve(SharedRaft.GUARD_SOURCE)));
    Texts.write(root.resolve("grading.yaml"), "limits: {test-seconds: 90}");
    ClassRules rules = ClassRules.of(ReleasedClass.withChoice("release 1", root));
    var run =
        new Assignment(List.of(project), 0, "p2.2"::equals, rules)
            .run(course, Settings.read(root.resolve("grading.yaml")), "", root.resolve("report"));
    var quiet = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);

    WeekGrade grade = run.grade(root.resolve("in"), 1, quiet, false).getFirst().weeks().getFirst();

    assertThat(grade.exercises())
        .extracting(ExerciseGrade::state)
        .containsExactly(ExerciseGrade.State.DONE);
    assertThat(grade.notes())
        .anyMatch(note -> note.matches("(?s)p2.2: advice.*request_splitAtEveryByte.*expected.*"));
  }

  private static void copy(Path from, Path to) {
    Fingerprint.files(from)
        .forEach(file -> FileBytes.write(to.resolve(from.relativize(file)), FileBytes.read(file)));
  }
}
