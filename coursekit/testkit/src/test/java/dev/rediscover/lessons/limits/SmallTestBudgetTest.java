package dev.rediscover.lessons.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SmallTestBudgetTest {
  private static final Duration LIMIT = Duration.ofNanos(100);
  private static final StackTraceElement FIND = frame("dev.rediscover.store.Dict", "find");

  private static StackTraceElement frame(String type, String method) {
    return new StackTraceElement(type, method, null, -1);
  }

  @Test
  void spend_addsUpTheIntervals_andAFastMachineGetsNoLess() {
    var budget = new SmallTestBudget(LIMIT, () -> 0.1);
    assertThat(budget.spend(60, FIND)).isFalse();
    assertThat(budget.spend(60, FIND)).isTrue();
    assertThat(budget.allowed()).isEqualTo(LIMIT);
  }

  @Test
  void spend_onASlowMachine_allowsMore() {
    var budget = new SmallTestBudget(LIMIT, () -> 3);
    assertThat(budget.spend(250, FIND)).isFalse();
    assertThat(budget.spend(60, FIND)).isTrue();
  }

  @Test
  void spend_ignoresClassLoading_butNotALoopThatPrints() {
    var budget = new SmallTestBudget(LIMIT, () -> 1);
    assertThat(budget.spend(500, frame("java.lang.ClassLoader", "loadClass"), FIND)).isFalse();
    assertThat(budget.spend(500, frame("dev.rediscover.store.Cell", "<clinit>"), FIND)).isFalse();
    assertThat(budget.spend(500, frame("java.io.PrintStream", "println"), FIND)).isTrue();
  }
}
