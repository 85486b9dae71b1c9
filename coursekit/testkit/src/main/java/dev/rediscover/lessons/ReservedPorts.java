package dev.rediscover.lessons;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/// Reserves loopback TCP ports for servers that must know their port before they start.
///
/// A reservation is a UDP socket bound to the same port number. It excludes every other process
/// that uses this class, leaves the TCP port free for the server and its restarts, and ends with
/// the JVM. The ports lie below the ephemeral range, so no outgoing connection takes them.
///
/// Thread: any.
@NullMarked
public final class ReservedPorts {
  private static final int FIRST = 11_000;
  private static final int COUNT = 10_000;

  /// Older reservations are released, so that a long-lived JVM does not exhaust the range.
  private static final int HELD_MAX = 512;

  private static final Deque<DatagramSocket> HELD = new ArrayDeque<>();

  private ReservedPorts() {}

  /// Reserves a free port, together with the ports at the given offsets from it.
  ///
  /// @param offsets distinct, from 1 to 11,000: for example, 10,000 for the cluster bus
  public static int next(int... offsets) {
    int start = ThreadLocalRandom.current().nextInt(COUNT);
    for (int i = 0; i < COUNT; i++) {
      int port = FIRST + (start + i) % COUNT;
      if (reserve(port, offsets)) {
        return port;
      }
    }
    throw new UncheckedIOException(new IOException("no loopback port is free"));
  }

  /// Reserves all of the ports or none, and returns whether it did.
  static synchronized boolean reserve(int port, int... offsets) {
    List<DatagramSocket> claims = new ArrayList<>();
    try {
      claim(port, claims);
      for (int offset : offsets) {
        claim(port + offset, claims);
      }
    } catch (IOException _) {
      claims.forEach(DatagramSocket::close);
      return false;
    }
    HELD.addAll(claims);
    while (HELD.size() > HELD_MAX) {
      HELD.removeFirst().close();
    }
    return true;
  }

  private static void claim(int port, List<DatagramSocket> claims) throws IOException {
    claims.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
    new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
  }
}
