package dev.rediscover.web;

import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Membership;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Which nodes have joined, left or been removed between two models. In Raft mode only a committed
/// configuration counts, because a new leader can discard any other.
///
/// @param members the keys of the members afterwards
@NullMarked
record Joins(Set<String> members, List<String> events) {
  static Set<String> members(ClusterModel model) {
    return model.nodes().stream()
        .filter(model::isMember)
        .map(node -> key(model, node))
        .collect(Collectors.toSet());
  }

  /// @param known the keys of the members so far
  static Joins between(ClusterModel before, Set<String> known, ClusterModel now) {
    Set<String> members = new HashSet<>();
    Set<String> present = new HashSet<>();
    List<String> events = new ArrayList<>();
    for (NodeState node : now.nodes()) {
      String key = key(now, node);
      present.add(key);
      boolean was = known.contains(key);
      boolean is = isDecided(now, node) ? now.isMember(node) : was;
      if (is) {
        members.add(key);
      }
      if (is != was) {
        events.add(now.label(node) + (is ? " has joined" : " has left the group"));
      }
    }
    for (NodeState old : before.nodes()) {
      String key = key(before, old);
      boolean counts = known.contains(key) || old.facts().membership() == Membership.LEAVING;
      if (counts && !present.contains(key)) {
        events.add(before.label(old) + " was removed");
      }
    }
    return new Joins(members, events);
  }

  private static boolean isDecided(ClusterModel model, NodeState node) {
    return !node.facts().membership().isChanging()
        && model.quorums().stream().allMatch(Quorum::isCommitted);
  }

  /// A Raft member is identified by its address, which is known before it has answered.
  private static String key(ClusterModel model, NodeState node) {
    return model.mode() == Mode.GROUP ? node.line().name() : node.id();
  }
}
