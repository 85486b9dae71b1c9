package dev.rediscover.grader.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.workshop.proof.ToyCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Grades a submission whose `Parser.parse` never returns for "loop", first without partial credit
/// and then with it. Each toy test first checks that no thread is still in that method.
class EndlessLoopTest {
  private static final String LIMITS = "limits: {test-seconds: 300, runs: 1}\n";
  private static final String TESTS =
      """
      package dev.rediscover.toy;

      import static org.junit.jupiter.api.Assertions.*;

      import dev.rediscover.lessons.Exercise;
      import org.junit.jupiter.api.*;
      import org.junit.jupiter.params.*;
      import org.junit.jupiter.params.provider.*;

      @dev.rediscover.lessons.SmallTests
      class LoopTest {
        static volatile boolean isInLoop;

        @BeforeEach
        void noThreadIsLeft() {
          assertFalse(isInLoop, "an abandoned thread is running");
        }

        static void loop() {
          isInLoop = true;
          Parser.parse("loop");
          isInLoop = false;
        }

        static boolean endsIn(Thread.Builder builder) throws InterruptedException {
          Thread thread = builder.start(LoopTest::loop);
          dev.rediscover.lessons.fixture.Poll.soon(
              "the thread ends", () -> isInLoop || !thread.isAlive());
          // Only the submission's parse returns 1, so the reference does not depend on timing.
          if (Parser.parse("which") == 1) {
            return false;
          }
          thread.join();
          return true;
        }

        @Test @Exercise("1.2")
        void passesInSpiteOfALoop() throws Exception { endsIn(Thread.ofPlatform()); }

        @Test @Exercise("1.3")
        void platformThread() throws Exception { assertTrue(endsIn(Thread.ofPlatform())); }

        @Test @Exercise("1.3")
        void virtualThread() throws Exception { assertTrue(endsIn(Thread.ofVirtual())); }

        @Test @Exercise("1.3")
        void afterThreads() {}

        @Test @Exercise("1.4")
        void before() {}

        @Test @Exercise("1.4")
        void first() { loop(); }

        @Test @Exercise("1.4")
        void between() {}

        @ParameterizedTest @ValueSource(ints = {1, 2, 3}) @Exercise("1.4")
        void second(int invocation) { loop(); }

        @Test @Exercise("1.4")
        void after() {}

        @Test @Exercise("1.4")
        void third() { loop(); }
      }
      """;

  private static List<String> whole;
  private static List<String> partial;

  @BeforeAll
  @Timeout(900)
  static void grade(@TempDir Path root) throws IOException {
    var folder = new GradingFolder(root);
    ToyCourse toy = ToyWeek.in(folder.course());
    toy.write(ToyCourse.TESTS.replace("Counter", "Loop"), TESTS);
    toy.build();
    String loop = "while (text.equals(\"loop\")) {} if (text.equals(\"which\")) return 1;";
    folder.submit("ann", "Parser", "int at = 0;", loop + "int at = 0;");
    folder.submit("ann", "Counter", "", "");
    folder.submit("ann", "Doubler", "", "");

    folder.write("grading.yaml", LIMITS);
    whole = folder.gradeCohort("week01");
    folder.write("grading.yaml", LIMITS + "partial: 100");
    partial = folder.gradeCohort("week01");
  }

  private static List<String> tests(List<String> lines, String outcome) {
    return lines.stream()
        .filter(line -> line.matches("ann \\S+LoopTest#.* " + outcome + ",.*"))
        .map(line -> line.replaceFirst("[^#]*#(\\w+).*", "$1"))
        .toList();
  }

  @Test
  void exercise_endsAtItsSecondTimeout() {
    assertThat(tests(whole, "TIMED_OUT, runs: 1")).containsExactly("first", "second");
    assertThat(tests(whole, "WRONG, runs: 1")).containsExactly("platformThread", "virtualThread");
    assertThat(tests(whole, "runs: 0")).containsExactly("afterThreads", "after", "third");
  }

  @Test
  void abandonedThreads_areGoneBeforeTheNextTest() {
    assertThat(whole).noneMatch(line -> line.contains("abandoned"));
    assertThat(partial).noneMatch(line -> line.contains("abandoned"));
  }

  @Test
  void otherExercises_keepTheirPoints() {
    assertThat(whole)
        .contains("ann 1.0 DONE 1.0/1.0", "ann 1.1 DONE 1.0/1.0", "ann 1.2 DONE 1.0/1.0");
  }

  @Test
  void partialCredit_countsEveryTest_evenIfItIsGrantedAfterARun() {
    assertThat(tests(partial, "runs: 0")).isEmpty();
    assertThat(tests(partial, "PASSED"))
        .containsExactly("passesInSpiteOfALoop", "afterThreads", "before", "between", "after");
    assertThat(partial).contains("ann 1.3 WRONG 0.5/1.0");
  }

  @Test
  void nextProcess_knowsTheMethodThatHangs() {
    assertThat(partial)
        .filteredOn(line -> line.contains("stuck in the method in which an earlier check"))
        .hasSize(2);
  }
}
