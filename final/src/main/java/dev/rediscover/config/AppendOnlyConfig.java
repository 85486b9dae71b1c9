package dev.rediscover.config;

import dev.rediscover.persistence.FsyncPolicy;
import java.util.List;
import java.util.Locale;

/// The log of all changes: APPEND ONLY MODE in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class AppendOnlyConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<Boolean> appendonly =
      settings
          .anyTime(
              "appendonly",
              SettingKind.yesNo(),
              "no",
              "log every write to the append-only file (AOF)")
          .staysWhileLoading();

  public final Setting<FsyncPolicy> appendfsync =
      settings.anyTime(
          "appendfsync",
          SettingKind.oneOf(
              List.of(FsyncPolicy.EVERYSEC, FsyncPolicy.ALWAYS, FsyncPolicy.NO),
              policy -> policy.name().toLowerCase(Locale.ROOT)),
          "everysec",
          "when to fsync the AOF");

  public final Setting<String> appenddirname =
      settings.atStart(
          "appenddirname",
          SettingKind.fileName("appenddirname"),
          "appendonlydir",
          "directory of the AOF files, inside dir");

  public final Setting<String> appendfilename =
      settings.atStart(
          "appendfilename",
          SettingKind.fileName("appendfilename"),
          "appendonly.aof",
          "base name of the AOF files");

  public final Setting<Boolean> aofLoadTruncated =
      settings.anyTime(
          "aof-load-truncated",
          SettingKind.yesNo(),
          "yes",
          "load an AOF whose last command is incomplete");

  public final Setting<Boolean> aofUseRdbPreamble =
      settings.anyTime(
          "aof-use-rdb-preamble",
          SettingKind.yesNo(),
          "yes",
          "write the AOF base file in RDB format instead of as commands");

  public final Setting<Boolean> aofTimestampEnabled =
      settings.anyTime(
          "aof-timestamp-enabled",
          SettingKind.yesNo(),
          "no",
          "add timestamp annotations to the AOF");

  public final Setting<Boolean> aofDisableAutoGc =
      settings.anyTime(
          "aof-disable-auto-gc",
          SettingKind.yesNo(),
          "no",
          "keep obsolete AOF files after a rewrite");

  public final Setting<Long> autoAofRewritePercentage =
      settings.anyTime(
          "auto-aof-rewrite-percentage",
          SettingKind.number(0, Integer.MAX_VALUE),
          "100",
          "AOF growth, in percent, that triggers a rewrite; 0 disables automatic rewrites");

  public final Setting<Long> autoAofRewriteMinSize =
      settings.anyTime(
          "auto-aof-rewrite-min-size",
          SettingKind.memory(),
          "64mb",
          "minimum AOF size for an automatic rewrite");

  public final Setting<Boolean> noAppendfsyncOnRewrite =
      settings.anyTime(
          "no-appendfsync-on-rewrite",
          SettingKind.yesNo(),
          "no",
          "skip AOF fsyncs during a background save or rewrite");

  public final Setting<Boolean> aofRewriteIncrementalFsync =
      settings.anyTime(
          "aof-rewrite-incremental-fsync",
          SettingKind.yesNo(),
          "yes",
          "fsync the new AOF base file incrementally during a rewrite");
}
