package dev.rediscover.config;

import java.util.List;
import java.util.Map;

/// Both ends of a link between a primary and its replicas: REPLICATION in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class ReplicationConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<String> replicaof =
      settings
          .atStart(
              "replicaof",
              new SettingKind<String>("host port", (text, before) -> primary(text), text -> text),
              "",
              "primary to replicate from")
          .alias("slaveof");

  public final Setting<String> masterauth =
      settings
          .anyTime(
              "masterauth",
              SettingKind.text(),
              "",
              "password for authenticating to the primary and to other nodes")
          .alias("primaryauth")
          .secret();

  public final Setting<String> masteruser =
      settings
          .anyTime(
              "masteruser",
              SettingKind.text(),
              "",
              "ACL user for authenticating to the primary and to other nodes")
          .alias("primaryuser")
          .secret();

  public final Setting<Boolean> replicaReadOnly =
      settings
          .anyTime(
              "replica-read-only", SettingKind.yesNo(), "yes", "reject client writes on a replica")
          .alias("slave-read-only");

  public final Setting<Boolean> replicaServeStaleData =
      settings
          .anyTime(
              "replica-serve-stale-data",
              SettingKind.yesNo(),
              "yes",
              "serve possibly stale data while the link to the primary is down")
          .alias("slave-serve-stale-data");

  public final Setting<Boolean> replicaIgnoreMaxmemory =
      settings
          .anyTime(
              "replica-ignore-maxmemory",
              SettingKind.yesNo(),
              "yes",
              "do not evict on a replica; apply the primary's evictions instead")
          .alias("slave-ignore-maxmemory");

  public final Setting<Long> replicaPriority =
      settings
          .anyTime(
              "replica-priority",
              SettingKind.number(),
              "100",
              "Sentinel promotion priority, lowest first; 0 prevents promotion")
          .alias("slave-priority");

  public final Setting<Boolean> replicaAnnounced =
      settings.anyTime(
          "replica-announced",
          SettingKind.yesNo(),
          "yes",
          "let Sentinel report this replica to clients");

  public final Setting<String> replicaAnnounceIp =
      settings
          .anyTime(
              "replica-announce-ip", SettingKind.text(), "", "IP address reported to the primary")
          .alias("slave-announce-ip");

  public final Setting<Long> replicaAnnouncePort =
      settings
          .anyTime(
              "replica-announce-port",
              SettingKind.number(0, 65_535),
              "0",
              "port reported to the primary; 0 uses the listening port")
          .alias("slave-announce-port");

  public final Setting<Long> replBacklogSize =
      settings.anyTime(
          "repl-backlog-size",
          SettingKind.memory(1, Long.MAX_VALUE),
          "1mb",
          "size of the replication backlog used for partial resynchronization");

  public final Setting<Long> replBacklogTtl =
      settings.anyTime(
          "repl-backlog-ttl",
          SettingKind.number(),
          "3600",
          "seconds without replicas after which the backlog is freed; 0 keeps it");

  public final Setting<Long> replTimeout =
      settings.anyTime(
          "repl-timeout",
          SettingKind.number(1, Integer.MAX_VALUE),
          "60",
          "replication link timeout in seconds");

  public final Setting<Long> replPingReplicaPeriod =
      settings
          .anyTime(
              "repl-ping-replica-period",
              SettingKind.number(1, Integer.MAX_VALUE),
              "10",
              "seconds between pings to replicas")
          .alias("repl-ping-slave-period");

  public final Setting<Long> replDisklessSyncDelay =
      settings.anyTime(
          "repl-diskless-sync-delay",
          SettingKind.number(),
          "5",
          "seconds to wait for more replicas before a diskless full sync");

  public final Setting<Boolean> replDisklessSync =
      settings.anyTime(
          "repl-diskless-sync",
          SettingKind.yesNo(),
          "yes",
          "stream the RDB snapshot to replicas without writing it to disk");

  public final Setting<String> replDisklessLoad =
      settings
          .anyTime(
              "repl-diskless-load",
              SettingKind.oneOf(List.of("disabled", "on-empty-db", "swapdb"))
                  .withSynonyms(Map.of("flushdb", "disabled", "flush-before-load", "disabled")),
              "disabled",
              "how a replica loads a full sync; swapdb serves the old data meanwhile if both fit")
          .staysWhileLoading();

  public final Setting<Long> replDisklessSyncMaxReplicas =
      settings.anyTime(
          "repl-diskless-sync-max-replicas",
          SettingKind.number(0, Integer.MAX_VALUE),
          "0",
          "start a diskless sync early once this many replicas wait; 0 waits for the full delay");

  public final Setting<Boolean> replDisableTcpNodelay =
      settings.anyTime(
          "repl-disable-tcp-nodelay",
          SettingKind.yesNo(),
          "no",
          "disable TCP_NODELAY on replica links, trading latency for fewer packets");

  public final Setting<Long> minReplicasToWrite =
      settings
          .anyTime(
              "min-replicas-to-write",
              SettingKind.number(0, Integer.MAX_VALUE),
              "0",
              "reject writes with fewer healthy replicas than this; 0 disables the check")
          .alias("min-slaves-to-write");

  public final Setting<Long> minReplicasMaxLag =
      settings
          .anyTime(
              "min-replicas-max-lag",
              SettingKind.number(0, Integer.MAX_VALUE),
              "10",
              "maximum lag in seconds of a healthy replica")
          .alias("min-slaves-max-lag");

  private static String primary(String text) {
    String[] words = text.strip().split("\\s+");
    if (text.isBlank() || String.join(" ", words).equalsIgnoreCase("no one")) {
      return "";
    } else if (words.length < 2) {
      throw new IllegalArgumentException("wrong number of arguments");
    } else if (!words[words.length - 1].matches("\\d{1,5}")) {
      throw new IllegalArgumentException("Invalid master port");
    }
    return text;
  }
}
