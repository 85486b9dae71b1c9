package dev.rediscover.playground;

import dev.rediscover.sharding.BoundedLoads;
import dev.rediscover.sharding.RingNode;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.Slots;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Makes a cluster of nodes that know nobody yet. The ring says which of them gets which slots.
final class Founding {
  private final Operator operator;

  Founding(Operator operator) {
    this.operator = operator;
  }

  /// @param count of primaries: the first ones; the others become their replicas by turns
  void create(List<Integer> ports, int count) throws IOException {
    for (int port : ports) {
      // The last try may have been cut short.
      operator.ask(port, "CLUSTER", "RESET", "HARD");
    }
    List<Integer> primaries = ports.subList(0, Math.min(count, ports.size()));
    Map<String, Integer> ids = new TreeMap<>();
    for (int port : primaries) {
      ids.put(operator.ask(port, "CLUSTER", "MYID"), port);
      operator.ask(port, "CLUSTER", "SET-CONFIG-EPOCH", "" + (1 + primaries.indexOf(port)));
    }
    String[] owners = BoundedLoads.slots(ids.keySet().stream().map(RingNode::of).toList());
    for (String id : ids.keySet()) {
      SlotSet slots = new SlotSet();
      for (int slot = 0; slot < Slots.COUNT; slot++) {
        if (owners[slot].equals(id)) {
          slots.add(slot);
        }
      }
      operator.ask(ids.get(id), addSlots(slots));
    }
    for (int port : ports) {
      operator.ask(port, "CLUSTER", "MEET", Operator.HOST, "" + ports.getFirst());
    }
    operator.await("the nodes to discover each other", () -> knowEachOther(ports));
    for (int i = primaries.size(); i < ports.size(); i++) {
      operator.replicate(
          ports.get(i), operator.ask(primaries.get(i % primaries.size()), "CLUSTER", "MYID"));
    }
  }

  private static String[] addSlots(SlotSet slots) {
    List<String> words = new ArrayList<>(List.of("CLUSTER", "ADDSLOTSRANGE"));
    slots.forEachRange((first, last) -> words.addAll(List.of("" + first, "" + last)));
    return words.toArray(String[]::new);
  }

  private boolean knowEachOther(List<Integer> ports) throws IOException {
    for (int port : ports) {
      List<NodeLine> lines = operator.view(port);
      if (lines.stream().filter(NodeLine::hasAddress).count() < ports.size()) {
        return false;
      }
    }
    return true;
  }
}
