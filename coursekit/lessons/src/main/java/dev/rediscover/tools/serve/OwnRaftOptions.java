package dev.rediscover.tools.serve;

import dev.rediscover.lessons.project.ServerError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The flags of `./course serve --own-raft`.
///
/// @param port the first port to try
/// @param directory holds a folder for each node
@NullMarked
public record OwnRaftOptions(int port, Path directory) {
  public static final String FLAG = "--own-raft";

  private static final int PORT_MAX = 65_535;

  /// Parses the flags, as `--name value` or `--name=value`.
  public static OwnRaftOptions parse(Path root, List<String> flags) {
    var values =
        new HashMap<>(
            Map.of("--port", "7001", "--dir", root.resolve("data/mine/own-raft").toString()));
    var words = new ArrayDeque<>(flags);
    words.removeIf(FLAG::equals);
    while (!words.isEmpty()) {
      String[] flag = words.remove().split("=", 2);
      if (!values.containsKey(flag[0])) {
        throw new ServerError(
            FLAG + " starts three nodes and takes only --port and --dir, not " + flag[0] + ".");
      }
      String value = flag.length == 2 ? flag[1] : words.poll();
      if (value == null || value.isEmpty() || value.startsWith("--")) {
        throw new ServerError(flag[0] + " needs a value.");
      }
      values.put(flag[0], value);
    }
    return new OwnRaftOptions(
        parsePort(values.getOrDefault("--port", "")), Path.of(values.getOrDefault("--dir", "")));
  }

  private static int parsePort(String text) {
    if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > PORT_MAX) {
      throw new ServerError("--port needs a number from 1 to " + PORT_MAX + ", not " + text + ".");
    }
    return Integer.parseInt(text);
  }

  /// Skips the ports that are in use, as `./serve --raft` does.
  List<Integer> freePorts(int count) {
    List<Integer> ports =
        IntStream.rangeClosed(port, PORT_MAX)
            .filter(OwnRaftOptions::isFree)
            .limit(count)
            .boxed()
            .toList();
    if (ports.size() < count) {
      throw new ServerError("Cannot find " + count + " free ports starting at " + port + ".");
    }
    return ports;
  }

  private static boolean isFree(int port) {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
      return true;
    } catch (IOException inUse) {
      return false;
    }
  }
}
