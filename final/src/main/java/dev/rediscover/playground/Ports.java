package dev.rediscover.playground;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The ports of the nodes. Each node has two, the second for the other nodes, and a folder named after the first.
final class Ports {
  private static final int BUS_DISTANCE = 10_000;

  private Ports() {}

  /// The ports that have a folder.
  static List<Integer> known(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(folder)) {
      return folders
          .map(each -> each.getFileName().toString())
          .filter(name -> name.matches("\\d{1,5}"))
          .map(Integer::valueOf)
          .sorted()
          .toList();
    }
  }

  /// So many free ones, from a port on.
  static List<Integer> free(int from, int count, PlaygroundOptions options, PortClaims claims)
      throws IOException {
    List<Integer> ports = new ArrayList<>();
    for (int port = from; ports.size() < count; port++) {
      if (port > PlaygroundOptions.PORT_MAX) {
        throw new IOException("cannot find " + count + " free ports starting at " + from);
      }
      if (taken(port, options).isEmpty() && options.ports(port).stream().allMatch(claims::claim)) {
        ports.add(port);
      }
    }
    return ports;
  }

  /// @throws IOException if one of them is taken
  static void check(List<Integer> ports, PlaygroundOptions options, PortClaims claims)
      throws IOException {
    for (int port : ports) {
      OptionalInt taken = taken(port, options);
      if (taken.isPresent()) {
        throw new IOException(
            "port " + taken.getAsInt() + " is in use: is this playground already running?");
      }
      for (int each : options.ports(port)) {
        if (!claims.claim(each)) {
          throw new IOException(
              "port "
                  + each
                  + " belongs to another playground: stop it, or the program on UDP port "
                  + PortClaims.udpPort(each));
        }
      }
    }
  }

  /// The first port that a node needs and cannot have.
  static OptionalInt taken(int port, PlaygroundOptions options) {
    return options.ports(port).stream()
        .flatMapToInt(each -> IntStream.of(each, each + BUS_DISTANCE))
        .filter(each -> !isFree(each))
        .findFirst();
  }

  static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /// Deletes what a node had that will not come back.
  static void deleteFolder(Path folder) throws IOException {
    List<Path> all;
    try (Stream<Path> inside = Files.walk(folder)) {
      all = inside.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path each : all) {
      Files.deleteIfExists(each);
    }
  }
}
