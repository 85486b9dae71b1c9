package dev.rediscover.config;

import org.jspecify.annotations.NullMarked;

/// Authentication between the members of a Raft group. Redis has none of these settings.
///
/// Thread: engine, once the server runs.
@NullMarked
public final class RaftAuthConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<String> raftSecret =
      settings
          .atStart(
              "raft-secret",
              SettingKind.text(),
              "",
              "shared secret that authenticates members on the Raft port")
          .secret();

  public final Setting<Boolean> raftSecretRequired =
      settings.atStart(
          "raft-secret-required",
          SettingKind.yesNo(),
          "yes",
          "require raft-secret of other members; without a secret or TLS, keep to loopback");
}
