package dev.rediscover.ops;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import dev.rediscover.config.LogFormat;
import java.io.IOException;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Compares the legacy log format with the Logback pattern that defines it.
final class LogEncoderTest {
  private static final long YEAR_2100_MILLIS = 4_102_444_800_000L;

  private final LoggerContext loggers = new LoggerContext();

  @Test
  void formatsEveryTimestampAsThePatternDoes() {
    PatternLayout pattern = pattern();
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      LoggingEvent event = event(null);
      event.setInstant(Instant.ofEpochMilli(random.nextLong(YEAR_2100_MILLIS)));
      assertThat(LogEncoder.line(event, LogFormat.LEGACY)).isEqualTo(pattern.doLayout(event));
    }
  }

  @Test
  void formatsAStackTraceAsThePatternDoes() {
    var failure = new IllegalStateException("outer", new IOException("cause"));
    failure.addSuppressed(new IOException("suppressed"));
    LoggingEvent event = event(failure);
    assertThat(LogEncoder.line(event, LogFormat.LEGACY)).isEqualTo(pattern().doLayout(event));
  }

  private LoggingEvent event(Throwable thrown) {
    return new LoggingEvent(
        "caller", loggers.getLogger("test"), Level.WARN, "port {}", thrown, new Object[] {6379});
  }

  private PatternLayout pattern() {
    var layout = new PatternLayout();
    layout.setContext(loggers);
    layout.setPattern("%d{dd MMM yyyy HH:mm:ss.SSS, UTC, und} %level %msg%n%ex");
    layout.start();
    return layout;
  }
}
