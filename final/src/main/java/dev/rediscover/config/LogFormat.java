package dev.rediscover.config;

import org.jspecify.annotations.NullMarked;

/// The values of `log-format`, which are those of Valkey.
@NullMarked
public enum LogFormat {
  /// Plain text.
  LEGACY,
  /// One line of `key=value` pairs for each event.
  LOGFMT,
  /// One line with a JSON object for each event.
  JSON
}
