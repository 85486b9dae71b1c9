package dev.rediscover.sharding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Plans three changes of a cluster, one after the other, and shows what each of them moves.
///
/// ```
/// ./course lab rebalance-show
/// ```
public final class RebalanceShow {
  private static final int SLOTS_A_MARK = 256;

  private String[] owners = new String[Slots.COUNT];

  private RebalanceShow() {}

  public static void main(String[] args) {
    RebalanceShow show = new RebalanceShow();
    List<RingNode> nodes = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      nodes.add(RingNode.of(name));
    }
    show.plan("Three nodes share the slots", nodes);
    nodes.add(RingNode.of("d"));
    show.plan("d joins", nodes);
    nodes.set(1, nodes.get(1).weighing(2));
    show.plan("b gets twice the memory", nodes);
    nodes.remove(0);
    show.plan("a leaves", nodes);
  }

  private void plan(String title, List<RingNode> nodes) {
    RebalancePlan plan = new RebalancePlan(owners, nodes);
    Map<String, Integer> counts = new TreeMap<>();
    String[] after = new String[Slots.COUNT];
    int anew = 0;
    String[] ring = BoundedLoads.slots(nodes);
    for (int slot = 0; slot < after.length; slot++) {
      after[slot] = plan.ownerOf(slot);
      counts.merge(after[slot], 1, Integer::sum);
      anew += ring[slot].equals(owners[slot]) ? 0 : 1;
    }
    System.out.printf(Locale.ROOT, "%n%s%n", title);
    counts.forEach((node, slots) ->
        System.out.printf(
            Locale.ROOT, "   %s %5d slots %s%n", node, slots, "#".repeat(slots / SLOTS_A_MARK)));
    if (owners[0] != null) {
      for (RebalancePlan.Transfer transfer : plan.transfers()) {
        System.out.printf(
            Locale.ROOT,
            "   %s -> %s %5d slots%n",
            transfer.from(),
            transfer.to(),
            transfer.slots().size());
      }
      System.out.printf(
          Locale.ROOT,
          "   %d slots move. Reassigning from scratch would move %d.%n",
          plan.moves(),
          anew);
    }
    owners = after;
  }
}
