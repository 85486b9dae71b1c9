package dev.rediscover.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShortestDoubleTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "0",
        "-0",
        "3.1",
        "-0.5",
        "0.000001",
        "1e-7",
        "0.0012345678",
        "1.2345678e-4",
        "999999999.999999",
        "1000000000.5",
        "1.23451234567e+4",
        "4611686018427387904",
        "9223372036854776000",
        "1e+23",
        "12345678901234568000000",
        "5e-324",
        "1e-323",
        "1.5e-323",
        "-2.2250738585072014e-308"
      })
  void of_atEachChangeOfNotation_givesTheTextBack(String text) {
    assertThat(ShortestDouble.of(Double.parseDouble(text))).isEqualTo(text);
  }

  @Test
  void of_anyNumber_hasJavasShortestDigits() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      double number =
          Double.parseDouble(
              (random.nextLong() >> random.nextInt(64)) + "e" + random.nextInt(-30, 12));
      if (number != Math.rint(number) || Math.abs(number) > 0x1p62) {
        assertThat(new BigDecimal(ShortestDouble.of(number)))
            .isEqualByComparingTo(BigDecimal.valueOf(number));
      }
    }
  }
}
