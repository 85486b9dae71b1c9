package dev.rediscover.lessons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.limits.LostTime;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// Waits of two seconds, on a simulated machine that is eight times slower than an idle one.
class WaitLimitTest {
  private final AtomicLong seconds = new AtomicLong();
  private final WaitLimit limit =
      new WaitLimit(
          Duration.ofSeconds(2), new LostTime(() -> seconds.get() * 1_000_000_000, () -> 8));

  @Test
  void poll_outlastsAnEventThatTheLoadDelays() {
    assertThat(Poll.within(limit, () -> seconds.incrementAndGet() == 15)).isTrue();
  }

  @Test
  void poll_forAnEventThatNeverComes_endsUnderLoadToo() {
    assertThat(Poll.within(limit, () -> seconds.incrementAndGet() < 0)).isFalse();
  }

  @Test
  void socketCall_isRepeatedUntilTheLimit() throws IOException {
    assertThat(limit.<String>retry(_ -> replyAt(15))).isEqualTo("PONG");
    assertThatThrownBy(() -> limit.retry(_ -> replyAt(17)))
        .isInstanceOf(SocketTimeoutException.class);
  }

  private String replyAt(long second) throws SocketTimeoutException {
    if (seconds.incrementAndGet() < second) {
      throw new SocketTimeoutException();
    }
    return "PONG";
  }
}
