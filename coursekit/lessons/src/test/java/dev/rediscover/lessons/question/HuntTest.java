package dev.rediscover.lessons.question;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.tools.source.MemoryCompiler;
import dev.rediscover.toy.CounterHunts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HuntTest {
  private static final HuntPack PACK =
      new HuntPack("", counter("more"), Map.of("1.31", List.of(counter("Math.abs(more)"))));

  private static Map<String, byte[]> counter(String sum) {
    String text =
        "package dev.rediscover.toy; public final class Counter {"
            + " public int add(int more) { return "
            + sum
            + "; } }";
    return new MemoryCompiler()
        .compile(Map.of("dev/rediscover/toy/Counter.java", text), List.of())
        .classes();
  }

  private static void judge(String test) {
    Hunt.of("1.31", CounterHunts.class, test)
        .lookAgainAt("a sum has a sign")
        .judge(PACK, new SplittableRandom(1));
  }

  @Test
  void judge_aTestThatFindsTheMistake_holds() {
    judge("good");
    judge("counting");
  }

  @ParameterizedTest
  @CsvSource({
    "blind, the mistake is still hidden, a sum has a sign",
    "unfair, a solution that is right, 'two, at CounterHunts.java:'",
    "accident, a failing assertion in your test, NegativeArraySizeException"
  })
  void judge_aTestThatProvesNothing_saysWhy(String test, String verdict, String detail) {
    assertThatThrownBy(() -> judge(test))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(verdict, detail);
  }

  @Test
  void judge_aTestThatOnlyCountsItsRuns_isCaught() {
    assertThatThrownBy(() -> judge("everySecond")).isInstanceOf(AssertionError.class);
  }

  @Test
  void judge_aTestThatIsToBeWritten_isNotDone() {
    assertThatThrownBy(() -> judge("open"))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessage("exercise 1.31: assert something");
  }

  @Test
  void read_whatWasWritten_isTheSame() throws IOException {
    byte[] zip = PACK.toBytes();
    HuntPack again = HuntPack.read(new ByteArrayInputStream(zip));
    assertThat(again.toBytes()).isEqualTo(zip);
    assertThat(again.wrong().get("1.31").getFirst()).containsOnlyKeys("dev.rediscover.toy.Counter");
  }
}
