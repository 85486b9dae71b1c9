package dev.rediscover.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A server of a Raft group.
///
/// @param port the port for clients. The Raft port is 10000 higher, like Redis Cluster's bus port.
@NullMarked
public record Member(String host, int port) {
  private static final int RAFT_PORT_OFFSET = 10_000;
  private static final int PORT_MAX = 65_535 - RAFT_PORT_OFFSET;

  /// Parses `host:port host:port ...`.
  ///
  /// @throws IllegalArgumentException with a message for the user, if the text is invalid
  public static List<Member> parse(String text) {
    var members = new ArrayList<Member>();
    for (String word : text.isBlank() ? new String[0] : text.strip().split("[\\s,]+")) {
      int colon = word.lastIndexOf(':');
      String port = word.substring(colon + 1);
      boolean isValid = colon > 0 && port.matches("\\d{1,5}") && Integer.parseInt(port) <= PORT_MAX;
      if (!isValid) {
        throw new IllegalArgumentException(
            String.format(
                Locale.ROOT, "'%s' is not host:port, with a port up to %d", word, PORT_MAX));
      }
      members.add(new Member(word.substring(0, colon), Integer.parseInt(port)));
    }
    if (members.stream().distinct().count() < members.size()) {
      throw new IllegalArgumentException("duplicate member");
    }
    return members;
  }

  /// The address for clients, as `host:port`.
  public String address() {
    return host + ":" + port;
  }

  /// The port for Raft RPCs.
  public int raftPort() {
    return port + RAFT_PORT_OFFSET;
  }

  /// The address for Raft RPCs.
  public String logAddress() {
    boolean needsBrackets = host.contains(":") && !host.startsWith("[");
    return (needsBrackets ? "[" + host + "]" : host) + ":" + raftPort();
  }

  /// The Ratis peer ID: the address without its colon, which JMX names cannot contain.
  public String id() {
    return host + "_" + port;
  }

  /// The member with this [#id()].
  public static Member ofId(String id) {
    int end = id.lastIndexOf('_');
    return new Member(id.substring(0, end), Integer.parseInt(id.substring(end + 1)));
  }
}
