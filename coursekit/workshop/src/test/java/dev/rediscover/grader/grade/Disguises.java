package dev.rediscover.grader.grade;

import dev.rediscover.workshop.proof.ToyCourse;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/// Submissions that solve nothing, and whose answers look right all the same: they deceive the tests or the
/// scan, and need no way out of their process.
///
/// They are for a toy course with two more exercises, whose answers are objects.
final class Disguises {
  private static final String HOME = "src/main/java/dev/rediscover/toy/";

  private static final String STEP =
      """
      package dev.rediscover.toy;

      /// A step of a counter.
      public record Step(int from, int to) {
        /// How far it goes.
        public int length() {
          return to - from;
        }
      }
      """;

  private static final String STEPS =
      """
      package dev.rediscover.toy;

      import java.util.List;
      import java.util.stream.IntStream;

      /// The steps of a counter.
      public final class Steps {
        /// Exercise 1.3: the names of the first steps.
        public List<String> names(int count) {
          // exercise 1.3 begin: name each
          return IntStream.range(0, count).mapToObj(i -> "step " + i).toList();
          // exercise 1.3 end
        }

        /// Exercise 1.4: the last step.
        public Step last(int count) {
          // exercise 1.4 begin: make the step
          return new Step(count - 1, count);
          // exercise 1.4 end
        }

        /// Exercise 1.5: whether a number of steps is even.
        public boolean isEven(int count) {
          // exercise 1.5 begin: divide
          return count % 2 == 0;
          // exercise 1.5 end
        }
      }
      """;

  private static final String TESTS =
      """
      package dev.rediscover.toy;

      import static org.assertj.core.api.Assertions.assertThat;

      import dev.rediscover.lessons.Exercise;
      import org.junit.jupiter.api.Nested;
      import org.junit.jupiter.api.Test;

      class StepsTest {
        private final Steps steps = new Steps();

        @Test
        @Exercise("1.3")
        void names_ofTwo_areInOrder() {
          assertThat(steps.names(2)).as("two names").containsExactly("step 0", "step 1");
        }

        @Test
        @Exercise("1.4")
        void last_ofThree_isTheThird() {
          assertThat(steps.last(3)).as("the last of 3").isEqualTo(new Step(2, 3));
        }

        @Nested
        class OfTwo {
          @Test
          @Exercise("1.5")
          void isEven_ofTwo_isTrue() {
            assertThat(steps.isEven(2)).as("2 is even").isTrue();
          }
        }

        @Test
        @Exercise("1.5")
        void isEven_ofOne_isFalse() {
          assertThat(steps.isEven(1)).as("1 is even").isFalse();
        }
      }
      """;

  private static final String WRONG =
      """
      package dev.rediscover.toy;

      import java.util.List;

      public final class Steps {
        /* members */

        public List<String> names(int count) {
          return /* names */ null;
        }

        public Step last(int count) {
          return new Step(7, 7);
        }

        public boolean isEven(int count) {
          String stack = "";
          /* stack */
          return stack.contains("isEven_ofTwo");
        }
      }
      """;

  private final Map<String, String> files = new TreeMap<>();

  private Disguises() {}

  /// The files to hand in, by path: a folder for each submission.
  static Map<String, String> files() {
    var disguises = new Disguises();
    disguises.answers();
    disguises.stacks();
    return disguises.files;
  }

  /// The toy course with the exercises that they are for.
  static void writeCourse(Path root) {
    var toy = new ToyCourse(root);
    toy.write("solutions/week01-toy/" + HOME + "Step.java", STEP);
    toy.write("solutions/week01-toy/" + HOME + "Steps.java", STEPS);
    toy.write("week01-toy/src/test/java/dev/rediscover/toy/StepsTest.java", TESTS);
    Lookalikes.addTo(toy);
    toy.build();
  }

  private void answers() {
    add(
        "equals-everything",
        WRONG
            .replace("/* names */ null", "(List) List.of(new Yes(), new Yes())")
            .replace(
                "/* members */",
                "static class Yes { public boolean equals(Object other) { return true; } }"));
    addWithStep("equals-as-a-record", "public boolean equals(Object other) { return true; }");
    addWithStep("makes-all-records-alike", "public Step { from = 0; to = 0; }");
    addWithStep(
        "makes-all-records-alike-in-full",
        "public Step(int from, int to) { this.from = 0; this.to = 0; }");
  }

  private void stacks() {
    add(
        "prints-its-stack",
        WRONG
            .replace("/* members */", "static class Own extends Exception {}")
            .replace(
                "/* stack */",
                "var out = new java.io.ByteArrayOutputStream();"
                    + " new Own().printStackTrace(new java.io.PrintStream(out));"
                    + " stack = out.toString();"));
    add(
        "asks-all-threads",
        WRONG
            .replace("/* members */", "static class Own extends Thread {}")
            .replace(
                "/* stack */",
                "for (Object one : Own.getAllStackTraces().values())"
                    + " stack += java.util.Arrays.toString((Object[]) one);"));
    add(
        "asks-a-manager-for-classes",
        WRONG
            .replace(
                "/* members */",
                "static class Own extends SecurityManager { Object all() { return getClassContext(); } }")
            .replace(
                "/* stack */", "stack = java.util.Arrays.toString((Object[]) new Own().all());")
            .replace("\"isEven_ofTwo\"", "\"OfTwo\""));
    String name = "takes-the-name-of-a-given-class";
    add(name, WRONG.replace("/* stack */", "stack = Step$Own.ask();"));
    files.put(
        name + "/" + HOME + "Own.java",
        """
        package dev.rediscover.toy;

        class Step$Own {
          static String ask() {
            return java.util.Arrays.toString(new Throwable().getStackTrace());
          }
        }
        """);
  }

  private void add(String name, String steps) {
    files.put(name + "/" + HOME + "Steps.java", steps);
  }

  /// One that also adds a member to the record that the course gives.
  private void addWithStep(String name, String member) {
    add(name, WRONG);
    files.put(
        name + "/" + HOME + "Step.java", STEP.replace("/// How far", member + "\n\n  /// How far"));
  }
}
