package dev.rediscover.project.harness;

import dev.rediscover.lessons.fixture.ReservedPorts;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;

/// Hands out reserved loopback ports, so that no outgoing connection or other test run takes a port
/// while its server restarts. Port + 10,000 is reserved too, for the bus of Redis Cluster.
public final class TestPorts {
  private TestPorts() {}

  public static int next() {
    return ReservedPorts.next(10_000);
  }

  /// A port may stay bound for a moment after it was closed, for example because a process that
  /// another thread is starting has a copy of the socket.
  static ServerSocket listen(int port) throws IOException {
    for (int attempt = 0; attempt < 500; attempt++) {
      try {
        return bind(port);
      } catch (BindException e) {
        StageRun.pause(20);
      }
    }
    return bind(port);
  }

  private static ServerSocket bind(int port) throws IOException {
    return new ServerSocket(port, 128, InetAddress.ofLiteral("127.0.0.1"));
  }
}
