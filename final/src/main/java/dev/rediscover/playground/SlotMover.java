package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Migrates slots until they are where they should be. Each round waits for the running migrations
/// and orders those that are still missing, so it survives a stall or a failover, and resumes the
/// work of an earlier mover.
///
/// Thread: one.
@NullMarked
final class SlotMover {
  private static final long ROUND_MILLIS = 50;
  private static final Set<String> ENDS = Set.of("success", "failed", "cancelled");

  /// A stall can fail a migration, but a target that refuses the data fails all of them.
  private static final int FAILED_ROUNDS_MAX = 3;

  private final Operator operator;
  private final Supplier<ClusterModel> latest;
  private final Set<String> knownFailures = new HashSet<>();
  private int failedRounds;
  private volatile boolean hasOrdered;

  SlotMover(Operator operator, Supplier<ClusterModel> latest) {
    this.operator = operator;
    this.latest = latest;
  }

  /// Whether a slot may have begun to move.
  ///
  /// Thread: any.
  boolean hasOrdered() {
    return hasOrdered;
  }

  /// Moves a slot to a node, or to its successor.
  void move(int slot, NodeState target) throws IOException {
    repeat(() -> {
      ClusterModel model = latest.get();
      NodeState to = model.primaryOf(model.find(target.id()).orElse(target));
      if (operator.view(to.port()).stream().anyMatch(line -> line.isMyself() && line.owns(slot))) {
        return true;
      }
      int from = model.owner(slot).orElseThrow(() -> new IOException("it has no owner")).port();
      order(from, "CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "" + slot, "" + slot, "NODE", to.id());
      return false;
    });
  }

  /// Gives a primary its share of the slots.
  void fill(int port, String id) throws IOException {
    repeat(() -> {
      if (operator.list(port, "CLUSTER", "REBALANCE", "WEIGHT", id, "1", "SIMULATE").isEmpty()) {
        return true;
      }
      order(port, "CLUSTER", "REBALANCE", "WEIGHT", id, "1");
      return false;
    });
  }

  /// Spreads a node's slots over the other primaries, until none of them believes that it has any.
  void drain(String id) throws IOException {
    repeat(() -> {
      for (NodeState owner : latest.get().owners()) {
        if (operator.view(owner.port()).stream()
            .anyMatch(line -> line.id().equals(id) && !line.slots().isEmpty())) {
          order(owner.port(), "CLUSTER", "REBALANCE", "WEIGHT", id, "0");
          return false;
        }
      }
      return true;
    });
  }

  private void order(int port, String... command) throws IOException {
    hasOrdered = true;
    operator.list(port, command);
  }

  /// Only errors count against the time limit, because a migration may take any time.
  private void repeat(Operator.Condition round) throws IOException {
    while (!operator.retry("the slots to move", () -> isIdle() && round.isTrue())) {
      Operator.pause(ROUND_MILLIS);
    }
  }

  /// @throws Refusal if migrations keep failing
  private boolean isIdle() throws IOException {
    List<String> migrations = new ArrayList<>();
    for (NodeState owner : latest.get().owners()) {
      migrations.addAll(operator.list(owner.port(), "CLUSTER", "GETSLOTMIGRATIONS"));
    }
    List<String> states = values(migrations, "state");
    if (!ENDS.containsAll(states)) {
      return false;
    }
    List<String> names = values(migrations, "name");
    List<String> reasons = new ArrayList<>();
    for (int i = 0; i < states.size(); i++) {
      if (!states.get(i).equals("success") && knownFailures.add(names.get(i))) {
        reasons.add(values(migrations, "message").get(i));
      }
    }
    if (hasOrdered && !reasons.isEmpty() && ++failedRounds == FAILED_ROUNDS_MAX) {
      throw new Refusal("A slot migration keeps failing: " + reasons.getFirst() + ".");
    }
    return true;
  }

  /// Returns every value of a field, from a list of alternating names and values.
  private static List<String> values(List<String> pairs, String name) {
    return IntStream.range(0, pairs.size() / 2)
        .filter(i -> pairs.get(2 * i).equals(name))
        .mapToObj(i -> pairs.get(2 * i + 1))
        .toList();
  }
}
