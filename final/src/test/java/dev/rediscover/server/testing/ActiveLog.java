package dev.rediscover.server.testing;

import dev.rediscover.command.WriteLog;

/// A log that is always on, so that a test can write it as a lambda.
public interface ActiveLog extends WriteLog {
  @Override
  default boolean isOn() {
    return true;
  }
}
