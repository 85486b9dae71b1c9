package dev.rediscover.tools.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GraftTest {
  private static final String MINE =
      """
      package toy;

      import java.util.List;

      class Toy {
        int twice(int x) { return x + x; }

        int twice(long x) { return 0; }

        List<String> names;
      }
      """;

  private static String graft(String from, String... names) {
    List<SourceMembers.Member> chosen =
        SourceMembers.withTypes(from).stream()
            .filter(member -> List.of(names).contains(member.name()))
            .toList();
    return Graft.of(MINE, from, chosen);
  }

  @Test
  void member_withTheSameParameters_isReplaced_andNothingElse() {
    assertThat(graft("class Toy {\n  int twice(int other) { return 2 * other; }\n}\n", "twice"))
        .isEqualTo(MINE.replace("int x) { return x + x; }", "int other) { return 2 * other; }"));
  }

  @Test
  void member_thatIsMissing_comesWithItsCommentAndItsImport() {
    String from =
        """
        package toy;

        import java.util.Map;
        import java.util.Set;

        class Toy {
          Set<String> unused;

          /// What it means.
          Map<String, Integer> counts;
        }
        """;
    assertThat(graft(from, "counts"))
        .contains(
            "  List<String> names;\n\n  /// What it means.\n  Map<String, Integer> counts;\n}")
        .contains("import java.util.Map;")
        .doesNotContain("import java.util.Set;");
  }

  @Test
  void importOfANameInACommentOrString_isNotAdded() {
    String from =
        """
        import java.util.Map;
        import java.util.Set;
        class Toy {
          // Not a Set.
          Object counts = Map.of('"', /* Set */ "http://a \\" Set");
        }
        """;
    assertThat(graft(from, "counts")).contains("util.Map;").doesNotContain("util.Set;");
  }

  @Test
  void classInsideTheClass_comesAsOne() {
    String from =
        "class Toy {\n  record Pair(int a, int b) {\n    int sum() { return a + b; }\n  }\n}\n";
    assertThat(graft(from, "Pair", "sum", "a", "b"))
        .containsOnlyOnce("int sum()")
        .contains("  record Pair(int a, int b) {\n    int sum() { return a + b; }\n  }\n}");
  }

  @Test
  void fieldsThatShareALine_comeEachOnce() {
    String from =
        "class Toy {\n  int $hits, misses = 2, last[];\n  int head; int tail;\n"
            + "  /* Of */\n  /** all. */\n  int all;\n}\n";
    String text = graft(from, "$hits", "misses", "last", "head", "tail", "all");
    assertThat(text)
        .contains(
            "  int $hits;\n\n  int misses = 2;\n\n  int last[];\n\n  int head;\n\n  int tail;\n\n"
                + "  /* Of */\n  /** all. */\n  int all;\n}\n");
    assertThat(SourceMembers.isWhole(text)).isTrue();
  }

  @Test
  void blocksAndClassesBesideTheClass_comeToo() {
    String from =
        """
        package toy;

        class Toy {
          static final int[] TABLE = new int[4];

          static {
            TABLE[1] = 1;
          }
        }

        /// A pair.
        record Pair(int a, int b) {
          int sum() { return a + b; }
        }
        """;
    assertThat(graft(from, "TABLE", "static {}", "Pair", "a", "b", "sum"))
        .contains(
            "new int[4];\n\n  static {\n    TABLE[1] = 1;\n  }\n}\n\n/// A pair.\nrecord Pair(")
        .containsOnlyOnce("int sum()");
  }

  @Test
  void text_withoutItsOtherBrace_isNotWhole() {
    assertThat(SourceMembers.isWhole(MINE)).isTrue();
    assertThat(SourceMembers.isWhole(MINE.replace("x + x; }", "x + x;"))).isFalse();
  }
}
