package dev.rediscover.config;

/// What is logged: this and what is graver.
public enum LogLevel {
  DEBUG,
  VERBOSE,
  NOTICE,
  WARNING,
  NOTHING
}
