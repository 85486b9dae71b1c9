package dev.rediscover.embedded.direct;

import dev.rediscover.embedded.Rediscover;
import dev.rediscover.storage.LockFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The server behind a Python `RedisCache` or `Server`.
///
/// Starting is separate from construction, so that Python has an object to close even if Ctrl-C
/// arrives during the start.
///
/// Thread: any.
@NullMarked
public final class HostedServer implements AutoCloseable {
  /// Gives a directory a single owner even without save points, when no data file is locked.
  private static final String LOCK_FILE = "rediscache.lock";

  private @Nullable LockFile lock;
  private @Nullable Rediscover listening;
  private volatile @Nullable DirectServer direct;

  /// Creates a server that has not started.
  public HostedServer() {}

  /// Starts the server and waits until it has loaded its data. After a failure, the caller must
  /// still call [#close()].
  ///
  /// @param listen whether clients use [#uri()] instead of [#connect()]
  /// @param namesAndValues the settings; without `dir`, nothing is saved
  /// @throws IllegalArgumentException if a setting is unknown, invalid or not supported
  /// @throws IOException if the directory is in use, or the data cannot be loaded
  public synchronized void start(boolean listen, String... namesAndValues) throws IOException {
    Map<String, String> settings = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      settings.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    Path directory = settings.containsKey("dir") ? Path.of(settings.get("dir")) : null;
    if (directory != null) {
      lock = lock(directory);
    }
    if (listen) {
      Rediscover.Builder builder = Rediscover.builder();
      settings.forEach(builder::setting);
      listening = builder.start();
    } else {
      direct = new DirectServer(settings, directory);
    }
  }

  private static LockFile lock(Path directory) throws IOException {
    LockFile acquired;
    try {
      acquired = LockFile.tryAcquire(Files.createDirectories(directory).resolve(LOCK_FILE));
    } catch (FileSystemException failed) {
      throw new IOException(directory + " is not a writable directory", failed);
    }
    if (acquired == null) {
      throw new IOException(directory + " is in use by another cache or server");
    }
    return acquired;
  }

  /// Returns the address of a server that listens.
  ///
  /// @return a `redis:` URI
  public synchronized URI uri() {
    return listening().uri();
  }

  /// Moves the test clock of a server that listens.
  ///
  /// @param millis how far
  public synchronized void advanceClock(long millis) {
    listening().clock().advance(Duration.ofMillis(millis));
  }

  /// Stops the test clock.
  public synchronized void freezeClock() {
    listening().clock().freeze();
  }

  /// Lets the test clock continue.
  public synchronized void unfreezeClock() {
    listening().clock().unfreeze();
  }

  /// Reads the test clock.
  ///
  /// @return milliseconds since the epoch
  public synchronized long clockMillis() {
    return listening().clock().millis();
  }

  /// Shortens every TTL of a server that listens.
  ///
  /// @param millis by how much
  public synchronized void shortenTtls(long millis) {
    listening().shortenTtls(Duration.ofMillis(millis));
  }

  private Rediscover listening() {
    return Objects.requireNonNull(listening, "The server is closed");
  }

  /// Connects to a server that does not listen.
  ///
  /// @return a new connection
  public DirectConnection connect() {
    return Objects.requireNonNull(direct, "The server is not running").connect();
  }

  /// Saves the data if there is a directory, and stops the server. A second call does nothing.
  ///
  /// @throws IOException if the data could not be saved; the server has stopped all the same
  @Override
  public synchronized void close() throws IOException {
    try (LockFile _ = lock;
        Rediscover _ = listening;
        DirectServer _ = direct) {
      lock = null;
      listening = null;
      direct = null;
    }
  }
}
