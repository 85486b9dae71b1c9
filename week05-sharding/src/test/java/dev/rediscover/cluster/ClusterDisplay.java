package dev.rediscover.cluster;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.NodeView.Cell;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Shows each node's slot map, and messages with the names of the Redis cluster bus.
final class ClusterDisplay implements Display {
  /// The number of each node ID seen so far. A node gets a new ID when it is reset.
  private final Map<String, Integer> numbers = new HashMap<>();

  ClusterDisplay() {
    for (int node = 0; node < ClusterMachine.FOUNDERS; node++) {
      numbers.put(ClusterMachine.id(node), node);
    }
  }

  @Override
  public NodeView view(World world, int node) {
    ClusterMap map = world.machine(node, ClusterMachine.class).map();
    ClusterNode myself = map.myself();
    numbers.put(myself.id(), node);
    var cells = new ArrayList<Cell>();
    for (ClusterNode owner : map.nodes()) {
      String label = name(owner.id()) + failure(owner.is(Flags.FAILED), owner.is(Flags.SUSPECTED));
      String note = "configEpoch " + owner.configEpoch();
      int color = numbers.getOrDefault(owner.id(), -1);
      boolean isHealthy = !owner.is(Flags.FAILED | Flags.SUSPECTED);
      owner
          .slots()
          .forEachRange((from, to) -> cells.add(new Cell(from, to, label, note, color, isHealthy)));
    }
    cells.sort(Comparator.comparingLong(Cell::from));
    String primary = myself.primary() == null ? "" : " of " + name(myself.primary().id());
    return new NodeView(
        myself.isPrimary() ? "primary" : "replica" + primary,
        "currentEpoch " + map.currentEpoch() + ", known nodes " + map.size(),
        cells);
  }

  private String name(String id) {
    return numbers.containsKey(id) ? "node " + numbers.get(id) : "an unknown node";
  }

  private static String failure(boolean isFailed, boolean isSuspected) {
    return isFailed ? " FAIL" : isSuspected ? " PFAIL" : "";
  }

  @Override
  public String legend() {
    return "Each row is one node's map of slots 0 to 16383, colored by owner. A dashed range has"
        + " an owner that this node flags as PFAIL or FAIL.";
  }

  @Override
  public String text(Object message) {
    if (!(message instanceof BusMessage(BusMessage.Header header, BusMessage.Body body))) {
      return null;
    }
    String claim =
        String.format(
            Locale.ROOT,
            "currentEpoch %d, configEpoch %d, slots [%s]",
            header.currentEpoch(),
            header.configEpoch(),
            header.slots());
    return switch (body) {
      case BusMessage.Hello hello -> hello.kind() + "(" + claim + reports(hello) + ")";
      case BusMessage.Fail(String node) -> "FAIL(" + name(node) + ")";
      case BusMessage.VoteRequest() -> "FAILOVER_AUTH_REQUEST(" + claim + ")";
      case BusMessage.Vote() -> "FAILOVER_AUTH_ACK(currentEpoch " + header.currentEpoch() + ")";
      case BusMessage.Update update ->
          String.format(
              Locale.ROOT,
              "UPDATE(%s, configEpoch %d, slots [%s])",
              name(update.node()),
              update.configEpoch(),
              update.slots());
      case BusMessage.PauseRequest() -> "MFSTART";
      case BusMessage.Publish _ -> "PUBLISH";
    };
  }

  /// A vote changes no view unless it completes a majority.
  @Override
  public boolean isNotable(Object message) {
    return message instanceof BusMessage(_, BusMessage.Vote _);
  }

  /// The failure reports in a message's gossip section.
  private String reports(BusMessage.Hello hello) {
    return hello.gossip().stream()
        .filter(each -> (each.flags() & (Flags.FAILED | Flags.SUSPECTED)) != 0)
        .map(each -> ", " + name(each.id()) + failure((each.flags() & Flags.FAILED) != 0, true))
        .collect(Collectors.joining());
  }
}
