package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassChoice;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.ClassReleases;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.retired.RetiredPolicy;
import dev.rediscover.lessons.update.Update;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.PointLists;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.variant.ClassCopy;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A handout of an earlier release takes the next release, and so does its clone.
///
/// Each `released/VERSION/handout.bundle` is a git bundle of the repository that [HandoutCommand]
/// wrote for `-Dweek=1 -Dcohort=autumn-27 -Dhandout.url=../handout`, with
/// `-Dhandout.references=needed` since 1.2.0 and `-Dweek=3` since 1.3.0. To keep each bundle small,
/// files were removed from its only commit with `git rm` and `git commit --amend --no-edit`.
/// The commit message and these files remain as they were written:
///
/// - the files at the root, `.mvn`, `.github` and `coursekit/handout.properties`;
/// - week 1's POM and starters, and in 1.1.0 its outlines and compiled reference;
/// - the sources of the learner tools, because a clone updates itself with its own version of them.
///   In 1.2.0, these are only `desk`, `build`, `source` and `ExerciseId`, and 1.3.0 adds `update`;
/// - in 1.3.0, the retired starters and their page;
/// - since 1.4.0, the package `history`, and the lists of points and retired exercises.
///
/// Never regenerate them with a newer build.
@Timeout(900)
class ReleasedHandoutTest {
  private static final String STORE =
      "week01-cache/src/main/java/dev/rediscover/store/FirstStore.java";
  private static final String RECORDS =
      "week01-cache/src/given/java/dev/rediscover/store/Records.java";
  private static final String OWN = "week01-cache/src/main/java/dev/rediscover/bytes/Own.java";
  private static final String UPDATE =
      "coursekit/lessons/src/main/java/dev/rediscover/lessons/desk/Update.java";
  private static final String PLACEHOLDER = "throw new UnsupportedOperationException\\([^;]*\\);";

  private static Course course;

  @TempDir private Path folder;

  @BeforeAll
  static void createCohort(@TempDir Path copy) throws Exception {
    TestShell.require("git");
    course = CourseCopy.in(copy);
    assertThat(ClassCopy.write(course, "autumn-27", _ -> {})).isEmpty();
    assertThat(RetiredPolicy.read(copy).entries()).isEmpty();
  }

  /// The tests share one copy of the course, but each stands for an upgrade in a fresh clone.
  @AfterEach
  void forgetTheClass() {
    Texts.write(course.root().resolve(RetiredPolicy.FILE), "");
    Texts.write(course.root().resolve(ClassPoints.FILE), "");
  }

  @ParameterizedTest
  @CsvSource({
    "1.1.0, 1, true, main, true",
    "1.2.0, 1, false, main, true",
    "1.3.0, 3, false, given, true",
    "1.4.0, 3, false, given, false",
    "1.5.0, 3, false, given, false"
  })
  void nextReleaseReachesAStudentWhoKeepsAllWork(
      String release, int week, boolean hasAllReferences, String givenRoot, boolean commitsNotes)
      throws Exception {
    TestShell handout = handoutOf(release);
    String released = handout.git("rev-parse", "HEAD");
    var repository = new HandoutRepository(handout.folder());
    assertThat(repository.settings())
        .contains(new HandoutSettings(week, "autumn-27", "../handout", hasAllReferences));

    ClassPoints points =
        Files.exists(handout.folder().resolve(ClassPoints.FILE))
            ? pointsIn(handout.folder())
            : ClassChoice.pointsOf(course.root(), "1.3.0");

    TestShell student = cloneOf("handout", "student");
    Path store = student.folder().resolve(STORE);
    Texts.write(store, Texts.read(store).replaceFirst(PLACEHOLDER, "values.put(key, value);"));
    student.commitAll("Solve half of 1.0");
    String committed = student.git("rev-parse", "HEAD");
    Texts.write(store, Texts.read(store).replaceFirst(PLACEHOLDER, "return values.get(key);"));
    Texts.write(student.folder().resolve("notes.md"), "Not committed");
    Path records = student.folder().resolve(RECORDS.replace("given", givenRoot));
    Texts.write(records, Texts.read(records).replace("int live;", "int live;\n  int mine;"));
    Texts.write(student.folder().resolve(OWN), "package dev.rediscover.bytes; class Own {}");

    new HandoutCommand(course, _ -> {}).run(handout.folder(), String.valueOf(week + 1), "", "", "");

    assertThat(handout.git("log", "--format=%P")).isEqualTo(released);
    assertThat(repository.settings())
        .contains(new HandoutSettings(week + 1, "autumn-27", "../handout", hasAllReferences));

    String output = student.succeed("\"$JAVA_HOME/bin/java\" " + UPDATE + " .");
    output += String.join("\n", Update.finish(student.folder()));

    assertThat(output).contains("Updated to the version").doesNotContain(" ! ");
    assertThat(Texts.read(store)).contains("values.put(key, value);", "return values.get(key);");
    assertThat(student.folder().resolve("notes.md")).hasContent("Not committed");
    assertThat(student.folder().resolve("week02-ttl-lru/week2/README.md")).exists();
    assertThat(Files.exists(student.folder().resolve("final/" + HandoutLayout.COMPILED)))
        .as("the student has the finished server")
        .isEqualTo(hasAllReferences);
    assertThat(student.git("rev-list", "HEAD").lines()).contains(committed);
    assertThat(student.git("diff", "--name-only", handout.git("rev-parse", "HEAD")).lines())
        .containsExactlyElementsOf(
            commitsNotes ? List.of("notes.md", RECORDS, OWN, STORE) : List.of(RECORDS, OWN, STORE));
    assertThat(student.folder().resolve(RECORDS)).content().contains("int mine;");
    assertThat(student.git("ls-files", "retired", "coursekit/retired")).isEmpty();
    assertThat(RetiredPolicy.read(course.root()).entries()).isEmpty();
    assertThat(List.of(pointsIn(student.folder()), pointsIn(course.root()))).containsOnly(points);
    assertThat(
            List.of(
                ClassChoice.of(student.folder()).releases(),
                ClassChoice.of(course.root()).releases()))
        .containsOnly(
            ClassReleases.of(each -> each <= week ? release : CheckHistory.COURSE.current()));
  }

  private static ClassPoints pointsIn(Path repository) {
    return ClassPoints.read(repository.resolve(ClassPoints.FILE));
  }

  @Test
  void classKeepsItsPointsAndCorePath_untilTheInstructorAsksForTheCurrentOnes() throws Exception {
    Path handout = handoutOf("1.3.0").folder();
    Path week = handout.resolve("week07-raft/week7");
    var command = new HandoutCommand(course, _ -> {});

    command.run(handout, "7", "", "", "");

    assertThat(pointsIn(handout).entries()).containsEntry("7.6", new ClassPoints.Entry(3, false));
    assertThat(week.resolve("7.6-prevote-and-checkquorum.md")).content().contains("minutes (core)");
    assertThat(week.resolve("README.md"))
        .content()
        .contains("checkquorum.md) | core |")
        .containsOnlyOnce("Your class has its own core path");

    Texts.write(course.root().resolve(ClassPoints.FILE), ClassPoints.CURRENT);
    command.run(handout, "", "", "", "");

    ClassPoints chosen = pointsIn(handout);
    assertThat(chosen).isEqualTo(PointLists.current(course.root()));
    assertThat(chosen.points("7.2", 0)).isGreaterThan(2 * chosen.points("7.3", 0));
    assertThat(week.resolve("README.md")).content().contains("checkquorum.md) | optional |");

    assertThat(ClassChoice.of(handout).releases().byWeek()).startsWith("1.3.0");

    Texts.write(course.root().resolve(ClassPoints.FILE), "checks 1.4.0");
    command.run(handout, "", "", "", "");

    // The next upgrade, in a fresh clone.
    forgetTheClass();
    command.run(handout, "8", "", "", "");

    assertThat(List.of(pointsIn(handout), pointsIn(course.root()))).containsOnly(chosen);
    assertThat(
            List.of(ClassChoice.of(handout).releases(), ClassChoice.of(course.root()).releases()))
        .containsOnly(
            ClassReleases.of(each -> each <= 3 ? "1.4.0" : CheckHistory.COURSE.current()));
  }

  @Test
  void classKeepsOnlyTheRetiredExercisesThatItBeganOn() throws Exception {
    TestShell handout = handoutOf("1.2.0");
    // As if that release had included week 3.
    CourseModule week = course.find("week03").orElseThrow();
    Path sources = handout.folder().resolve(week.name() + "/src/main/java");
    week.retired()
        .starters()
        .forEach((path, file) -> Texts.write(sources.resolve(path), Texts.read(file)));
    handout.git("add", "--all");
    handout.git("commit", "--quiet", "--amend", "--no-edit");
    TestShell student = cloneOf("handout", "student");

    new HandoutCommand(course, _ -> {}).run(handout.folder(), "7", "autumn-27", "", "");

    assertThat(handout.folder().resolve(week.show(week.retired().home()) + "/src/starter/java"))
        .isNotEmptyDirectory();
    assertThat(handout.git("ls-files", "coursekit/retired/week07-raft", "*/retired.zip")).isEmpty();
    assertThat(RetiredPolicy.read(course.root()).entries()).containsExactly(week.name());
    assertThat(RetiredPolicy.read(handout.folder()).entries()).containsExactly(week.name());
    assertThat(course.taught())
        .as("what the next upgrade finds")
        .extracting(CourseModule::name)
        .filteredOn(new HandoutRepository(handout.folder()).retired(course)::beganOn)
        .containsExactly(week.name());
    checkZipOfAnUnfinishedUpdate(student, week);
  }

  private void checkZipOfAnUnfinishedUpdate(TestShell student, CourseModule week) throws Exception {
    Path sources = student.folder().resolve(week.name() + "/src/main/java");
    var solved = new TreeMap<String, String>();
    week.retiredSolutions().forEach((path, file) -> solved.put(path, Texts.read(file)));
    solved.forEach((path, text) -> Texts.write(sources.resolve(path), text));

    student.succeed("\"$JAVA_HOME/bin/java\" " + UPDATE + " .");

    for (String contents :
        List.of(week.name(), "-C " + week.name() + " src", "-C " + week.name() + "/src .")) {
      student.succeed("\"$JAVA_HOME/bin/jar\" cMf ../work.zip " + contents);
      assertThat(new Submission("ann", folder.resolve("work.zip")).sources(week).files())
          .as(contents)
          .containsAllEntriesOf(solved);
    }
    Update.finish(student.folder());
    assertThat(solved)
        .isNotEmpty()
        .allSatisfy((path, text) -> assertThat(sources.resolve(path)).hasContent(text));
    assertThat(student.git("diff", "--name-only", "upstream/main").lines()).hasSize(solved.size());
  }

  private TestShell handoutOf(String release) throws Exception {
    String fixture = "/released/" + release + "/handout.bundle";
    try (InputStream bundle = getClass().getResourceAsStream(fixture)) {
      Files.copy(bundle, folder.resolve("handout.bundle"));
    }
    return cloneOf("handout.bundle", "handout");
  }

  private TestShell cloneOf(String source, String name) {
    new TestShell(folder).git("clone", "--quiet", "--branch", "main", source, name);
    return new TestShell(folder.resolve(name));
  }
}
