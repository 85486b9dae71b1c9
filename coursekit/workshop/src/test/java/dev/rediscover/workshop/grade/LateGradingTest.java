package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import dev.rediscover.workshop.roster.Extensions;
import dev.rediscover.workshop.roster.Lateness;
import dev.rediscover.workshop.roster.Roster;
import dev.rediscover.workshop.score.ExerciseGrade;
import dev.rediscover.workshop.score.ExerciseGrade.State;
import dev.rediscover.workshop.score.Penalties;
import dev.rediscover.workshop.score.Settings;
import dev.rediscover.workshop.score.WeekGrade;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Dates week 5, whose `Ring` has both the core exercise 5.5 and the optional 5.4. Times are days
/// after the deadline.
class LateGradingTest {
  private static final Instant DUE = Instant.parse("2020-02-01T12:00:00Z");
  private static final CourseModule MODULE =
      Course.at(Repository.root()).find("week05").orElseThrow();
  private static final StarterTree TREE = StarterTree.of(MODULE);

  @TempDir Path folder;
  private Path work;

  @BeforeEach
  void copyStarter() throws IOException {
    work = folder.resolve("in/ann");
    for (String name : List.of("FirstShards", "Ring", "Slots", "Maglev")) {
      write(file(name), TREE.starterTexts().get(source(name)), -9);
    }
    Texts.write(folder.resolve("policy.yaml"), "due: " + DUE + "\nlate: {percent-per-day: 10}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sha1", "sha256"})
  void clone_underAPathWithDots_isDatedByItsCommit(String format) throws Exception {
    git(0, "init", "--object-format=" + format);
    commitPunctualWork();
    assertThat(grade("in/../in").late().core().time()).isEqualTo(day(-1));
    git(0, "gc");
    assertThat(grade("in/../in").late().core().time()).isEqualTo(day(-1));
  }

  @Test
  void laterChangesToOtherCode_costNothing() throws Exception {
    commitPunctualWork();
    solve("Slots", "6.1", 2);
    edit("Ring", "solved\\(\\);", "// A comment.\r\n solved( );", 2);
    edit("FirstShards", "solved", "debug", 2);
    commit(2);
    edit("FirstShards", "debug", "solved", 3);
    Files.move(work.resolve(MODULE.name()), work.resolve("moved"));
    commit(3);

    assertThat(grade("in").late().core().time()).isEqualTo(day(-1));
  }

  @Test
  void lateOptionalExercise_losesOnlyItsOwnPoints() throws Exception {
    commitPunctualWork();
    solve("Ring", "5.4", 2);
    commit(2);

    WeekGrade grade = grade("in", "5.4");
    assertThat(grade.exercises()).map(grade::points).containsExactly(10.0, 10.0, 8.0);
    assertThat(grade("in").daysLate()).isZero();
  }

  @Test
  void laterHelperOfAnotherExercise_thatOnlySharesAName_costsNothing() throws Exception {
    edit("Ring", "String\\[] copies\\) \\{", "$0 new java.util.HashSet<>().add(hash);", -9);
    commitPunctualWork();
    edit("Ring", "public Ring with\\(RingNode node\\) \\{", "void add() {} $0 add();", 2);
    solve("Ring", "5.4", 2);
    commit(2);

    assertUnknown("in", "added later for another exercise");
    WeekGrade grade = grade("in", "5.4");
    assertThat(grade.exercises()).map(grade::points).containsExactly(10.0, 10.0, 8.0);
  }

  @Test
  void sharedHelper_mayChangeItsAccessButNotItsCode() throws Exception {
    edit("Ring", "(copies|with\\(RingNode node)\\) \\{", "$0 help();", -9);
    edit("Ring", "public Circle circle", "private void help() { first(); } $0", -9);
    commitPunctualWork();
    edit("Ring", "private (void help|final int racks)", "protected $1", 2);
    edit("FirstShards", "private ", "", 2);
    commit(2);
    assertThat(grade("in").late().core().time()).isEqualTo(day(-1));

    edit("Ring", "first\\(", "second(", 3);
    commit(3);
    assertThat(grade("in").daysLate()).isEqualTo(3);
  }

  @Test
  void lateWork_underTheUpdatersSubject_isLate() throws Exception {
    commitPunctualWork();
    edit("Ring", "solved", "corrected", 3);
    git(3, "commit", "-am", "Update the course");

    assertThat(grade("in").late().core().describe())
        .isEqualTo(
            "3 days late (2020-02-04 12:00:00 +00:00, commit %s): 70%% of the points count",
            git(0, "rev-parse", "--short=9", "HEAD"));
  }

  @Test
  void update_thatChangesASolvedMethod_isNotWorkUnlessAmended() throws Exception {
    commitPunctualWork();
    git(0, "switch", "-c", "course", "HEAD~");
    edit("Ring", "throw new Unsupported", "check(); $0", 1);
    commit(1);
    git(0, "switch", "-");
    git(2, "merge", "--no-commit", "--strategy=ours", "course");
    edit("Ring", "solved|throw new Unsupported", "check(); $0", 2);
    commit(2);
    assertThat(grade("in").late().core().time()).isEqualTo(day(-1));

    edit("Ring", "solved", "corrected", 4);
    git(4, "commit", "-a", "--amend", "--no-edit");
    assertThat(grade("in").daysLate()).isEqualTo(4);
  }

  @Test
  void lateHelper_inTheGivenRoot_isLate() throws Exception {
    edit("FirstShards", "throw new Unsupported", "Own.help(); $0", -9);
    commitPunctualWork();
    write(
        work.resolve(MODULE.name() + "/src/given/java/Own.java"),
        "class Own { void help() {} }",
        5);
    commit(5);

    assertThat(grade("in").daysLate()).isEqualTo(5);
  }

  @Test
  void shallowClone_isListedOnlyIfItMayBeLate() throws Exception {
    commitPunctualWork();
    git(0, "clone", "--depth=1", work.toUri().toString(), "../../early/ann");
    solve("Slots", "6.1", 2);
    commit(2);
    git(0, "clone", "--depth=1", work.toUri().toString(), "../../late/ann");

    assertThat(grade("early").late().doubts()).isEmpty();
    assertUnknown("late", "shallow clone");
  }

  @Test
  void cloneWithoutEvidence_isNeverDatedByItsFiles() throws Exception {
    commitPunctualWork();
    edit("Ring", "solved", "corrected", 3);
    assertUnknown("in", "not committed");
    Texts.write(work.resolve(".git/HEAD"), "1".repeat(40));
    assertUnknown("in", "git cannot read its history (");
    Texts.write(work.resolve(".git/HEAD"), "ref: refs/heads/missing");
    assertUnknown("in", "HEAD names no commit");
    Files.move(work.resolve(".git"), folder.resolve("elsewhere"));
    Texts.write(work.resolve(".git"), "gitdir: ../../elsewhere");
    assertUnknown("in", "does not contain the history");
  }

  @Test
  void folder_isDatedByItsGradedFiles() throws IOException {
    solve("Ring", "5.5", -1);
    solve("Slots", "6.1", 5);
    assertThat(grade("in").late().core().time()).isEqualTo(day(-1));

    solve("Ring", "5.4", 4);
    assertUnknown("in", "Ring.java also has other work");

    solve("FirstShards", "5.0", 2);
    assertThat(grade("in").late().core().describe())
        .startsWith("2 days late (2020-02-03 12:00:00 +00:00, file time of FirstShards.java)");
  }

  @Test
  void copiedFolder_isNotDatedByTheCopy() throws IOException {
    solve("Ring", "5.5", -1);
    for (Path file : Texts.walk(work)) {
      Files.setLastModifiedTime(file, FileTime.from(day(3)));
    }
    assertUnknown("in", "the time of a copy");
  }

  @Test
  void laterAttempt_isLateOnlyForWhatItChanges() throws IOException {
    solve("Ring", "5.5", 0);
    Texts.write(
        folder.resolve("lms/W_ann_attempt_2020-02-01-10-00-00_Ring.java"),
        Texts.read(file("Ring")));
    solve("Ring", "5.4", 0);
    Texts.write(
        folder.resolve("lms/W_ann_attempt_2020-02-04-10-00-00_Ring.java"),
        Texts.read(file("Ring")));

    WeekGrade grade = grade("lms", "5.4");
    assertThat(grade.exercises()).map(grade::points).containsExactly(10.0, 10.0, 7.0);
  }

  private void assertUnknown(String submissions, String reason) {
    WeekGrade grade = grade(submissions);
    assertThat(grade.points()).isEqualTo(20);
    assertThat(grade.late().doubts()).singleElement().asString().contains(reason);
  }

  /// Applies the policy to ten points for each of 5.0, 5.5 and the optional exercises.
  private WeekGrade grade(String submissions, String... optional) {
    Settings settings = Settings.read(folder.resolve("policy.yaml"));
    List<Submission> all = Submission.in(folder.resolve(submissions), settings.zone());
    List<ExerciseGrade> exercises =
        Stream.concat(Stream.of("5.0", "5.5"), Stream.of(optional))
            .map(id -> new ExerciseGrade(id, State.DONE, 10, 10, List.of(), Optional.empty()))
            .toList();
    var grade = new WeekGrade("week 5", 1, exercises, "", List.of(), Penalties.NONE);
    return new LateGrading(MODULE, TREE, new Lateness(settings, Roster.of(all), Extensions.NONE))
        .apply(grade, all.getFirst(), all.getFirst().sources(MODULE));
  }

  /// The files get the time of a late download.
  private void commitPunctualWork() throws Exception {
    if (!Files.exists(work.resolve(".git"))) {
      git(0, "init");
    }
    commit(-9);
    solve("FirstShards", "5.0", 9);
    solve("Ring", "5.5", 9);
    commit(-1);
  }

  private void solve(String name, String id, int day) throws IOException {
    edit(
        name,
        "throw new UnsupportedOperationException\\(\\s*\"exercise " + id + ":.*",
        "solved();",
        day);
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

  private static Instant day(int day) {
    return DUE.plus(Duration.ofDays(day));
  }

  private void commit(int day) throws Exception {
    git(day, "add", "--all");
    git(day, "commit", "-m", "Work");
  }

  private String git(int day, String... arguments) throws Exception {
    var command =
        new ArrayList<>(List.of("git", "-c", "user.name=A", "-c", "user.email=a@localhost"));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(work.toFile()).redirectErrorStream(true);
    builder.environment().put("GIT_COMMITTER_DATE", day(day).toString());
    builder.environment().put("GIT_AUTHOR_DATE", day(day).toString());
    Process git = builder.start();
    String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return output.strip();
  }
}
