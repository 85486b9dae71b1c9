package dev.rediscover.config;

/// How many clients there may be, and what each may send and leave unread: CLIENTS in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class ClientsConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<Long> maxclients =
      settings.anyTime(
          "maxclients",
          SettingKind.number(1, Integer.MAX_VALUE),
          "10000",
          "maximum number of client connections");

  public final Setting<Long> maxmemoryClients =
      settings.anyTime(
          "maxmemory-clients",
          SettingKind.memoryOrPercent(),
          "0",
          "memory limit for all client buffers, in bytes or percent of maxmemory; 0 is no limit");

  public final Setting<Long> protoMaxBulkLen =
      settings.anyTime(
          "proto-max-bulk-len",
          SettingKind.memory(1 << 20, Long.MAX_VALUE),
          "512mb",
          "maximum length of a bulk string in a request");

  public final Setting<Long> clientQueryBufferLimit =
      settings.anyTime(
          "client-query-buffer-limit",
          SettingKind.memory(1 << 20, Long.MAX_VALUE),
          "1gb",
          "maximum size of one client's query buffer");

  public final Setting<OutputLimits> clientOutputBufferLimit =
      settings.anyTime(
          "client-output-buffer-limit",
          OutputLimits.kind(),
          OutputLimits.DEFAULT,
          "output buffer limits of each client class");

  public final Setting<Long> trackingTableMaxKeys =
      settings.anyTime(
          "tracking-table-max-keys",
          SettingKind.number(),
          "1000000",
          "maximum number of keys tracked for client-side caching; 0 is no limit");
}
