package dev.rediscover.web;

import dev.rediscover.sharding.Slots;
import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.NodeState.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The state of the cluster in a few words, and what it means.
///
/// @param isDown whether the cluster or one of its Raft groups refuses writes
@NullMarked
record Headline(String title, String detail, boolean isDown) {
  private static final String HEALTHY = "Healthy";
  private static final String DOWN = "The cluster is down";

  /// @param isMigrating whether slots are moving between shards
  static Headline of(ClusterModel model, boolean isMigrating) {
    if (model.self().isPresent() && model.nodes().stream().noneMatch(model::isMember)) {
      return down("Starting", "This node does not know the other nodes yet.");
    }
    Headline plain =
        switch (model.mode()) {
          case STANDALONE ->
              up(
                  trouble(model).orElse(HEALTHY),
                  "This is a standalone node, so it stores all keys.");
          case CLUSTER -> ofCluster(model, isMigrating);
          case GROUP -> ofGroup(model);
        };
    StringBuilder detail = new StringBuilder(plain.detail);
    for (NodeState node : model.nodes()) {
      String belief = model.outdatedBelief(node);
      if (belief != null) {
        detail.append(' ').append(model.label(node)).append(' ').append(belief).append('.');
      }
    }
    ClusterModel.LostWrite lost = model.lostWrite();
    if (lost != null) {
      detail.append(' ').append(Events.describe(lost)).append('.');
    }
    return new Headline(plain.title, detail.toString(), plain.isDown);
  }

  private static Headline up(String title, String detail) {
    return new Headline(title, detail, false);
  }

  private static Headline down(String title, String detail) {
    return new Headline(title, detail, true);
  }

  private static Headline ofGroup(ClusterModel model) {
    String faults = faultsAppended(model);
    List<String> leaders = new ArrayList<>();
    for (Quorum quorum : model.quorums()) {
      if (!quorum.hasMajority()) {
        return down("No majority", quorum.count() + ", so no write can commit." + faults);
      }
      Optional<NodeState> leader = quorum.leader();
      if (leader.isEmpty()) {
        return down("No leader", quorum.count() + ", so they can elect one." + faults);
      }
      leaders.add(model.label(leader.get()) + " leads term " + leader.get().term());
    }
    String count = model.quorums().getFirst().count();
    return up(
        trouble(model)
            .or(() -> say(model, model::isOutsider, "outside the group"))
            .or(() -> say(model, node -> hasLostItsLeader(model, node), "looking for the leader"))
            .orElse(HEALTHY),
        Words.and(leaders) + ". " + count + ", so writes can commit.");
  }

  private static boolean hasLostItsLeader(ClusterModel model, NodeState node) {
    return model.quorums().stream()
        .flatMap(quorum -> quorum.leader().stream())
        .noneMatch(leader -> leader.id().equals(node.id()) || leader.id().equals(node.follows()));
  }

  private static Headline ofCluster(ClusterModel model, boolean isMigrating) {
    if (model.nodes().stream().allMatch(node -> node.status() == Status.STOPPED)) {
      return down(DOWN, "Every node is stopped.");
    }
    int unassigned = Slots.COUNT - slotCount(model, model.owners());
    if (unassigned == Slots.COUNT) {
      return down(
          "No slots are assigned",
          "The cluster cannot store keys until its hash slots are assigned."
              + faultsAppended(model));
    }
    List<NodeState> serving =
        select(
            model,
            node ->
                node.isConnected()
                    && node.belief() != null
                    && (model.ownsSlots(node) || model.self().filter(node::equals).isPresent()));
    List<NodeState> refusing = serving.stream().filter(Headline::refusesRequests).toList();
    List<NodeState> lost = model.lostOwners();
    if (!lost.isEmpty()) {
      String faults = model.faults(faulty(model));
      if (lost.stream().allMatch(node -> node.status().isLoading())) {
        String wait = "No node serves " + Words.count(slotCount(model, lost), "slot") + " now.";
        return refusing.size() == serving.size()
            ? down(DOWN, faults + ". " + wait)
            : up(faults, wait);
      }
      return refusing.size() == serving.size()
          ? down(DOWN, faults + ". " + failover(model, lost, true))
          : up(faults, failover(model, lost, false));
    }
    if (unassigned > 0) {
      String gap = Words.count(unassigned, "unassigned slot");
      return refusing.isEmpty()
          ? up(gap, "Keys in the other slots are served." + faultsAppended(model))
          : down(DOWN, gap + "." + faultsAppended(model));
    }
    if (!refusing.isEmpty()) {
      String verb = refusing.size() == 1 ? " refuses" : " refuse";
      String detail = model.labels(refusing) + verb + " requests until the nodes agree again.";
      return new Headline(
          "The cluster is recovering",
          detail + faultsAppended(model),
          refusing.size() == serving.size());
    }
    Optional<String> title =
        trouble(model)
            .or(() -> say(model, node -> isRejoining(model, node), "rejoining"))
            .or(() -> say(model, model::isOutsider, "not fully added"))
            .or(() -> Optional.of("Slots are migrating").filter(_ -> isMigrating));
    return up(
        title.orElse(HEALTHY), (title.isEmpty() ? "" : "All slots are served. ") + copies(model));
  }

  private static boolean refusesRequests(NodeState node) {
    Belief belief = node.current();
    return belief != null && belief.refusesClients();
  }

  private static boolean isRejoining(ClusterModel model, NodeState node) {
    Belief belief = node.current();
    return model.outdatedBelief(node) != null || (belief != null && belief.hasLostItsPrimary());
  }

  /// What will happen to the slots of these primaries.
  private static String failover(ClusterModel model, List<NodeState> lost, boolean isDown) {
    int owners = model.owners().size();
    int voters = owners - lost.size();
    if (voters <= owners / 2) {
      String votes = voters + " of " + owners + " can vote.";
      return "A failover needs a majority of the primaries, but " + votes;
    }
    List<NodeState> orphaned = new ArrayList<>();
    List<NodeState> candidates = new ArrayList<>();
    for (NodeState primary : lost) {
      List<NodeState> replicas =
          replicas(model, primary).stream()
              .filter(node -> !node.line().flags().contains("nofailover"))
              .toList();
      candidates.addAll(replicas);
      if (replicas.isEmpty()) {
        orphaned.add(primary);
      }
    }
    if (!orphaned.isEmpty()) {
      String stranded = Words.count(slotCount(model, orphaned), "slot");
      return "No replica is available to take over " + stranded + ".";
    }
    String slots = Words.count(slotCount(model, lost), "slot");
    String heir = candidates.size() == 1 ? model.labels(candidates) : "A replica";
    // No reply says how old a replica's data is.
    return heir
        + (isDown ? " can take over " + slots + " only" : " will take over " + slots)
        + " if it was recently in sync.";
  }

  private static String copies(ClusterModel model) {
    List<NodeState> owners = model.owners();
    List<NodeState> alone =
        owners.stream().filter(node -> replicas(model, node).isEmpty()).toList();
    String slots = Words.count(Slots.COUNT, "slot");
    String split =
        owners.size() == 1
            ? "1 primary owns all " + slots
            : owners.size() + " primaries share the " + slots;
    if (alone.isEmpty()) {
      return split + ", and " + (owners.size() == 1 ? "it" : "each") + " has a replica.";
    }
    String verb = alone.size() == 1 ? " has" : " have";
    return split + ". " + model.labels(alone) + verb + " no replica.";
  }

  private static List<NodeState> replicas(ClusterModel model, NodeState primary) {
    return select(model, node -> node.isConnected() && primary.id().equals(node.follows()));
  }

  private static int slotCount(ClusterModel model, List<NodeState> nodes) {
    return nodes.stream().mapToInt(model::slotCount).sum();
  }

  /// The nodes' faults, or else the change of membership that is in progress.
  private static Optional<String> trouble(ClusterModel model) {
    List<NodeState> faulty = faulty(model);
    return faulty.isEmpty()
        ? say(model, node -> node.facts().membership() == Membership.JOINING, "joining")
            .or(() ->
                say(model, node -> node.facts().membership() == Membership.LEAVING, "leaving"))
        : Optional.of(model.faults(faulty));
  }

  /// A sentence for the end of a detail whose title does not name the faults.
  private static String faultsAppended(ClusterModel model) {
    List<NodeState> faulty = faulty(model);
    return faulty.isEmpty() ? "" : " " + model.faults(faulty) + ".";
  }

  private static List<NodeState> faulty(ClusterModel model) {
    return select(model, node -> model.fault(node) != null);
  }

  private static Optional<String> say(ClusterModel model, Predicate<NodeState> test, String what) {
    return Optional.of(select(model, test))
        .filter(some -> !some.isEmpty())
        .map(some -> model.labels(some) + " " + Words.is(some.size()) + " " + what);
  }

  private static List<NodeState> select(ClusterModel model, Predicate<NodeState> test) {
    return model.nodes().stream().filter(test).toList();
  }
}
