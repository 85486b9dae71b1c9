package dev.rediscover.workshop.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.Release;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a handout gets by default, and what later releases keep of it.
@Timeout(900)
class HandoutCommandTest {
  private static final String PAGE = "week01-cache/week1/1.0-first-store.md";

  private static Course course;

  @TempDir private Path handout;

  /// The original contents of the files that a test changes in the shared copy of the course.
  private final Map<String, byte[]> originals = new TreeMap<>();

  @BeforeAll
  static void copyCourse(@TempDir Path copy) throws Exception {
    TestShell.require("git");
    course = CourseCopy.in(copy);
  }

  @AfterEach
  void restoreCourse() {
    originals.forEach((path, bytes) -> FileBytes.write(course.root().resolve(path), bytes));
    Texts.write(points(course.root()), "");
  }

  @Test
  void lab_waitsForTheStudentsCode_andTheQuizNeedsNoReference() throws Exception {
    TestShell.require("mvn");
    release("1", "");
    var student = new TestShell(handout);

    assertThat(student.run("./course lab counter").output())
        .contains("Not started: 1.1", "needs exercise 1.5")
        .doesNotContain("Reference:", "\tat ");
    assertThat(student.succeed("printf '\\n\\n' | ./course quiz week1 --seed 7"))
        .contains("Reread: week01-cache/week1/1.3-scan-cursor.md", "You answered 0 of 2");
    assertThat(student.run("./course quiz week1 --students 3 --sheets a.html").output())
        .startsWith("Sheets for week 1 need its reference");
  }

  @Test
  void handoutWithAllReferences_keepsThem() {
    assertThat(release("1", "all")).contains("the reference solution of weeks 1 to 8");

    assertThat(release("2", "")).contains("exposes no further reference");

    assertThat(archivesInHistory()).contains("final", "week07-raft");
    assertThat(handout.resolve("final/pom.xml")).exists();
  }

  @Test
  void patchRelease_repairsAPageAndKeepsThePoints_butNoOtherMinorReleaseIsAccepted()
      throws IOException {
    setVersion("2.4.0");
    release("1", "");
    ClassPoints first = ClassPoints.read(points(handout));

    // A fresh clone of the patch release, in which a new handout would get other points.
    Texts.write(points(course.root()), "");
    setVersion("2.4.1");
    edit(PAGE, "(?m)^Time: \\D*\\d+", "Time: 300");
    release("", "");

    assertThat(handout.resolve(PAGE)).content().contains("Time: 300");
    assertThat(ClassPoints.read(points(handout))).isEqualTo(first);
    assertThat(ClassPoints.read(points(course.root()))).isEqualTo(first);

    for (String other : List.of("2.3.9", "2.5.0", "2.40.1", "3.4.1")) {
      setVersion(other);
      Map<Path, String> before = CourseCopy.checksums(handout, course.root());
      var command = new HandoutCommand(course, _ -> {});

      assertThatThrownBy(() -> command.run(handout, "2", "autumn-27", "", ""))
          .hasMessageContainingAll("needs release 2.4.1", other, "git checkout v2.4.1");
      assertThat(CourseCopy.checksums(handout, course.root())).isEqualTo(before);
    }
    assertThat(new TestShell(handout).git("log", "--grep=^Generated-by: rediscover-handout$"))
        .as("the commits that the tools of 1.x take for releases")
        .isEmpty();
  }

  @Test
  void instructorsList_reachesTheHandout_andIsNotOverwritten() {
    release("1", "");
    String list = "# Only two exercises count.\n1.1 5 core\n1.5 2 core\n";
    Texts.write(points(course.root()), list);

    assertThat(release("", "")).contains("changes the class's exercises or points");

    assertThat(points(handout)).hasContent(list);
    assertThat(points(course.root())).hasContent(list);
    assertThat(handout.resolve(PAGE)).content().containsPattern("Time: .*\\(optional");
  }

  @Test
  void listWithAnUnknownExercise_isRefused() {
    Texts.write(points(course.root()), "1.1 5 core\n1,2 2 core\n");

    assertThatThrownBy(() -> release("1", "")).hasMessageEndingWith("has no exercise 1,2");
    assertThat(handout).isEmptyDirectory();
  }

  /// Returns the command's output.
  private String release(String week, String references) {
    var lines = new ArrayList<String>();
    new HandoutCommand(course, lines::add).run(handout, week, "", "", references);
    return String.join("\n", lines);
  }

  /// The names of all archives and class files. A compiled module is named after its folder.
  private List<String> archivesInHistory() {
    return new TestShell(handout)
        .git("log", "--all", "--format=", "--name-only", "--", "*.jar", "*.zip", "*.class")
        .lines()
        .filter(path -> !path.isEmpty())
        .map(path -> path.replace("/src/main/compiled.jar", "").replaceFirst(".*/", ""))
        .distinct()
        .toList();
  }

  private void setVersion(String version) {
    edit("pom.xml", "<version>" + Release.at(course.root()).version(), "<version>" + version);
  }

  private void edit(String path, String regex, String replacement) {
    Path file = course.root().resolve(path);
    originals.putIfAbsent(path, FileBytes.read(file));
    Texts.write(file, Texts.read(file).replaceFirst(regex, replacement));
  }

  private static Path points(Path root) {
    return root.resolve(ClassPoints.FILE);
  }
}
