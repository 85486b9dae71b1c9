package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.course.Release;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.ClassPoints;
import dev.rediscover.workshop.handout.CourseCopy;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which clone may grade into a report folder.
@Timeout(600)
class ClassRulesTest {
  private static final ClassRules OWN =
      new ClassRules(new Release("2.0.0"), ClassPoints.parse("1.1 2 core"));

  @TempDir Path root;

  @Test
  void patchReleaseRegrades_butAnotherMinorReleaseOnlyShowsTheGrades() throws IOException {
    var folder = new GradingFolder(root);
    var toy = new ToyCourse(folder.course()).build();
    // The student keeps this copy of the tests, which the patch release then changes.
    folder.submit("ann/" + ToyCourse.TESTS, toy.read(ToyCourse.TESTS));
    folder.submit("ann", "Counter", "", "");
    folder.checkOut("2.1.0");
    assertThat(folder.gradeCommand().output()).contains("1 submission graded");

    folder.checkOut("2.1.3");
    toy.write(ToyCourse.TESTS, "// A repaired comment.\n" + toy.read(ToyCourse.TESTS));
    folder.submit("ben", "Counter", "", "");
    assertThat(folder.gradeCommand().output()).contains("2 submissions graded");

    Map<Path, String> before = CourseCopy.checksums(folder.report());
    for (String other : new String[] {"2.0.0", "2.10.0", "3.1.0"}) {
      folder.checkOut(other);
      String refusal = folder.gradeCommand().expect(1);
      assertThat(GradingFolder.unpadded(refusal))
          .contains("ann 3 of 3 graded", "ben 3 of 3 graded");
      assertThat(refusal).contains(other, "belongs to 2.1.0", "check out v2.1.0");
    }
    assertThat(CourseCopy.checksums(folder.report())).isEqualTo(before);
  }

  @Test
  void cloneWithoutTheNamedCohort_gradesNothing() throws IOException {
    var folder = new GradingFolder(root);
    new ToyCourse(folder.course()).build();
    folder.submit("ann", "Counter", "", "");
    folder.checkOut("2.1.0");

    var result = folder.command("1", "--submissions=" + folder.submissions(), "--cohort=spring");

    assertThat(result.expect(1)).contains("does not have the answers of cohort spring");
    assertThat(folder.report().resolve("grades.csv")).doesNotExist();
  }

  /// The last one remains if a run is interrupted before it has stored its rules.
  @ParameterizedTest
  @ValueSource(strings = {"notes.txt", "records", "records/2026/a.json", "records/rules.txt.part"})
  void folderThatNoGraderHasUsed_isNew(String file) {
    assertThat(OWN.orThoseOf(root)).isEqualTo(OWN);
    Texts.write(root.resolve(file), "");

    assertThat(OWN.orThoseOf(root)).isEqualTo(OWN);
    assertThatThrownBy(() -> StoredGrades.describe(root))
        .hasMessageContaining("is not a report folder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"index.html", "grades.csv", "gradebook.csv"})
  void unrelatedFileWithTheNameOfAReport_isNotOverwritten(String file) {
    Texts.write(root.resolve(file), "the instructor's own");

    assertThatThrownBy(() -> OWN.orThoseOf(root)).hasMessageContaining("overwrite its " + file);
  }

  @Test
  void reportWithoutItsRecords_isNotNew() {
    Texts.write(root.resolve("grades.csv"), "");
    Texts.write(root.resolve("learners/ann/index.html"), "");

    assertThatThrownBy(() -> OWN.orThoseOf(root)).hasMessageContaining("1.8.0 or earlier");
  }

  @Test
  void rulesThatAnEditorSavedAgain_keepTheirRelease() {
    Texts.write(root.resolve(ClassRules.FILE), "\uFEFF" + OWN.text().replace("\n", "\r\n"));

    assertThat(OWN.orThoseOf(root)).isEqualTo(OWN);
  }

  @Test
  void rulesWithoutExercises_areRefused() {
    Texts.write(root.resolve(ClassRules.FILE), "# Release 2.0.0\n");

    assertThatThrownBy(() -> OWN.orThoseOf(root)).hasMessageContaining("rules.txt is damaged");
  }
}
