package dev.rediscover.config;

import java.util.List;

/// Passwords, users, and what not everybody may do: SECURITY in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class SecurityConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<String> requirepass =
      settings
          .anyTime("requirepass", SettingKind.text(), "", "password of the default user")
          .secret();

  public final Setting<String> aclfile =
      settings.atStart("aclfile", SettingKind.text(), "", "file of ACL users");

  public final Setting<String> aclPubsubDefault =
      settings.anyTime(
          "acl-pubsub-default",
          SettingKind.oneOf(List.of("allchannels", "resetchannels")),
          "resetchannels",
          "Pub/Sub channel permissions of new users");

  public final Setting<Long> acllogMaxLen =
      settings.anyTime(
          "acllog-max-len", SettingKind.number(), "128", "maximum number of ACL LOG entries");

  public final Setting<Boolean> hideUserDataFromLog =
      settings.anyTime(
          "hide-user-data-from-log",
          SettingKind.yesNo(),
          "no",
          "redact key names and error replies in log messages");

  public final Setting<AccessLevel> enableDebugCommand =
      settings.atStart(
          "enable-debug-command",
          SettingKind.oneOf(AccessLevel.values()),
          "no",
          "allow DEBUG; local allows it for local clients only");

  public final Setting<AccessLevel> enableModuleCommand =
      settings.atStart(
          "enable-module-command",
          SettingKind.oneOf(AccessLevel.values()),
          "no",
          "allow MODULE LOAD and UNLOAD; local allows them for local clients only");
  public final Setting<AccessLevel> enableProtectedConfigs =
      settings.atStart(
          "enable-protected-configs",
          SettingKind.oneOf(AccessLevel.values()),
          "no",
          "allow CONFIG SET of dir and dbfilename; local allows it for local clients only");
}
