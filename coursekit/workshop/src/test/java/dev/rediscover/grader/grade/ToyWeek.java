package dev.rediscover.grader.grade;

import dev.rediscover.workshop.proof.ToyCourse;
import java.nio.file.Path;

/// The toy course with two more files: exercise 1.3 needs `Counter`, and 1.4 stands alone.
final class ToyWeek {
  /// Long enough to be compared with the reference.
  static final String PARSER =
      """
      package dev.rediscover.toy;

      public final class Parser {
        public static long parse(String text) {
          // exercise 1.4 begin: parse a size such as -0x10k
          int at = 0;
          boolean negative = text.charAt(at) == '-';
          if (negative || text.charAt(at) == '+') {
            at++;
          }
          int radix = text.startsWith("0x", at) ? 16 : 10;
          at += radix == 16 ? 2 : 0;
          long value = 0;
          while (at < text.length() && Character.digit(text.charAt(at), radix) >= 0) {
            value = Math.addExact(value * radix, Character.digit(text.charAt(at++), radix));
          }
          for (int i = 0; at < text.length() && i <= "kmg".indexOf(text.charAt(at)); i++) {
            value <<= 10;
          }
          return negative ? -value : value;
          // exercise 1.4 end
        }
      }
      """;

  static final String DOUBLER =
      """
      package dev.rediscover.toy;

      public final class Doubler {
        public static void twice(Counter counter) {
          // exercise 1.3 begin: double the count
          counter.add(counter.count());
          // exercise 1.3 end
        }
      }
      """;

  private static final String TESTS =
      """
      package dev.rediscover.toy;

      import static org.assertj.core.api.Assertions.assertThat;

      import dev.rediscover.lessons.Exercise;
      import org.junit.jupiter.api.Test;

      class MoreTest {
        @Test
        @Exercise("1.3")
        void twice() {
          var counter = new Counter();
          Doubler.twice(counter);
          assertThat(counter.count()).isZero();
        }

        @Test
        @Exercise("1.4")
        void parse() {
          assertThat(Parser.parse("12")).isEqualTo(12);
        }
      }
      """;

  private ToyWeek() {}

  static ToyCourse in(Path root) {
    var toy = new ToyCourse(root);
    toy.write(ToyCourse.COUNTER.replace("Counter", "Parser"), PARSER);
    toy.write(ToyCourse.COUNTER.replace("Counter", "Doubler"), DOUBLER);
    toy.write(ToyCourse.TESTS.replace("Counter", "More"), TESTS);
    return toy.build();
  }
}
