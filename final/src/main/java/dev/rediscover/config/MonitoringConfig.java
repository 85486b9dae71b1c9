package dev.rediscover.config;

import dev.rediscover.notification.NotificationFlags;

/// What the server notes of slow commands, and tells of its keys: SLOW LOG, LATENCY MONITOR and EVENT
/// NOTIFICATION in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class MonitoringConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<NotificationFlags> notifyKeyspaceEvents =
      settings.anyTime(
          "notify-keyspace-events",
          new SettingKind<>(
              "letters",
              (letters, before) -> NotificationFlags.parse(letters),
              NotificationFlags::toString),
          "",
          "keyspace notification classes to publish: K E g $ l s h z x e t n m, or A for most");

  public final Setting<Long> slowlogLogSlowerThan =
      settings
          .anyTime(
              "slowlog-log-slower-than",
              SettingKind.number(-1, Long.MAX_VALUE),
              "10000",
              "slow log threshold in microseconds; -1 disables the slow log")
          .alias("commandlog-execution-slower-than");

  public final Setting<Long> slowlogMaxLen =
      settings
          .anyTime(
              "slowlog-max-len", SettingKind.number(), "128", "maximum number of slow log entries")
          .alias("commandlog-slow-execution-max-len");

  public final Setting<Long> latencyMonitorThreshold =
      settings.anyTime(
          "latency-monitor-threshold",
          SettingKind.number(),
          "0",
          "latency monitor threshold in milliseconds; 0 disables the monitor");

  public final Setting<Boolean> latencyTracking =
      settings.anyTime(
          "latency-tracking",
          SettingKind.yesNo(),
          "yes",
          "track per-command latency for INFO latencystats");

  public final Setting<Percentiles> latencyTrackingInfoPercentiles =
      settings.anyTime(
          "latency-tracking-info-percentiles",
          Percentiles.kind(),
          "50 99 99.9",
          "percentiles reported by INFO latencystats");
}
