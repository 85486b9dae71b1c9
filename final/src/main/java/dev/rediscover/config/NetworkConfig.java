package dev.rediscover.config;

/// Where the server listens, and whom it lets in: NETWORK in `redis.conf`, and the HTTP port for admins.
///
/// Thread: engine, once the server runs.
public final class NetworkConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<Long> port =
      settings.anyTime(
          "port",
          SettingKind.number(0, 65_535),
          "6379",
          "TCP port; 0 disables it if tls-port or unixsocket is set, and otherwise picks a free port");

  public final Setting<String> bind =
      settings.anyTime(
          "bind",
          SettingKind.words("address ..."),
          "127.0.0.1 -::1",
          "addresses to listen on; a leading - skips an unavailable address");

  public final Setting<Boolean> protectedMode =
      settings.anyTime(
          "protected-mode",
          SettingKind.yesNo(),
          "yes",
          "accept only local clients while the default user has no password");

  public final Setting<Long> tcpBacklog =
      settings.atStart(
          "tcp-backlog",
          SettingKind.number(0, Integer.MAX_VALUE),
          "511",
          "length of the TCP accept queue");

  public final Setting<Long> ioThreads =
      settings.atStart(
          "io-threads",
          SettingKind.number(1, 256),
          "1",
          "threads that serve clients, including the engine; the others read, parse and write");

  public final Setting<String> unixsocket =
      settings.atStart("unixsocket", SettingKind.text(), "", "path of a Unix socket to listen on");

  public final Setting<String> unixsocketperm =
      settings.atStart(
          "unixsocketperm",
          SettingKind.octal(0777),
          "0",
          "permissions of the Unix socket, such as 700; 0 uses the umask");

  public final Setting<String> unixsocketgroup =
      settings.atStart(
          "unixsocketgroup", SettingKind.text(), "", "group that owns the Unix socket");

  public final Setting<Long> timeout =
      settings.anyTime(
          "timeout",
          SettingKind.number(0, Integer.MAX_VALUE),
          "0",
          "seconds after which an idle client is disconnected; 0 disables the timeout");

  public final Setting<Long> tcpKeepalive =
      settings.anyTime(
          "tcp-keepalive",
          SettingKind.number(0, Integer.MAX_VALUE),
          "300",
          "TCP keepalive interval in seconds; 0 disables keepalive");

  public final Setting<String> bindSourceAddr =
      settings.anyTime(
          "bind-source-addr", SettingKind.text(), "", "local address for outgoing connections");

  public final Setting<Long> adminPort =
      settings.atStart(
          "admin-port",
          SettingKind.number(0, 65_535),
          "0",
          "HTTP port for the web page, /metrics, /health/live and /health/ready; 0 disables it");

  public final Setting<String> adminBind =
      settings.atStart(
          "admin-bind",
          SettingKind.words("address ..."),
          "127.0.0.1 -::1",
          "addresses the admin port listens on");

  public final Setting<String> adminHosts =
      settings.anyTime(
          "admin-hosts",
          SettingKind.words("name ..."),
          "",
          "host names the admin port accepts in addition to localhost");

  /// Whether a file or a flag has set `port 0` next to a Unix socket, which disables plain TCP.
  public boolean isUnixSocketOnly() {
    return port.get() == 0 && port.isGiven() && !unixsocket.get().isEmpty();
  }
}
