package dev.rediscover.web;

import java.util.ArrayList;
import java.util.List;

/// A line of CLUSTER NODES.
///
/// ```
/// 07c37df... 127.0.0.1:7001@17001,host myself,master - 0 0 3 connected 0-5460 [77->-e7d1ee...]
/// ```
///
/// @param of the primary's id, or null
/// @param flags without `myself`, `master` and `slave`
/// @param slots ranges: the first one and the last one of each
/// @param migrating slots on their way to another node, with its id
/// @param importing slots on their way here, with the id of the node they come from
public record NodeLine(
    String id,
    String host,
    int port,
    boolean isMyself,
    boolean isReplica,
    String of,
    List<String> flags,
    long epoch,
    boolean isLinked,
    List<List<Integer>> slots,
    List<List<Object>> migrating,
    List<List<Object>> importing) {
  private static final int COLUMNS = 8;

  /// @throws RuntimeException if it is none
  public static NodeLine parse(String line) {
    String[] words = line.split(" ");
    String address = words[1].split("[@,]")[0];
    int colon = address.lastIndexOf(':');
    List<String> flags = new ArrayList<>(List.of(words[2].split(",")));
    boolean isMyself = flags.remove("myself");
    boolean isReplica = flags.remove("slave");
    flags.removeAll(List.of("master", "noflags"));
    List<List<Integer>> slots = new ArrayList<>();
    List<List<Object>> migrating = new ArrayList<>();
    List<List<Object>> importing = new ArrayList<>();
    for (int i = COLUMNS; i < words.length; i++) {
      if (words[i].startsWith("[")) {
        String[] move = words[i].substring(1, words[i].length() - 1).split("-[<>]-");
        (words[i].contains("->-") ? migrating : importing)
            .add(List.of(Integer.valueOf(move[0]), move[1]));
      } else {
        String[] bounds = words[i].split("-");
        slots.add(List.of(Integer.valueOf(bounds[0]), Integer.valueOf(bounds[bounds.length - 1])));
      }
    }
    return new NodeLine(
        words[0],
        address.substring(0, colon),
        Integer.parseInt(address.substring(colon + 1)),
        isMyself,
        isReplica,
        words[3].equals("-") ? null : words[3],
        flags,
        Long.parseLong(words[6]),
        words[7].equals("connected"),
        slots,
        migrating,
        importing);
  }

  /// All lines of a text.
  public static List<NodeLine> all(String text) {
    return text.lines().filter(line -> !line.isBlank()).map(NodeLine::parse).toList();
  }

  /// The one line of a node that is in no cluster.
  static NodeLine alone(NodeReport report) {
    return new NodeLine(
        report.info().get("run_id"),
        "127.0.0.1",
        Integer.parseInt(report.info().get("tcp_port")),
        true,
        report.isReplica(),
        null,
        List.of(),
        0,
        true,
        List.of(),
        List.of(),
        List.of());
  }

  /// Whether it is flagged PFAIL or FAIL.
  public boolean isSuspected() {
    return flags.contains("fail?") || flags.contains("fail");
  }

  /// Its address, as the page shows it. A node that knows nobody does not know its own yet.
  public String name() {
    return (host.isEmpty() ? "127.0.0.1" : host) + ":" + port;
  }

  public int slotCount() {
    return slots.stream().mapToInt(range -> range.getLast() - range.getFirst() + 1).sum();
  }

  /// Whether a client can be sent there.
  public boolean hasAddress() {
    return port > 0 && !flags.contains("noaddr") && !flags.contains("handshake");
  }

  public boolean owns(int slot) {
    return slots.stream().anyMatch(range -> range.getFirst() <= slot && slot <= range.getLast());
  }
}
