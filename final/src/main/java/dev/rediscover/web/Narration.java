package dev.rediscover.web;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.function.BinaryOperator.maxBy;

import dev.rediscover.web.ClusterModel.Mode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// All that the page says about a [ClusterModel]. [#of] is a pure function of that model and the
/// previous narration.
///
/// @param events what has happened since the previous narration
/// @param shards each node's shard number, by ID, which gives the shard its color and its place
/// @param members the nodes that have joined, see [Joins]
/// @param toldSlots each shard's slot count when it was last at rest
/// @param newestLogs each Raft group's log with the highest commit index so far, which members
///     forget when they restart
@NullMarked
record Narration(
    ClusterModel model,
    Headline headline,
    List<String> events,
    Map<String, Integer> shards,
    Set<String> members,
    Map<Integer, Integer> toldSlots,
    Map<Integer, MemberLog> newestLogs) {

  static Narration of(@Nullable Narration previous, ClusterModel model) {
    Map<String, Integer> shards = number(previous == null ? Map.of() : previous.shards, model);
    Map<Integer, Integer> slots = slotCounts(model, shards);
    Map<Integer, MemberLog> logs = newestLogs(previous, model);
    boolean isMigrating =
        model.nodes().stream().anyMatch(node -> !node.line().migrating().isEmpty());
    if (previous == null || previous.members.isEmpty()) {
      Headline first = Headline.of(model, isMigrating);
      return new Narration(model, first, List.of(), shards, Joins.members(model), slots, logs);
    }
    List<String> events = new ArrayList<>(new Events(previous.model, model).list());
    Joins joins = Joins.between(previous.model, previous.members, model);
    events.addAll(joins.events());
    boolean isAtRest = slots.equals(slotCounts(previous.model, previous.shards));
    Map<Integer, Integer> told = previous.toldSlots;
    if (model.mode() != Mode.CLUSTER || isResizing(model) || isResizing(previous.model)) {
      told = slots;
    } else if (isAtRest) {
      for (NodeState owner : model.owners()) {
        int count = model.slotCount(owner);
        int old = told.getOrDefault(shards.get(owner.id()), 0);
        if (count != old) {
          String owns = model.label(owner) + " owns " + Words.count(count, "slot");
          events.add(String.format(Locale.US, "%s, previously %,d", owns, old));
        }
      }
      told = slots;
    }
    Headline headline = Headline.of(model, isMigrating || (!isAtRest && !told.equals(slots)));
    return new Narration(model, headline, events, shards, joins.members(), told, logs);
  }

  private static Map<Integer, MemberLog> newestLogs(
      @Nullable Narration previous, ClusterModel model) {
    Map<Integer, MemberLog> logs = new HashMap<>(previous == null ? Map.of() : previous.newestLogs);
    for (NodeState node : model.nodes()) {
      Belief belief = node.belief();
      if (belief != null && model.mode() == Mode.GROUP) {
        logs.merge(node.group(), belief.log(), maxBy(comparingLong(MemberLog::committed)));
      }
    }
    return logs;
  }

  /// The slots that move for a node that joins or leaves are part of that one event.
  private static boolean isResizing(ClusterModel model) {
    return model.nodes().stream().anyMatch(node -> node.facts().membership().isChanging());
  }

  private static Map<Integer, Integer> slotCounts(ClusterModel model, Map<String, Integer> shards) {
    Map<Integer, Integer> counts = new HashMap<>();
    model.owners().forEach(owner -> counts.put(shards.get(owner.id()), model.slotCount(owner)));
    return counts;
  }

  /// A shard keeps the number that its primary had, even as a replica, so a failover changes
  /// nothing. New shards take the free numbers in the order of their lowest addresses.
  private static Map<String, Integer> number(Map<String, Integer> known, ClusterModel model) {
    Map<String, Integer> shards = new HashMap<>();
    if (model.mode() == Mode.GROUP) {
      model.nodes().forEach(node -> shards.put(node.id(), node.group()));
      return shards;
    }
    List<String> primaries =
        model.nodes().stream()
            .sorted(comparing(node -> node.line().name()))
            .map(model::primaryOf)
            .sorted(comparing(primary -> !model.ownsSlots(primary)))
            .map(NodeState::id)
            .distinct()
            .toList();
    Map<String, Integer> numbers = new HashMap<>();
    for (String primary : primaries) {
      Integer number = known.get(primary);
      if (number != null && !numbers.containsValue(number)) {
        numbers.put(primary, number);
      }
    }
    for (String primary : primaries) {
      for (int free = 0; !numbers.containsKey(primary); free++) {
        if (!numbers.containsValue(free)) {
          numbers.put(primary, free);
        }
      }
    }
    model.nodes().forEach(node -> shards.put(node.id(), numbers.get(model.primaryOf(node).id())));
    return shards;
  }
}
