package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoadGuardTest {
  private MachineLoad load = new MachineLoad(0, 0, 0);
  private int attempts;
  private final LoadGuard guard = new LoadGuard(0.25, () -> load, Duration.ZERO);

  @Test
  void measure_repeatsUntilTheMachineIsQuiet() throws Exception {
    assertThat(guard.measure(() -> attempt(attempts < 2 ? 90 : 10))).isEqualTo(3);
    assertThat(guard.highestCores()).isEqualTo(0.1);
  }

  @Test
  void measure_onAMachineThatStaysBusy_isRefused() {
    assertThatThrownBy(() -> guard.measure(() -> attempt(90)))
        .isInstanceOf(CannotCompare.class)
        .hasMessageContaining("0.90 cores");
    assertThat(attempts).isEqualTo(LoadGuard.ATTEMPTS);
  }

  @Test
  void measure_whereTheLoadIsUnknown_isAccepted() throws Exception {
    LoadGuard blind = new LoadGuard(0.25, () -> new MachineLoad(-1, 0, 0), Duration.ZERO);

    assertThat(blind.measure(() -> attempt(90))).isEqualTo(1);
  }

  /// An attempt during which the benchmark uses one core and other processes this share of another.
  private int attempt(int foreignPercent) {
    load =
        new MachineLoad(
            load.busyNanos() + 100 + foreignPercent, load.ownNanos() + 100, load.wallNanos() + 100);
    return ++attempts;
  }
}
