package dev.rediscover.workshop.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.retired.RetiredPolicy;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.workshop.course.Texts;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Exercise 1.4 of the toy week was `Digit`, which is now given code that calls `Parser`.
class RetiredGradingTest {
  private static final String DELEGATION = "return Parser.parse(text);";
  private static final String PLACEHOLDER =
      "throw new UnsupportedOperationException(\"exercise 1.4: parse a digit\");";
  private static final String DIGIT =
      """
      package dev.rediscover.toy;
      public final class Digit {
        public static long of(String text) {
          return Parser.parse(text);
        }
      }
      """;
  private static final String TEST =
      """
      package dev.rediscover.toy;
      @dev.rediscover.lessons.Exercise("1.4")
      class DigitTest {
        @org.junit.jupiter.api.Test
        void seven() {
          org.assertj.core.api.Assertions.assertThat(Digit.of("7")).isEqualTo(7);
        }
      }
      """;

  private static List<String> lines;

  /// The results of an earlier run, for a class that did not begin on `Digit`.
  private static List<String> withheld;

  @BeforeAll
  @Timeout(900)
  static void grade(@TempDir Path root) throws IOException {
    var folder = new GradingFolder(root);
    ToyCourse toy = ToyWeek.in(folder.course());
    String digit = "/java/dev/rediscover/toy/Digit";
    Path retired = folder.course().resolve("coursekit/retired/week01-toy/src");
    Texts.write(
        retired.resolve("starter" + digit + ".java"), DIGIT.replace(DELEGATION, PLACEHOLDER));
    Texts.write(retired.resolve("test" + digit + "Test.java"), TEST);
    toy.write(ToyCourse.COUNTER.replace("Counter", "Digit"), DIGIT);
    toy.build();
    // That build omits the retired tests, so the grader must compile them all.
    TemporaryFiles.delete(toy.root().resolve("solutions/week01-toy/target/test-classes"));
    Texts.write(folder.policy(), "limits: {test-seconds: 120}");

    folder.submit("old", "Digit", DELEGATION, "return text.charAt(0) - '0';");
    Texts.write(folder.submissions().resolve("old/" + RetiredPolicy.FILE), "all");
    toy.write(RetiredPolicy.FILE, "");
    withheld = folder.grade("week01").lines();

    toy.write(RetiredPolicy.FILE, "week01-toy");
    // A report folder keeps its first rules.
    TemporaryFiles.delete(folder.report());
    folder.submit("wrong", "Digit", DELEGATION, "return 0;");
    folder.submit("unstarted", "Digit", DELEGATION, PLACEHOLDER);
    folder.submit("redoing", "Digit", DELEGATION, "return text.charAt(0) - '0';");
    folder.submit("redoing", "Parser", "value * radix", "value");
    folder.submit("redone", "Digit", DELEGATION, "return 0;");
    folder.submit("redone", "Parser", "", "");
    folder.submit("copy", "Digit", DELEGATION, "return 0 + Parser.parse(text);");
    folder.submit("copy", "Parser", "value * radix", "value");
    folder.submit("merged", "Counter", "", "");
    Texts.write(
        folder.submissions().resolve("merged/retired/week01-toy/src/starter" + digit + ".java"),
        DIGIT.replace(DELEGATION, "return Long.parseLong(text);"));
    String parser = "week01-toy/src/main/java/dev/rediscover/toy/Parser.java";
    Texts.write(folder.submissions().resolve("module/" + parser), toy.read(parser));
    lines = folder.grade("week01").lines();
  }

  @Test
  void submissionThatNeverUpdated_isGradedByTheRetiredTests() {
    assertThat(lines)
        .contains("old 1.4 DONE 1.0/1.0", "wrong 1.4 WRONG 0.0/1.0")
        .contains("unstarted 1.4 NOT_STARTED 0.0/1.0", "unstarted notes: []")
        .anyMatch(line -> line.startsWith("old notes: [1.4: graded in the retired version"));
  }

  @Test
  void classThatDidNotBeginOnTheRetiredVersion_earnsNothingForIt() {
    assertThat(withheld)
        .contains("old 1.4 NOT_STARTED 0.0/1.0")
        .anyMatch(line -> line.startsWith("old notes: [1.4: the retired version earns no points"));
  }

  @Test
  void misspelledModuleInThePolicy_isRefused(@TempDir Path root) {
    Texts.write(root.resolve(RetiredPolicy.FILE), "week7");
    assertThatThrownBy(() -> RetiredPolicy.read(root)).hasMessageEndingWith("but found week7");
  }

  @Test
  void workThatAnUpdateLeftInTheRetiredFolder_counts() {
    assertThat(lines).contains("merged 1.4 DONE 1.0/1.0");
  }

  @Test
  void moduleWithoutTheRetiredFolder_isToldWhereItsWorkMayBe() {
    assertThat(lines)
        .filteredOn(line -> line.contains("Run ./course board"))
        .singleElement()
        .asString()
        .startsWith("module notes: [1.4: ");
  }

  @Test
  void betterVersionCounts() {
    assertThat(lines).contains("redoing 1.4 DONE 1.0/1.0", "redone 1.4 DONE 1.0/1.0");
  }

  @Test
  void copyOfTheGivenClass_doesNotUnlockTheWeakerTests() {
    assertThat(lines)
        .contains("copy 1.4 WRONG 0.0/1.0")
        .noneMatch(line -> line.startsWith("copy ") && line.contains("DigitTest"));
  }
}
