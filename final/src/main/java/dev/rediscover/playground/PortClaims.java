package dev.rediscover.playground;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Keeps other playgrounds off the ports of this one's nodes, even while a node is stopped. A Raft
/// leader would otherwise take the other playground's node for its own member.
///
/// A claim is a UDP socket, which does not hinder the node and ends with this process.
///
/// Thread: any.
@NullMarked
final class PortClaims {
  private final Map<Integer, DatagramSocket> sockets = new HashMap<>();

  /// It lies below the ephemeral ports and below 11,000, from which tests reserve theirs by UDP.
  static int udpPort(int port) {
    return 1_700 + port % 9_000;
  }

  /// Returns false if another process has the claim.
  synchronized boolean claim(int port) {
    try {
      if (!sockets.containsKey(port)) {
        sockets.put(port, new DatagramSocket(udpPort(port), InetAddress.getLoopbackAddress()));
      }
      return true;
    } catch (SocketException taken) {
      return false;
    }
  }
}
