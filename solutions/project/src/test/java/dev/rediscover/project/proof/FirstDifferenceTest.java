package dev.rediscover.project.proof;

import static dev.rediscover.project.harness.ServerReply.ofBulk;
import static dev.rediscover.project.harness.ServerReply.ofBulks;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.FirstDifference;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A long reply is shown around its first difference.
class FirstDifferenceTest {
  private static final String LONG = "a".repeat(500);

  @Test
  void trimmedValue_isShownAtItsEndAndNotAtItsLength() {
    assertThat(FirstDifference.show(ofBulk(LONG + " \n"), ofBulk(LONG)).lines().skip(1))
        .containsExactly(
            "the first difference is at offset 500 of the value:",
            "expected  …\"aaaaaaaaaaaaaaaaaaaa \\n\"",
            "got       …\"aaaaaaaaaaaaaaaaaaaa\"");
  }

  @Test
  void array_namesTheElement() {
    assertThat(FirstDifference.show(ofBulks(List.of(LONG, "xy")), ofBulks(List.of(LONG, "xz"))))
        .endsWith("offset 1 of element 1:\nexpected  \"xy\"\ngot       \"xz\"");
  }

  @Test
  void escapedBytes_fitBesideTheLabel() {
    String zeros = "\0".repeat(300);
    String shown = FirstDifference.show(ofBulk(zeros + "a" + zeros), ofBulk(zeros + "b" + zeros));
    assertThat(shown.lines().skip(1)).hasSize(3).allMatch(line -> line.length() <= 68);
  }

  @Test
  void shortOrMissingValue_needsNoExplanation() {
    assertThat(FirstDifference.show(ofBulk("a"), ofBulk("b"))).hasLineCount(1);
    assertThat(FirstDifference.show(ofBulk(LONG), ofBulk(null))).hasLineCount(1);
  }
}
