package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.CheckHistory;
import dev.rediscover.lessons.ClassPoints;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.retired.RetiredPolicy;
import dev.rediscover.workshop.course.Course;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandoutRepositoryTest {
  @TempDir private Path folder;

  private boolean release(int week, String... emptyFiles) {
    var files = new TreeMap<String, byte[]>();
    for (String path : emptyFiles) {
      files.put(path, new byte[0]);
    }
    Map.of(
            HandoutLayout.PROPERTIES,
            new HandoutSettings(week, "autumn", "C:\\new\\class", true).text(),
            "course",
            "",
            "serve",
            "",
            "compare",
            "",
            "README.md",
            "Week " + week + "\n",
            "only-in-week-" + week,
            "")
        .forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
    return new HandoutRepository(folder).release(files, "Release week " + week);
  }

  @Test
  void historyShowsWhichVersionFirstReleasedEachWeek(@TempDir Path shallow) {
    ClassPoints older = ClassPoints.parse("1.1 3 core");
    releaseWith("1.2.0", 2, "");
    releaseWith("1.3.0", 2, "");
    releaseWith("1.3.0", 3, "");
    releaseWith("1.4.0", 5, "1.1 3 core");

    assertThat(new HandoutRepository(folder).releases(older).byWeek())
        .startsWith(
            "1.2.0", "1.2.0", "1.2.0", "1.3.0", "1.4.0", "1.4.0", CheckHistory.COURSE.current());
    new TestShell(shallow).git("clone", "--quiet", "--depth=1", folder.toUri().toString(), ".");
    assertThatThrownBy(() -> new HandoutRepository(shallow).releases(older))
        .hasMessageContaining("git fetch --unshallow");
  }

  @Test
  void firstReleaseWithTheOlderPoints_isOfAClassThatWasAlreadyRunning() {
    releaseWith("1.4.0", 1, "1.1 3 core");
    releaseWith("1.4.0", 2, "1.1 3 core");

    assertThat(new HandoutRepository(folder).releases(ClassPoints.parse("1.1 3 core")).byWeek())
        .startsWith("1", "1", "1.4.0");
  }

  private void releaseWith(String version, int week, String points) {
    var files = new TreeMap<String, byte[]>();
    List.of("course", "serve", "compare").forEach(path -> files.put(path, new byte[0]));
    Map.of(
            HandoutLayout.PROPERTIES,
            new HandoutSettings(week, "", "", true).text(),
            ClassPoints.FILE,
            points,
            "pom.xml",
            "<version>" + version + "</version>")
        .forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
    new HandoutRepository(folder).release(files, "Release week " + week);
  }

  @Test
  void historyShowsWhichRetiredExercisesTheClassBeganOn(@TempDir Path shallow) {
    Course course = Course.at(CourseCopy.ORIGINAL);
    String log = "/java/dev/rediscover/persistence/LogFile.java";
    // Week 3 as in release 1.2.0, and then all weeks as in 1.3.0.
    release(3, "week03-replication/src/main" + log);
    release(
        8,
        "week03-replication/src/given" + log,
        "retired/week03-replication/src/starter" + log,
        "retired/week07-raft/src/starter/java/dev/rediscover/raft/Election.java");

    assertThat(course.taught())
        .extracting(CourseModule::name)
        .filteredOn(new HandoutRepository(folder).retired(course)::beganOn)
        .containsExactly("week03-replication");

    new TestShell(shallow).git("clone", "--quiet", "--depth=1", folder.toUri().toString(), ".");
    assertThatThrownBy(() -> new HandoutRepository(shallow).retired(course))
        .hasMessageContaining("git fetch --unshallow");
  }

  @Test
  void shimIsNeeded_onlyByAClassThatBeganOnAReleasedUpdater() {
    var repository = new HandoutRepository(folder);
    assertThat(repository.needsShim("shim")).isFalse();
    release(1);
    assertThat(repository.needsShim("shim")).isTrue();
    release(2, RetiredPolicy.FILE, "shim");
    assertThat(repository.needsShim("shim")).isTrue();
    release(3, RetiredPolicy.FILE);
    assertThat(repository.needsShim("shim")).isFalse();
  }

  @Test
  void laterReleaseIsOneCommitAndAnUnchangedOneIsNone() {
    assertThat(release(1)).isTrue();
    assertThat(release(2)).isTrue();
    assertThat(release(2)).isFalse();

    var shell = new TestShell(folder);
    assertThat(shell.git("log", "--format=%s", "main")).isEqualTo("Release week 2\nRelease week 1");
    assertThat(shell.git("ls-files", "--stage", "serve")).startsWith("100755");
    assertThat(shell.git("ls-files", "--stage", "course")).startsWith("100755");
    assertThat(folder.resolve("only-in-week-1")).doesNotExist();
    assertThat(new HandoutRepository(folder).settings())
        .contains(new HandoutSettings(2, "autumn", "C:\\new\\class", true));
  }

  @Test
  void commitsOfTheInstructorSurviveLaterReleases() {
    release(1);
    Texts.write(folder.resolve("deadlines.md"), "Friday");
    new TestShell(folder).commitAll("Add the deadlines");

    release(2);
    release(3);

    assertThat(folder.resolve("deadlines.md")).hasContent("Friday");
    assertThat(folder.resolve("README.md")).hasContent("Week 3");
  }

  @Test
  void conflictWithTheInstructorIsReportedAndCanBeResolved() {
    release(1);
    Texts.write(folder.resolve("README.md"), "Welcome\n");
    var shell = new TestShell(folder);
    shell.commitAll("Greet the class");

    assertThatThrownBy(() -> release(2)).hasMessageContainingAll("conflicts", "README.md");

    assertThat(folder.resolve("README.md")).content().contains("Welcome", "Week 2");
    Texts.write(folder.resolve("README.md"), "Welcome to week 2\n");
    shell.commitAll("Merge week 2");
    assertThat(release(2)).isFalse();
  }

  @Test
  void mergeThatFailsForAnotherReason_isNotCalledAConflict() {
    release(1);
    Texts.write(folder.resolve(".git/index.lock"), "");

    assertThatThrownBy(() -> release(2))
        .hasMessageContaining("index.lock")
        .hasMessageNotContaining("conflicts");
  }

  @Test
  void uncommittedChangesAreRefused() {
    release(1);
    Texts.write(folder.resolve("README.md"), "Draft");
    assertThatThrownBy(new HandoutRepository(folder)::settings).hasMessageContaining("uncommitted");
  }

  @Test
  void emptyRepositoryIsAcceptedButOtherFilesOrHistoryAreNot() throws IOException {
    var shell = new TestShell(folder);
    shell.git("init", "--quiet");
    assertThat(new HandoutRepository(folder).settings()).isEmpty();

    Texts.write(folder.resolve("Solution.java"), "");
    assertThatThrownBy(new HandoutRepository(folder)::settings).hasMessageContaining("new folder");

    shell.commitAll("Solve it");
    Files.delete(folder.resolve("Solution.java"));
    assertThatThrownBy(new HandoutRepository(folder)::settings).hasMessageContaining("new folder");
  }
}
