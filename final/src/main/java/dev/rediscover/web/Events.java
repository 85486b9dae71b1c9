package dev.rediscover.web;

import dev.rediscover.web.ClusterModel.LostWrite;
import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.NodeState.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The sentences about what has happened to the nodes of two successive models. A role comes only
/// from the node's own answers, so a peer's outdated view cannot repeat or undo a promotion.
@NullMarked
record Events(ClusterModel before, ClusterModel now) {
  /// Lists causes before their effects.
  List<String> list() {
    List<String> events = new ArrayList<>();
    addAll(events, this::process);
    addAll(events, this::network);
    addAll(events, this::suspicion);
    addAll(events, this::promotion);
    addAll(events, this::demotion);
    addAll(events, this::outdatedBelief);
    addAll(events, this::discard);
    LostWrite lost = now.lostWrite();
    if (lost != null && !lost.equals(before.lostWrite())) {
      events.add(describe(lost));
    }
    return events;
  }

  static String describe(LostWrite lost) {
    String write = lost.acknowledgedBy() + " acknowledged test write " + lost.counter();
    return write + ", but it was lost in the failover to " + lost.successor();
  }

  /// @param change returns the words that follow the node's label, or null
  private void addAll(
      List<String> events, BiFunction<NodeState, NodeState, @Nullable String> change) {
    for (NodeState node : now.nodes()) {
      before
          .find(node.id())
          .map(old -> change.apply(old, node))
          .ifPresent(words -> events.add(now.label(node) + " " + words));
    }
  }

  private @Nullable String process(NodeState old, NodeState node) {
    if (old.status() == node.status()) {
      return null;
    }
    return switch (node.status()) {
      case STOPPED -> "has stopped";
      case STARTING -> "is starting";
      case SILENT -> "is not responding";
      case LOADING_AT_START -> old.facts().pid() == node.facts().pid() ? null : "is starting";
      case RUNNING, LOADING -> old.status() == Status.SILENT ? "is responding again" : null;
    };
  }

  private @Nullable String network(NodeState old, NodeState node) {
    if (node.facts().isPartitioned()) {
      return old.facts().isPartitioned() ? null : "is partitioned";
    }
    boolean isHealed = old.facts().isPartitioned() && old.facts().pid() == node.facts().pid();
    return isHealed ? "is no longer partitioned" : null;
  }

  private @Nullable String suspicion(NodeState old, NodeState node) {
    Optional<String> flag = now.suspicion(node);
    if (now.mode() != Mode.CLUSTER || flag.isEmpty() || flag.equals(before.suspicion(old))) {
      return null;
    }
    if (flag.get().equals("fail")) {
      return "is marked as failed by its peers (FAIL)";
    }
    return before.suspicion(old).isEmpty() ? "is suspected by a peer (PFAIL)" : null;
  }

  private @Nullable String promotion(NodeState old, NodeState node) {
    if (!node.leads() || node.status() == Status.SILENT) {
      return null;
    }
    if (now.mode() == Mode.GROUP) {
      boolean isNew = !old.leads() || old.term() != node.term();
      return isNew ? "was elected leader in term " + node.term() : null;
    }
    if (!old.leads() && now.ownsSlots(node)) {
      return "was promoted to primary, epoch " + node.line().epoch();
    }
    return hasStarted(old, node) && now.outdatedBelief(node) == null ? "is a primary" : null;
  }

  private @Nullable String demotion(NodeState old, NodeState node) {
    if (node.leads() || node.status() == Status.SILENT || !isSettled(old) || !isSettled(node)) {
      return null;
    }
    if (!now.isMember(node)) {
      return null;
    }
    if (now.mode() == Mode.GROUP) {
      // A restarted member has no role until it is ready, whatever it was before.
      boolean hasSteppedDown = old.leads() && !node.status().isStarting();
      return hasSteppedDown || hasStarted(old, node)
          ? "is a follower in term " + node.term()
          : null;
    }
    boolean isNew = old.leads() || !Objects.equals(old.follows(), node.follows());
    return (isNew && !node.status().isStarting()) || hasStarted(old, node)
        ? "is a replica" + now.find(node.follows()).map(of -> " of " + now.label(of)).orElse("")
        : null;
  }

  private @Nullable String outdatedBelief(NodeState old, NodeState node) {
    return before.outdatedBelief(old) == null && isSettled(node) ? now.outdatedBelief(node) : null;
  }

  private @Nullable String discard(NodeState old, NodeState node) {
    Belief earlier = old.belief();
    Belief later = node.belief();
    if (earlier == null || later == null) {
      return null;
    }
    MemberLog log = earlier.log();
    OptionalLong conflict = log.firstConflict(later.log());
    if (conflict.isEmpty()) {
      return null;
    }
    long first = conflict.getAsLong();
    return String.format(
        Locale.US,
        "discarded its uncommitted entry %1$,d of term %2$d%3$s, because the leader's entry %1$,d"
            + " is of term %4$d",
        first,
        log.termAt(first),
        log.last() == first ? "" : " and " + Words.count(log.last() - first, "later one"),
        later.log().termAt(first));
  }

  private static boolean hasStarted(NodeState old, NodeState node) {
    boolean wasAway = old.status().isStarting() || old.facts().pid() != node.facts().pid();
    return wasAway && node.status() == Status.RUNNING && isSettled(old);
  }

  /// The roles that a node passes through while it joins or leaves are part of that one event.
  private static boolean isSettled(NodeState node) {
    return node.facts().membership() == Membership.MEMBER;
  }
}
