package dev.rediscover.collection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScoreTextTest {
  @Test
  void parse_ofShortestFormsAndNumbersNextToATie_equalsTheJdk() {
    Random random = new Random(135);
    for (int i = 0; i < 50_000; i++) {
      double number = random.nextGaussian() * Math.pow(10, random.nextInt(-12, 22));
      BigDecimal tie =
          new BigDecimal(number).add(new BigDecimal(Math.nextUp(number))).divide(BigDecimal.TWO);
      assertParsed(Double.toString(number));
      assertParsed(tie.round(new MathContext(random.nextInt(1, 22))).toString());
    }
  }

  @Test
  void parse_atTheLimitsOfDigitsAndExponents_equalsTheJdk() {
    String texts =
        "0 -0 -0.0 5. 007 1e0 1e-0 1e+2 1e-22 1e-23 1e999 -1e-999 1e9223372036854775807"
            + " 1e-9223372036854775808 1.5e-9223372036854775807 9007199254740993 4503599627370496.5"
            + " 999999999999999999 9999999999999999999 100000000000000000.5 100000000000000000e-3";
    List.of(texts.split(" ")).forEach(ScoreTextTest::assertParsed);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "-", ".5", "1..", "1.2.3", "1e", "1e1.5", "1x1", "+1", "1 ", "in", "INF"})
  void isScore_ofOtherSpellings_isFalse(String text) {
    assertThat(ScoreText.isScore(Slice.of(text))).isFalse();
  }

  private static void assertParsed(String text) {
    assertThat(ScoreText.isScore(Slice.of(text))).as(text).isTrue();
    assertThat(Double.doubleToLongBits(ScoreText.parse(Slice.of(text))))
        .as(text)
        .isEqualTo(Double.doubleToLongBits(Double.parseDouble(text)));
  }
}
