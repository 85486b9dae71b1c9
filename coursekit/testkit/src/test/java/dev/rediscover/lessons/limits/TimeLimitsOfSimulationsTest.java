package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.SmallTests;
import dev.rediscover.toy.lincheck.FakeModelChecker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimeLimitsOfSimulationsTest {
  static class Helper {
    static void explore() {
      FakeModelChecker.check();
    }

    static void prepare() {}
  }

  @SmallTests
  static class Sample {
    @Tag("sample")
    void simulation() {
      Helper.explore();
    }

    @Tag("sample")
    void example() {
      Helper.prepare();
    }
  }

  @Test
  void simulationInAHelperClass_isExemptFromTheSmallLimit() throws NoSuchMethodException {
    assertThat(TimeLimits.isSmall(Sample.class.getDeclaredMethod("simulation"))).isFalse();
  }

  @Test
  void exampleThatSharesTheHelperClass_keepsTheSmallLimit() throws NoSuchMethodException {
    assertThat(TimeLimits.isSmall(Sample.class.getDeclaredMethod("example"))).isTrue();
  }
}
