package dev.rediscover.compare;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.jspecify.annotations.NullMarked;

/// Finds the ports for a group of servers. The AOT cache's recorder uses this class, and runs from
/// source without the benchmark's libraries.
@NullMarked
final class FreePorts {
  /// Below the ephemeral ports, with room for the ports on which the servers talk to each other.
  private static final int PORT_MIN = 12_000;

  static final int OTHER_PORT = 10_000;
  static final int MEMBERS = 3;

  private FreePorts() {}

  /// The first of some consecutive ports, which are also free [#OTHER_PORT] higher.
  static int first() {
    for (int port = PORT_MIN; port < 2 * PORT_MIN; port += MEMBERS) {
      boolean areFree = true;
      for (int i = 0; i < MEMBERS; i++) {
        areFree &= isFree(port + i) && isFree(port + i + OTHER_PORT);
      }
      if (areFree) {
        return port;
      }
    }
    throw new CannotCompare("There are no free ports.");
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }
}
