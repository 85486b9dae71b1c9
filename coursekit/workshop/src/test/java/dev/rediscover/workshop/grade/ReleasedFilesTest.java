package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckHistory.Release;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.handout.TestShell;
import dev.rediscover.workshop.starter.ReleasedWork;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.IgnoredChanges;
import dev.rediscover.workshop.submission.ReleasedFilesList;
import dev.rediscover.workshop.submission.Submission;
import dev.rediscover.workshop.submission.Submission.Sources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The grader does not take the files of an earlier release for a student's changes.
@Timeout(600)
class ReleasedFilesTest {
  private static final CourseModule WEEK = ReleasedClass.COURSE.find("week01").orElseThrow();
  private static final Release FIRST = ReleasedWork.release("1");
  private static final String DICT = "dev/rediscover/store/Dict.java";

  @TempDir Path student;

  static List<Release> releases() {
    return ReleasedWork.toTest("1");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void studentWhoNeverUpdated_isToldOfNoChange(Release release) throws Exception {
    var notes = new ArrayList<String>();
    for (CourseModule module : ReleasedClass.COURSE.taught()) {
      Path folder = student.resolve(module.key());
      ReleasedWork.write(release, module.name(), folder);
      String pom = module.name() + "/pom.xml";
      Texts.write(folder.resolve(pom), released(release, pom));
      notes.addAll(notes(module, folder));
    }
    // This file was an exercise, so the student did change it.
    assertThat(notes).filteredOn(note -> !note.contains("SnapshotFrame.java")).isEmpty();
  }

  @Test
  void changesToAnEarlierRelease_areNamed_butNotItsCohort() throws Exception {
    CourseModule week = ReleasedClass.COURSE.find("week02").orElseThrow();
    ReleasedWork.write(FIRST, week.name(), student);
    edit("PredictionsTest.java", "\\w{16}\"\\);", "0123456789abcdef\");");
    edit("/TimingWheelTest.java", "@Test", "");
    edit("/TimingWheel.java", "void checkInvariants\\(\\) \\{", "$0 int unused;");

    assertThat(notes(week, student))
        .satisfiesExactly(
            note -> assertThat(note).startsWith("TimingWheelTest.java: modified"),
            note -> assertThat(note).containsSubsequence("checkInvariants", "TimingWheel.java"));
  }

  @Test
  void linkErrorInAReleasedFile_isNotTheStudents() {
    String error = "NoSuchMethodError: 'int[] dev.rediscover.store.Dict.bucketArrayHolding(int)'";
    String old = released(FIRST, WEEK.name() + "/src/main/java/" + DICT);
    Map<String, String> starter = StarterTree.of(WEEK).starterTexts();

    assertThat(new ChangedDeclarations(Map.of(DICT, old), starter).behind(error)).isEmpty();
    assertThat(new ChangedDeclarations(Map.of(DICT, "class Dict {}"), starter).behind(error))
        .contains("Dict.bucketArrayHolding(int)");
  }

  private static String released(Release release, String path) {
    return new TestShell(WEEK.root()).git("show", release.commit() + ":" + path);
  }

  private void edit(String suffix, String regex, String replacement) {
    Path file =
        Texts.walk(student).stream()
            .filter(one -> one.toUri().getPath().endsWith(suffix))
            .findFirst()
            .orElseThrow();
    assertThat(Texts.read(file)).containsPattern(regex);
    Texts.write(file, Texts.read(file).replaceFirst(regex, replacement));
  }

  /// The notes about changes, without compiling or testing.
  private static List<String> notes(CourseModule module, Path folder) {
    Sources sources = new Submission("ann", folder).sources(module);
    var retired = new RetiredGrading(module, sources.files());
    StarterTree tree = retired.addTo(StarterTree.of(module));
    Map<String, String> starter = tree.starterTexts();
    return Stream.concat(
            sources.notes().stream(),
            ReleasedFilesList.notesOfIntake(retired.submitted(), tree).stream()
                .filter(note -> !IgnoredChanges.isAboutRelease(note, sources.files(), starter)))
        .toList();
  }
}
