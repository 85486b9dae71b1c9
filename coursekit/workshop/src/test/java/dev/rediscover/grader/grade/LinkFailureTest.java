package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.ExerciseGrade.State;
import dev.rediscover.grader.score.Grades;
import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real grader on submissions that compile, but whose declarations differ from the starter's.
class LinkFailureTest {
  private static final String MEMBERS =
      """
      static int created;

      record Reading(int count) {}

      public Counter() {}

      Counter(long start) {}

      static Counter empty() {
        return new Counter();
      }

      /// The count.\
      """;

  /// Tests of 1.2 in the class that also has those of 1.0 and 1.1.
  private static final String TESTS =
      """
      @Nested
      @Exercise("1.2")
      class Given {
        @Test void field() { assertThat(Counter.created).isZero(); }
        @Test void constructor() { assertThat(new Counter(0L).count()).isZero(); }
        @Test void helper() { assertThat(viaHelper().count()).isZero(); }
        @Test void nestedClass() { assertThat(reading().count()).isZero(); }
        @Test void inherited() { assertThat(new Counter() {}.isFull()).isFalse(); }
        Counter subclass() { return new Counter() {}; }
        @Test void missingInTheStarter() { Counter.check(0); }
      }

      static Counter viaHelper() { return Counter.empty(); }

      static Counter.Reading reading() { return new Counter.Reading(0); }

      @Nested\
      """;

  private static GradingFolder folder;
  private static Map<String, Grades> grades;
  private static String rewrite;

  @BeforeAll
  @Timeout(600)
  static void gradeTheClass(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    var toy =
        new ToyCourse(folder.course())
            .change(ToyCourse.COUNTER, "/// The count.", MEMBERS)
            .change(ToyCourse.COUNTER, "final class", "class")
            .change(ToyCourse.COUNTER, "private static void check", "static void check")
            .change(ToyCourse.TESTS, "@Nested", TESTS)
            .build();
    folder.submit("ann", "Counter", "boolean isFull", "Boolean isFull");
    folder.submit("ben", "Counter", "isFull", "hasNoRoom");
    submit(
        "dora",
        toy.read(ToyCourse.COUNTER)
            .replace("static int created;", "")
            .replace("Counter(long start) {}", "")
            .replace("static Counter empty", "private static Counter empty"));
    folder.submit("eve", "Counter", "record Reading(int count) {}", "");
    submit("fay", toy.read(ToyCourse.COUNTER.replace("solutions/", "")));
    folder.submit("gus", "Counter", "public class", "public final class");
    rewrite = new StudentClone(folder.submissions().resolve("ben")).commit(-2);
    folder.submit("cleo", "Counter", "isFull", "hasNoRoom");
    var clone = new StudentClone(folder.submissions().resolve("cleo"));
    clone.commit(-2);
    folder.submit("cleo", "Counter", "count >= MOST", "false");
    clone.commit(-1);

    List<Grades> all = folder.grade("week01").grades();
    grades = all.stream().collect(Collectors.toMap(Grades::submission, one -> one));
  }

  private static void submit(String student, String counter) {
    folder.submit(ToyCourse.COUNTER.replace("solutions/", student + "/"), counter);
  }

  private static Grades of(String student) {
    return Objects.requireNonNull(grades.get(student));
  }

  private static List<String> notesOfOneWhoFailsOnlyTheLastExercise(String student) {
    assertThat(of(student).exercises())
        .map(ExerciseGrade::state)
        .containsExactly(State.DONE, State.DONE, State.CRASHED);
    return of(student).weeks().getFirst().notes();
  }

  @Test
  void changedType_costsNothing() {
    assertThat(of("ann").points()).isPositive().isEqualTo(of("ann").pointsMax());
  }

  @Test
  void renamedMethod_failsItsExercise_andEveryReportNamesIt() {
    String note =
        "Counter.isFull() is missing or declared differently in "
            + rewrite
            + ", which fails the tests of 1.2";
    assertThat(notesOfOneWhoFailsOnlyTheLastExercise("ben")).containsExactly(note);
    assertThat(folder.report().resolve("learners/ben/index.html")).content().contains(note);
    assertThat(folder.report().resolve("learners/ben/gradescope/results.json"))
        .content()
        .contains(note);
    assertThat(folder.report().resolve("index.html"))
        .content()
        .containsSubsequence("Before you import", "ben: " + note, "</ul>");
  }

  @Test
  void fieldConstructorAndPrivateMethod_areNamed() {
    assertThat(notesOfOneWhoFailsOnlyTheLastExercise("dora"))
        .map(note -> note.replaceFirst(" is missing .*", ""))
        .containsExactlyInAnyOrder(
            "Counter.created", "the constructor Counter(long)", "Counter.empty()");
  }

  @Test
  void deletedClass_leavesTheOtherExercisesOfATestClass() {
    assertThat(notesOfOneWhoFailsOnlyTheLastExercise("eve"))
        .singleElement()
        .asString()
        .contains("Counter.Reading");
  }

  @Test
  void classThatKeepsATestClassFromLoading_isNamed() {
    assertThat(of("gus").weeks().getFirst().late().warnings())
        .singleElement()
        .asString()
        .startsWith("Counter is missing or declared differently, which fails the tests of");
  }

  @Test
  void earlierCommit_isListed() {
    assertThat(of("cleo").failure()).isEmpty();
    assertThat(of("cleo").weeks().getFirst().late().warnings())
        .singleElement()
        .asString()
        .startsWith("Counter.isFull() is missing or declared differently in commit");
  }

  @Test
  void unchangedFileThatDoesNotLink_isNotGraded() {
    assertThat(of("fay").failure().orElseThrow()).contains("1.2 do not link", "check");
  }
}
