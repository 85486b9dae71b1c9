package dev.rediscover.embedded.direct;

import dev.rediscover.config.Config;
import dev.rediscover.config.RedisConfReader;
import dev.rediscover.server.EmbeddedServer;
import dev.rediscover.server.PortlessServer;
import dev.rediscover.storage.RecoveryAof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A server that opens no port, and whose clients are [DirectConnection]s.
///
/// Thread: any.
@NullMarked
final class DirectServer implements AutoCloseable {
  private static final Pattern OF_THE_NETWORK =
      Pattern.compile("port|bind|requirepass|aclfile|(unixsocket|admin-|tls-|cluster-|raft-).*");
  private static final Pattern OF_THE_PROCESS =
      Pattern.compile("daemonize|pidfile|supervised|logfile|log-format");

  private final Path directory;
  private final boolean isPersistent;
  private final PortlessServer<EngineLender> server;

  /// Starts the server and waits until it has loaded its data.
  ///
  /// @param directory an existing directory, or null to save nothing
  /// @throws IllegalArgumentException if a setting is unknown, invalid or not supported
  DirectServer(Map<String, String> settings, @Nullable Path directory) throws IOException {
    Config config = new Config();
    config.network.port.set("0");
    this.isPersistent = directory != null;
    if (!isPersistent) {
      config.snapshots.save.set("");
    }
    settings.forEach((name, value) -> apply(name, value, config));
    // SAVE and replication need a directory in any case.
    this.directory = directory == null ? Files.createTempDirectory("rediscache-") : directory;
    try {
      config.general.dir.set(this.directory.toString());
      if (isPersistent) {
        RecoveryAof.configure(config);
      }
      server = new PortlessServer<>(config, EngineLender::new);
    } catch (IOException | RuntimeException cannotStart) {
      deleteTemporaryDirectory();
      throw cannotStart;
    }
  }

  private static void apply(String name, String value, Config config) {
    if (OF_THE_NETWORK.matcher(name).matches()) {
      throw new IllegalArgumentException(name + ": a cache has no network clients. Use a Server");
    } else if (OF_THE_PROCESS.matcher(name).matches() || RedisConfReader.isDirective(name)) {
      throw new IllegalArgumentException(name + ": not supported by a cache");
    }
    new RedisConfReader(config).set(name, List.of(value));
  }

  DirectConnection connect() {
    return new DirectConnection(server);
  }

  /// Saves as SHUTDOWN does if there is a directory, and stops the server.
  ///
  /// @throws IOException if the data could not be saved
  @Override
  public void close() throws IOException {
    EmbeddedServer embedded = server.embedded();
    if (!isPersistent) {
      embedded.stop();
      deleteTemporaryDirectory();
      return;
    }
    embedded.saveAndStop();
    if (embedded.failure().isPresent()) {
      throw new IOException(embedded.failure().orElseThrow());
    }
  }

  private void deleteTemporaryDirectory() throws IOException {
    if (!isPersistent && Files.exists(directory)) {
      PathUtils.deleteDirectory(directory);
    }
  }
}
