package dev.rediscover.config;

import java.util.List;

/// Encrypted connections: TLS/SSL in `redis.conf`.
///
/// Thread: engine, once the server runs.
public final class TlsConfig {
  final SettingGroup settings = new SettingGroup();

  public final Setting<Long> tlsPort =
      settings.atStart(
          "tls-port", SettingKind.number(0, 65_535), "0", "TLS port; 0 disables TLS for clients");

  public final Setting<String> tlsCertFile =
      settings.anyTime(
          "tls-cert-file", SettingKind.text(), "", "server certificate chain in PEM format");

  public final Setting<String> tlsKeyFile =
      settings.anyTime(
          "tls-key-file",
          SettingKind.text(),
          "",
          "private key in PEM format (PKCS#8, PKCS#1 or SEC1)");

  public final Setting<String> tlsKeyFilePass =
      settings
          .anyTime(
              "tls-key-file-pass",
              SettingKind.text(),
              "",
              "passphrase of an encrypted tls-key-file")
          .secret();

  public final Setting<String> tlsCaCertFile =
      settings.anyTime(
          "tls-ca-cert-file", SettingKind.text(), "", "trusted CA certificates in PEM format");

  public final Setting<String> tlsAuthClients =
      settings.anyTime(
          "tls-auth-clients",
          SettingKind.oneOf(List.of("yes", "no", "optional")),
          "yes",
          "require client certificates (mutual TLS)");

  public final Setting<String> tlsProtocols =
      settings.anyTime(
          "tls-protocols",
          SettingKind.words("TLSv1.2 TLSv1.3"),
          "",
          "enabled TLS versions; empty enables TLSv1.2 and TLSv1.3");

  public final Setting<String> tlsCiphers =
      settings.anyTime(
          "tls-ciphers", SettingKind.text(), "", "TLS 1.2 ciphers as an OpenSSL cipher list");

  public final Setting<String> tlsCiphersuites =
      settings.anyTime(
          "tls-ciphersuites", SettingKind.text(), "", "TLS 1.3 cipher suites, separated by colons");

  public final Setting<Boolean> tlsPreferServerCiphers =
      settings.anyTime(
          "tls-prefer-server-ciphers",
          SettingKind.yesNo(),
          "no",
          "choose the cipher by the server's order of preference instead of the client's");

  public final Setting<String> tlsDhParamsFile =
      settings.anyTime(
          "tls-dh-params-file",
          SettingKind.text(),
          "",
          "disables DHE ciphers if set, because the JDK cannot use custom DH parameters");

  public final Setting<Long> tlsAutoReloadInterval =
      settings.anyTime(
          "tls-auto-reload-interval",
          SettingKind.number(0, Integer.MAX_VALUE),
          "0",
          "seconds after which a new connection reloads the TLS files; 0 disables reloading");

  public final Setting<String> tlsCaCertDir =
      settings.anyTime(
          "tls-ca-cert-dir",
          SettingKind.text(),
          "",
          "directory of trusted CA certificates, indexed by openssl rehash");

  public final Setting<String> tlsClientCertFile =
      settings.anyTime(
          "tls-client-cert-file",
          SettingKind.text(),
          "",
          "certificate for outgoing connections; empty uses tls-cert-file");

  public final Setting<String> tlsClientKeyFile =
      settings.anyTime(
          "tls-client-key-file", SettingKind.text(), "", "private key of tls-client-cert-file");

  public final Setting<String> tlsClientKeyFilePass =
      settings
          .anyTime(
              "tls-client-key-file-pass",
              SettingKind.text(),
              "",
              "passphrase of an encrypted tls-client-key-file")
          .secret();

  public final Setting<Boolean> tlsCluster =
      settings.anyTime(
          "tls-cluster",
          SettingKind.yesNo(),
          "no",
          "use TLS for the cluster bus, slot migration and Raft");

  public final Setting<Boolean> tlsReplication =
      settings.anyTime(
          "tls-replication", SettingKind.yesNo(), "no", "use TLS for the link to the primary");

  /// The settings that name a file or directory to read.
  public List<Setting<String>> files() {
    return List.of(
        tlsCertFile, tlsKeyFile, tlsClientCertFile, tlsClientKeyFile, tlsCaCertFile, tlsCaCertDir);
  }
}
