package dev.rediscover.tools.serve;

import dev.rediscover.lessons.project.ServerError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The flags of `./course serve --own-raft`.
///
/// @param port the first port to try
/// @param directory holds a folder for each node
@NullMarked
public record OwnRaftOptions(int port, Path directory) {
  public static final String FLAG = "--own-raft";

  private static final int PORT_MAX = 65_535;

  private static final class Flags {
    @Option(names = "--port", paramLabel = "PORT")
    int port = 7001;

    @Option(names = "--dir", paramLabel = "DIR")
    String directory;

    Flags(Path root) {
      directory = root.resolve("data/mine/own-raft").toString();
    }
  }

  /// Parses the flags, as `--name value` or `--name=value`.
  public static OwnRaftOptions parse(Path root, List<String> words) {
    var flags = new Flags(root);
    try {
      new CommandLine(flags)
          .setExpandAtFiles(false)
          .setOverwrittenOptionsAllowed(true)
          .setUnmatchedOptionsAllowedAsOptionParameters(false)
          .parseArgs(words.stream().filter(word -> !word.equals(FLAG)).toArray(String[]::new));
    } catch (ParameterException e) {
      throw new ServerError(
          e.getMessage() + "\n" + FLAG + " starts three nodes and takes only --port and --dir.");
    }
    if (flags.port < 1 || flags.port > PORT_MAX) {
      throw new ServerError(
          "--port needs a number from 1 to " + PORT_MAX + ", not " + flags.port + ".");
    }
    if (flags.directory.isEmpty()) {
      throw new ServerError("--dir needs a value.");
    }
    return new OwnRaftOptions(flags.port, Path.of(flags.directory));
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
