package dev.rediscover.ops;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import dev.rediscover.config.LogFormat;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Encodes a log event in the current `log-format`.
///
/// It builds the legacy format itself, because a Logback pattern and a `DateTimeFormatter` would
/// load the pattern parser and the JDK's locale data during start-up.
///
/// Thread: any.
@NullMarked
final class LogEncoder extends EncoderBase<ILoggingEvent> {
  private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";

  @Override
  public byte[] encode(ILoggingEvent event) {
    return line(event, StructuredLog.format()).getBytes(UTF_8);
  }

  static String line(ILoggingEvent event, LogFormat format) {
    IThrowableProxy thrown = event.getThrowableProxy();
    String trace = thrown == null ? null : ThrowableProxyUtil.asString(thrown);
    if (format == LogFormat.LEGACY) {
      return legacyLine(event, trace);
    }
    return new LogRecordFields(
            event.getInstant(),
            event.getLevel().toString(),
            event.getThreadName(),
            event.getLoggerName(),
            String.valueOf(event.getFormattedMessage()),
            trace)
        .line(format);
  }

  /// For example `05 Jan 2026 09:30:00.042 INFO Ready`, in UTC.
  private static String legacyLine(ILoggingEvent event, @Nullable String trace) {
    LocalDateTime time = LocalDateTime.ofInstant(event.getInstant(), ZoneOffset.UTC);
    int month = 3 * (time.getMonthValue() - 1);
    var line = new StringBuilder();
    line.append(padded(time.getDayOfMonth(), 2)).append(' ');
    line.append(MONTHS, month, month + 3).append(' ');
    line.append(time.getYear()).append(' ');
    line.append(padded(time.getHour(), 2)).append(':');
    line.append(padded(time.getMinute(), 2)).append(':');
    line.append(padded(time.getSecond(), 2)).append('.');
    line.append(padded(time.getNano() / 1_000_000, 3)).append(' ');
    line.append(event.getLevel()).append(' ');
    line.append(event.getFormattedMessage()).append(System.lineSeparator());
    return line.append(trace == null ? "" : trace).toString();
  }

  private static String padded(int number, int width) {
    String digits = Integer.toString(number);
    return "0".repeat(width - digits.length()).concat(digits);
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}
