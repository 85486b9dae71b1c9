package dev.rediscover.config;

import java.nio.file.Path;

/// A file of settings: YAML if its name or its first setting says so, else as `redis.conf` is.
public final class ConfigFile {
  private ConfigFile() {}

  /// Sets what the file says.
  ///
  /// @throws IllegalArgumentException if the file can't be read or a line means nothing: the message
  ///     is one sentence for the user
  public static void read(Path file, Config config) {
    byte[] bytes = FileBytes.of(file);
    read(file.toString(), ConfigFormat.of(file, bytes), bytes, config);
    config.file(file.toAbsolutePath());
  }

  /// Applies configuration that arrived on standard input, and keeps it for `daemonize`.
  public static void readStandardInput(byte[] bytes, Config config) {
    config.setStandardInput(bytes);
    read("standard input", ConfigFormat.ofContent(bytes), bytes, config);
  }

  /// Reads one source of configuration.
  ///
  /// @param name of the source, for error messages
  static void read(String name, ConfigFormat format, byte[] bytes, Config config) {
    config.declaredUsers().nextSource();
    if (format == ConfigFormat.YAML) {
      YamlReader.read(name, bytes, config);
    } else {
      new RedisConfReader(config).read(name, bytes);
    }
  }
}
