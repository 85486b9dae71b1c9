package dev.rediscover.server.info;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class InfoLinesTest {
  @Test
  void fixed_roundsTheExactValue() {
    for (double value : new double[] {0, -0.0, -0.001, 0.125, 1.005, 0.995, 9.999, 0x1p62}) {
      assertExact(value, 2);
    }
    var random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      int digits = random.nextInt(1, 16);
      double tie = (random.nextInt(-2_000, 2_000) + 0.5) / Math.pow(10, digits);
      assertExact(tie, digits);
      assertExact(Math.nextDown(tie), digits);
      assertExact(Math.nextUp(tie), digits);
      assertExact(Math.scalb(random.nextDouble(), random.nextInt(-20, 62)), digits);
    }
  }

  @Test
  void fixed_refusesWhatItCannotFormat() {
    for (double value : new double[] {Double.NaN, Double.NEGATIVE_INFINITY, 0x1p63}) {
      assertThatIllegalArgumentException().isThrownBy(() -> InfoLines.fixed(value, 2));
    }
  }

  private static void assertExact(double value, int digits) {
    assertThat(InfoLines.fixed(value, digits))
        .isEqualTo(new BigDecimal(value).setScale(digits, RoundingMode.HALF_UP).toPlainString());
  }
}
