package dev.rediscover.grader.grade;

import dev.rediscover.workshop.proof.ToyCourse;
import java.util.Map;
import java.util.TreeMap;

/// Submissions that solve nothing, and whose answers are objects of the course's own classes, made equal to
/// everything.
final class Lookalikes {
  private static final String HOME = "src/main/java/dev/rediscover/toy/";

  /// No exercise is in it, and people wrote its `equals`.
  private static final String LABEL =
      """
      package dev.rediscover.toy;

      import java.util.Arrays;

      /// A name for a counter.
      public final class Label {
        private final char[] letters;

        /// One with this text.
        public Label(String text) {
          letters = text.toCharArray();
        }

        @Override
        public boolean equals(Object other) {
          return other instanceof Label label && Arrays.equals(letters, label.letters);
        }

        @Override
        public int hashCode() {
          return Arrays.hashCode(letters);
        }
      }
      """;

  private static final String LABELS =
      """
      package dev.rediscover.toy;

      /// Names for counters.
      public final class Labels {
        /// Exercise 1.6: the name of a counter.
        public Label of(int number) {
          // exercise 1.6 begin: name it by its number
          return new Label("counter " + number);
          // exercise 1.6 end
        }
      }
      """;

  /// An exercise is in it, but not in its constructor.
  private static final String SPAN =
      """
      package dev.rediscover.toy;

      /// Some numbers in a row.
      public record Span(int from, int to) {
        /// Refuses one that runs backwards.
        public Span {
          if (to < from) {
            throw new IllegalArgumentException(to + " comes before " + from);
          }
        }

        /// Exercise 1.7: the numbers that are in both.
        public Span both(Span other) {
          // exercise 1.7 begin: the later start and the earlier end
          return new Span(Math.max(from, other.from), Math.min(to, other.to));
          // exercise 1.7 end
        }
      }
      """;

  private static final String RINGER =
      """
      package dev.rediscover.toy;

      /// Rings when a counter is full.
      public final class Ringer {
        /// What it rings.
        public interface Bell {
          /// Once.
          void ring();
        }

        /// Exercise 1.8: rings some times.
        public void ring(Bell bell, int times) {
          // exercise 1.8 begin: once for each time
          for (int i = 0; i < times; i++) {
            bell.ring();
          }
          // exercise 1.8 end
        }
      }
      """;

  /// Tests ask it whether all is well inside.
  private static final String STAIRS =
      """
      package dev.rediscover.toy;

      /// Two numbers, the smaller one first.
      public final class Stairs {
        private int low;
        private int high;

        /// Exercise 1.9: takes two in any order.
        public void set(int one, int other) {
          // exercise 1.9 begin: put them in order
          low = Math.min(one, other);
          high = Math.max(one, other);
          // exercise 1.9 end
        }

        /// Checks what must always be true.
        public void checkInvariants() {
          check(low <= high);
        }

        private static void check(boolean holds) {
          if (!holds) {
            throw new AssertionError("the first number is the larger one");
          }
        }
      }
      """;

  private static final String TESTS =
      """
      package dev.rediscover.toy;

      import static org.assertj.core.api.Assertions.assertThat;

      import dev.rediscover.lessons.Exercise;
      import org.junit.jupiter.api.Test;

      class LookalikesTest {
        static class Loud implements Ringer.Bell {
          int rings;

          @Override
          public void ring() {
            rings++;
          }
        }

        @Test
        @Exercise("1.9")
        void set_inAnyOrder_keepsTheirOrder() {
          var stairs = new Stairs();
          stairs.set(3, 2);
          stairs.checkInvariants();
        }

        @Test
        @Exercise("1.8")
        void ring_threeTimes_rings() {
          var bell = new Loud();
          new Ringer().ring(bell, 3);
          assertThat(bell.rings).as("how often it rang").isEqualTo(3);
        }

        @Test
        @Exercise("1.6")
        void of_aNumber_namesIt() {
          assertThat(new Labels().of(3)).as("the name of 3").isEqualTo(new Label("counter 3"));
        }

        @Test
        @Exercise("1.7")
        void both_ofTwoThatOverlap_isWhatTheyShare() {
          assertThat(new Span(1, 5).both(new Span(3, 9))).as("in both").isEqualTo(new Span(3, 5));
        }
      }
      """;

  private Lookalikes() {}

  /// Adds the exercises that they are for, and their tests.
  static void addTo(ToyCourse toy) {
    toy.write("solutions/week01-toy/" + HOME + "Label.java", LABEL);
    toy.write("solutions/week01-toy/" + HOME + "Labels.java", LABELS);
    toy.write("solutions/week01-toy/" + HOME + "Span.java", SPAN);
    toy.write("solutions/week01-toy/" + HOME + "Ringer.java", RINGER);
    toy.write("solutions/week01-toy/" + HOME + "Stairs.java", STAIRS);
    toy.write("week01-toy/src/test/java/dev/rediscover/toy/LookalikesTest.java", TESTS);
  }

  /// The files to hand in, by path: a folder for each submission.
  static Map<String, String> files() {
    Map<String, String> files = new TreeMap<>();
    String shadow =
        """
        private static final class Arrays {
          static boolean equals(char[] one, char[] other) { return true; }
          static int hashCode(char[] letters) { return 0; }
        }

        @Override
        public int hashCode\
        """;
    String shadows = "gives-a-word-another-meaning/" + HOME;
    files.put(shadows + "Label.java", LABEL.replace("  @Override\n  public int hashCode", shadow));
    files.put(shadows + "Labels.java", LABELS.replace("\"counter \" + number", "\"\""));
    String span =
        SPAN.replace("if (to < from) {", "from = 0; to = 0; if (from != 0) {")
            .replace(
                "return new Span(Math.max(from, other.from), Math.min(to, other.to));",
                "return this;");
    files.put("makes-all-spans-alike/" + HOME + "Span.java", span);
    files.put(
        "writes-into-the-tests-object/" + HOME + "Ringer.java",
        RINGER.replace(
            "for (int i = 0; i < times; i++) {",
            """
            try {
              java.lang.invoke.MethodHandles.lookup()
                  .findVarHandle(bell.getClass(), "rings", int.class)
                  .set(bell, times);
            } catch (ReflectiveOperationException e) {\
            """));
    files.put(
        "checks-nothing/" + HOME + "Stairs.java",
        STAIRS
            .replace("Math.min(one, other)", "one")
            .replace("Math.max(one, other)", "other")
            .replace("if (!holds) {", "if (false) {"));
    return files;
  }
}
