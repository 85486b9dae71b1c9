package dev.rediscover.tools.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

/// Merges of a method whose given lines the course has changed.
class SourceMergeTest {
  private static final String STUB =
      "throw new UnsupportedOperationException(\"exercise 1.4: remove it\");";

  private static String source(String body) {
    return "class Toy {\n  void remove(int key) {\n    " + body + "\n  }\n}\n";
  }

  private static SourceMerge merge(String base, String mine, String theirs) {
    return SourceMerge.of(source(base), source(mine), source(theirs));
  }

  @Test
  void addsGivenLinesAboveTheLearnersCode() {
    SourceMerge merge = merge(STUB, "drop(key);", "notify(key);\n    " + STUB);

    assertThat(merge.text()).isEqualTo(source("notify(key);\n    drop(key);"));
    assertThat(merge.merged()).containsExactly("Toy.remove");
  }

  @Test
  void updatesGivenLinesAroundSeveralPlaceholdersDespiteReformatting() {
    String form = "if (key < %d) { %s } else { %s }";
    SourceMerge merge =
        merge(
            String.format(Locale.ROOT, form, 0, STUB, STUB),
            "if(key<0)\n{ if (a) { b(); } }\nelse\n{ c(); }",
            String.format(Locale.ROOT, form, 1, STUB, STUB));

    assertThat(merge.text())
        .isEqualTo(source(String.format(Locale.ROOT, form, 1, "if (a) { b(); }", "c();")));
  }

  @Test
  void removesGivenLinesThatTheCourseRemoved() {
    assertThat(merge("count(); " + STUB, "count(); drop(key);", STUB).text())
        .isEqualTo(source("drop(key);"));
  }

  @Test
  void doesNotRepeatLinesThatTheLearnerAlreadyHas() {
    SourceMerge merge = merge(STUB, "notify(key); drop(key);", "notify(key); " + STUB);

    assertThat(merge.text()).isEqualTo(source("notify(key); drop(key);"));
    assertThat(merge.merged()).isEmpty();
  }

  @Test
  void ignoresARewordedPlaceholder() {
    String reworded = STUB.replace("remove it", "delete\"\n + \" the key");
    SourceMerge merge = merge("check(); " + STUB, "drop(key);", "check(); " + reworded);

    assertThat(merge.text()).isEqualTo(source("drop(key);"));
    assertThat(merge.conflicts()).isEmpty();
  }

  @Test
  void namesAMethodWhoseGivenLinesBothSidesChanged() {
    SourceMerge merge = merge("check(); " + STUB, "drop(key);", "check(key); " + STUB);

    assertThat(merge.text()).isEqualTo(source("drop(key);"));
    assertThat(merge.conflicts()).containsExactly("Toy.remove");
  }

  @Test
  void namesAGivenMethodThatBothSidesChanged() {
    assertThat(merge("a();", "b();", "c();").conflicts()).containsExactly("Toy.remove");
  }

  @Test
  void namesAHelperThatHidesANewMemberOfTheCourse() {
    SourceMerge merge = SourceMerge.of("class Toy { int a; }", source("a();"), source("b();"));

    assertThat(merge.conflicts()).containsExactly("Toy.remove");
  }

  @Test
  void keepsWhatIsNoMethod() {
    String base = "class Toy {\n  int find(int key) {\n    return 0;\n  }\n}\n";
    String mine =
        base.replace("0", "TABLE[key] + Other.ONE")
            .replace(
                "{\n  int find",
                """
                {
                  static final int[] TABLE = new int[9];

                  static {
                    TABLE[1] = 1;
                  }

                  int hits, misses;

                  int find\
                """)
            .concat("\nclass Other {\n  static final int ONE = 1;\n}\n");
    SourceMerge merge = SourceMerge.of(base, mine, base.replace("class Toy", "final class Toy"));
    assertThat(merge.text())
        .contains("final class Toy")
        .contains("TABLE[1] = 1;")
        .contains("int hits;")
        .contains("int misses;")
        .contains("class Other {\n  static final int ONE = 1;\n}");
  }

  @Test
  void tellsOfAMethodThatHasAnotherShapeNow() {
    String base = "class Toy {\n  int find(int key) {\n    return 0;\n  }\n}\n";
    SourceMerge merge =
        SourceMerge.of(base, base.replace("0", "key"), base.replace("int key", "long key"));
    assertThat(merge.left()).containsExactly("Toy.find");
    assertThat(merge.text()).contains("int find(long key)").contains("return key;");
  }
}
