package dev.rediscover.config;

/// Who may do something dangerous: `enable-debug-command` and others.
public enum AccessLevel {
  NO,
  YES,
  LOCAL
}
