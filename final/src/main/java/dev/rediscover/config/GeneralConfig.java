package dev.rediscover.config;

import java.nio.file.Path;
import java.util.List;

/// The process and its files, its log and its end: GENERAL and SHUTDOWN in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class GeneralConfig {
  private static final SettingKind<ShutdownMode> SHUTDOWN =
      new SettingKind<>(
          "save|nosave|now|force ...",
          // Valkey's `failover` is what a cluster primary always attempts on SIGTERM.
          (text, before) -> ShutdownMode.parse(text.replaceAll("(?i)\\bfailover\\b", "default")),
          ShutdownMode::toString);

  final SettingGroup settings = new SettingGroup();

  public final Setting<Long> databases =
      settings.atStart("databases", SettingKind.number(1, 10_000), "16", "number of databases");

  public final Setting<Path> dir =
      settings.ifAllowed("dir", SettingKind.folder(), "", "data directory").staysWhileLoading();

  public final Setting<LogLevel> loglevel =
      settings.anyTime("loglevel", SettingKind.oneOf(LogLevel.values()), "notice", "log verbosity");

  public final Setting<LogFormat> logFormat =
      settings.anyTime(
          "log-format",
          SettingKind.oneOf(LogFormat.values()),
          "legacy",
          "format of log lines; legacy is plain text");

  public final Setting<String> logfile =
      settings.atStart(
          "logfile", SettingKind.text(), "", "log file; empty logs to standard output");

  public final Setting<String> pidfile =
      settings.atStart("pidfile", SettingKind.text(), "", "file to write the process ID to");

  public final Setting<Boolean> daemonize =
      settings.atStart(
          "daemonize",
          SettingKind.yesNo(),
          "no",
          "run in the background; the start command returns once the server is ready");

  public final Setting<String> supervised =
      settings.atStart(
          "supervised",
          SettingKind.oneOf(List.of("upstart", "systemd", "auto", "no")),
          "no",
          "notify systemd of readiness and shutdown; upstart has no effect");

  public final Setting<Long> hz =
      settings.anyTime(
          "hz",
          SettingKind.numberBroughtWithin(0, Integer.MAX_VALUE, 1, 500),
          "10",
          "frequency of background tasks per second, 1 to 500");

  public final Setting<Long> busyReplyThreshold =
      settings
          .anyTime(
              "busy-reply-threshold",
              SettingKind.number(),
              "5000",
              "milliseconds a script may run before other clients get BUSY; 0 is no limit")
          .alias("lua-time-limit");

  public final Setting<Boolean> strictCompatibility =
      settings.anyTime(
          "strict-compatibility",
          SettingKind.yesNo(),
          "no",
          "follow the changes in Redis 7.2 and 7.4 that can break applications written for 7.0");

  public final Setting<Long> shutdownTimeout =
      settings.anyTime(
          "shutdown-timeout",
          SettingKind.number(0, Integer.MAX_VALUE),
          "10",
          "seconds to wait for lagging replicas during shutdown");

  public final Setting<ShutdownMode> shutdownOnSigterm =
      settings.anyTime(
          "shutdown-on-sigterm", SHUTDOWN, "default", "SHUTDOWN options used on SIGTERM");

  public final Setting<ShutdownMode> shutdownOnSigint =
      settings.anyTime(
          "shutdown-on-sigint", SHUTDOWN, "default", "SHUTDOWN options used on SIGINT");
}
