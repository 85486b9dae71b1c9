package dev.rediscover.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RealsTest {
  /// The texts are close to the midpoint of two doubles, where rounding twice would go wrong.
  @Test
  void parse_nearATie_roundsAsJavaDoes() {
    Random random = new Random(1);
    for (int i = 0; i < 50_000; i++) {
      double low = Math.scalb(random.nextDouble(-1, 1), random.nextInt(-40, 70));
      BigDecimal tie = new BigDecimal(low).add(new BigDecimal(Math.ulp(low) / 2));
      String text = tie.round(new MathContext(random.nextInt(1, 30))).toString();
      assertThat(Reals.parse(Slice.of(text))).as(text).isEqualTo(Double.parseDouble(text));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", ".", "+", "e1", ".e1", "1e", "1e+", "1.2.3", "1e1.5", "--1", "1 ", "nan", "1e400"
      })
  void parse_anInvalidNumber_isRejected(String text) {
    assertThatThrownBy(() -> Reals.parse(Slice.of(text))).isInstanceOf(RespError.class);
  }
}
