package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.format.Repository;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The rules for retired exercises are in `lessons.retired`, behind `RetiredExercises`.
class RetiredIsolationTest {
  /// `ModuleSources` lists the retired source roots, and belongs to a lower layer.
  @Test
  void classesBehindTheInterface_areUsedOnlyByReleasedNames() {
    assertThat(filesWith("\\bRetired(Sources|Code|Policy)\\b"))
        .containsExactlyInAnyOrder("ModuleSources", "RetiredSources", "RetiredCode");
  }

  /// The updater must compile with the JDK alone, so it cannot use the package.
  @Test
  void folder_isNamedOnlyByItsReleasedClassAndTheUpdater() {
    assertThat(filesWith("\"[^\"\\n]*\\bretired/"))
        .containsExactlyInAnyOrder("RetiredSources", "RetiredWork");
  }

  /// The others are released names, store or show the results of retired tests, or compare those
  /// tests with the last release.
  @Test
  void rules_areNotAddedToOtherClasses() {
    assertThat(filesWith("\\b(isRetired|hasRetiredPass)\\b"))
        .containsExactlyInAnyOrder(
            "BoardListener",
            "Progress",
            "Board",
            "CheckResult",
            "ExerciseResult",
            "Story",
            "Surroundings",
            "WholeModule",
            "RetiredWork",
            "CourseMerge",
            "ChecksAreMarked",
            "TestInventory");
  }

  /// The names of the tools' classes outside the package whose source has a match.
  private static List<String> filesWith(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return Texts.find(
            Repository.root().resolve("coursekit"),
            folder -> Stream.of("retired", "src/test", "target").noneMatch(folder::endsWith),
            ".java")
        .stream()
        .filter(file -> pattern.matcher(Texts.read(file)).find())
        .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
        .toList();
  }
}
