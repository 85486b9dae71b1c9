package dev.rediscover.types.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class GeoWordsTest {
  /// Multiples of 2^-18 are exact ties, and small coordinates have products that only seem to be.
  @Test
  void coordinate_isTheExactValueRoundedToSeventeenPlaces() {
    Random random = new Random(135);
    for (int i = 0; i < 50_000; i++) {
      double any = Math.scalb(random.nextDouble(-180, 180), -random.nextInt(30));
      double degrees = i % 2 == 0 ? any : Math.rint(any * 0x1p18) / 0x1p18;
      BigDecimal exact = new BigDecimal(degrees).setScale(17, RoundingMode.HALF_EVEN);
      assertThat(GeoWords.coordinate(degrees))
          .isEqualTo(exact.stripTrailingZeros().toPlainString());
    }
  }
}
