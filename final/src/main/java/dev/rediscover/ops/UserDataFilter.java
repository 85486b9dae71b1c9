package dev.rediscover.ops;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/// Implements `hide-user-data-from-log`: a message that carries the SLF4J marker `USER_DATA` is
/// logged with its parameters redacted.
///
/// Thread: any.
@NullMarked
final class UserDataFilter extends TurboFilter {
  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] parameters,
      @Nullable Throwable cause) {
    if (marker == null || format == null || !marker.getName().equals("USER_DATA")) {
      return FilterReply.NEUTRAL;
    }
    logger
        .atLevel(org.slf4j.event.Level.valueOf(level.toString()))
        .log(format.replace("{}", "*redacted*"));
    return FilterReply.DENY;
  }
}
