package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.Wire;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// The base of tests that start a server on a temporary folder, perhaps several times.
public abstract class RestartFixture {
  @TempDir protected Path folder;
  protected RunningServer server;

  /// A connection to the current server.
  protected Wire wire;

  /// Closes the current server, and starts one on the folder with these names and values.
  protected void start(String... settings) {
    start(onFolder(settings));
  }

  /// Closes the current server, and starts this one.
  protected void start(RunningServer next) {
    stop();
    server = next.begun();
    wire = server.connect();
  }

  /// A server on the folder that is not started yet.
  protected RunningServer onFolder(String... settings) {
    return new RunningServer(ConfiguredServer.concat(new String[] {"dir", "" + folder}, settings));
  }

  @AfterEach
  protected void stop() {
    if (server != null) {
      wire.close();
      server.close();
    }
  }
}
