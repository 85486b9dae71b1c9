package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Rows wrap prose, but not text whose columns are aligned.
class LayoutTest {
  @Test
  void row_keepsAlignedLinesWhole() {
    String bar = "     0.007  2       GET grape    1 !" + " ".repeat(40) + "├─┤";
    String prose = "no order of these commands explains all replies, ".repeat(2).strip();

    assertThat(Layout.row("got", prose + "\n" + bar).lines())
        .hasSize(3)
        .endsWith(" ".repeat(12) + bar);
  }
}
