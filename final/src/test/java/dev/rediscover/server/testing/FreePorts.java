package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.IntStream;

/// Ports for servers that must know them before they start. See [ReservedPorts].
///
/// Thread: any.
public final class FreePorts {
  /// From a client port to its cluster bus port or Raft port.
  private static final int PEER_OFFSET = 10_000;

  private FreePorts() {}

  /// Reserves a port, together with the port on which its server would listen for peers.
  public static int next() {
    return ReservedPorts.next(PEER_OFFSET);
  }

  /// The same for several nodes or shards, whose ports lie `distance` apart.
  ///
  /// @return the first port
  public static int series(int count, int distance) {
    return ReservedPorts.next(
        IntStream.range(0, count)
            .flatMap(i -> IntStream.of(i * distance, i * distance + PEER_OFFSET))
            .skip(1)
            .toArray());
  }

  /// Whether this system has the address. macOS, for example, has only 127.0.0.1 of 127.0.0.0/8.
  public static boolean canBind(String host) {
    try (var socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
      return socket.isBound();
    } catch (IOException _) {
      return false;
    }
  }
}
