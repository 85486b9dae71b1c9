package dev.rediscover.playground;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.web.NodeClient;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Has nodes move their slots while clients go on, and waits until they are there.
///
/// Thread: one.
final class SlotMover {
  private static final int PATIENCE_MILLIS = 10_000;
  private static final long PAUSE_MILLIS = 20;
  private static final Set<String> ENDS = Set.of("success", "failed", "cancelled");

  private final Credentials credentials;

  private SlotMover(Credentials credentials) {
    this.credentials = credentials;
  }

  /// Moves slots from one node to another.
  ///
  /// @param port of the node that has them
  /// @param target the id of the node that gets them
  /// @throws IOException if they stay where they are
  static void move(SlotSet slots, int port, String target, Credentials credentials)
      throws IOException {
    SlotMover mover = new SlotMover(credentials);
    List<String> words = new ArrayList<>(List.of("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE"));
    slots.forEachRange((first, last) -> words.addAll(List.of("" + first, "" + last)));
    words.addAll(List.of("NODE", target));
    mover.list(port, words.toArray(String[]::new));
    String failure = mover.awaitEnd(port);
    if (failure != null) {
      throw new IOException("slot migration failed: " + failure);
    }
  }

  /// Spreads all slots evenly again.
  ///
  /// @param port of any node
  /// @param id a node that is to have its share from now on, or no slot
  /// @param weight 1 or 0
  /// @throws IOException if it stopped in the middle: what has moved stays there
  static void rebalance(int port, String id, int weight, Credentials credentials)
      throws IOException {
    SlotMover mover = new SlotMover(credentials);
    List<String> plan = mover.list(port, "CLUSTER", "REBALANCE", "WEIGHT", id, "" + weight);
    while (!plan.isEmpty()) {
      String failure = null;
      for (int source : mover.sources(port, plan)) {
        String reason = mover.awaitEnd(source);
        failure = reason == null ? failure : reason;
      }
      if (failure != null) {
        throw new IOException("rebalancing is incomplete: " + failure);
      }
      // Whoever is asked may not have heard of the last ones.
      Operator.pause(PAUSE_MILLIS);
      plan = mover.list(port, "CLUSTER", "REBALANCE", "WEIGHT", id, "" + weight, "SIMULATE");
    }
  }

  private List<String> list(int port, String... words) throws IOException {
    try (NodeClient node = new NodeClient(Operator.HOST, port, credentials, PATIENCE_MILLIS)) {
      return node.list(words);
    }
  }

  /// The ports of the nodes that are to give slots away.
  private List<Integer> sources(int port, List<String> plan) throws IOException {
    List<String> ids = values(plan, "source_node");
    return NodeLine.all(list(port, "CLUSTER", "NODES").getFirst()).stream()
        .filter(line -> ids.contains(line.id()))
        .map(NodeLine::port)
        .toList();
  }

  /// Waits until nothing leaves a node any more.
  ///
  /// @return why the newest move has failed, or null if it hasn't
  private String awaitEnd(int port) throws IOException {
    List<String> moves = list(port, "CLUSTER", "GETSLOTMIGRATIONS");
    while (!ENDS.containsAll(values(moves, "state"))) {
      Operator.pause(PAUSE_MILLIS);
      moves = list(port, "CLUSTER", "GETSLOTMIGRATIONS");
    }
    return moves.isEmpty() || field(moves, "state").equals("success")
        ? null
        : field(moves, "message");
  }

  /// Returns every value of a field, from a list of alternating names and values.
  private static List<String> values(List<String> pairs, String name) {
    return IntStream.range(0, pairs.size() / 2)
        .filter(i -> pairs.get(2 * i).equals(name))
        .mapToObj(i -> pairs.get(2 * i + 1))
        .toList();
  }

  /// That of the newest move.
  private static String field(List<String> moves, String name) {
    return moves.get(moves.indexOf(name) + 1);
  }
}
