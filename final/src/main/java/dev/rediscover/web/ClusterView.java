package dev.rediscover.web;

import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Status;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A [Narration] as the JSON object of `/api/cluster`, which `page/README.md` describes.
///
/// @param fields the object without its ring
/// @param ring the ring's points, as JSON
@NullMarked
record ClusterView(ClusterModel model, String fields, String ring) {
  static ClusterView of(Narration narration, List<?> log, RingPoints ring) {
    ClusterModel model = narration.model();
    Headline headline = narration.headline();
    Optional<Belief> own = model.self().map(NodeState::belief);
    boolean isUp = own.map(Belief::isClusterUp).orElse(!headline.isDown());
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("self", model.self().map(NodeState::id).orElse(null));
    fields.put("state", isUp ? "ok" : "fail");
    fields.put("epoch", epoch(model));
    fields.put("agrees", model.mode() == Mode.GROUP);
    fields.put("playground", model.self().isEmpty());
    fields.put("headline", headline.title());
    fields.put("detail", headline.detail());
    fields.put("nodes", model.nodes().stream().map(node -> node(narration, node)).toList());
    fields.put("log", log);
    List<String> owners = model.owners().stream().map(NodeState::id).sorted().toList();
    return new ClusterView(model, Json.write(fields), ring.of(owners));
  }

  private static @Nullable Long epoch(ClusterModel model) {
    if (model.mode() == Mode.STANDALONE) {
      return null;
    }
    return model.self().map(List::of).orElse(model.nodes()).stream()
        .map(NodeState::belief)
        .map(belief ->
            belief == null ? null : belief.report().cluster().get("cluster_current_epoch"))
        .mapToLong(text -> text == null ? 0 : Long.parseLong(text))
        .max()
        .orElse(0);
  }

  private static Map<String, @Nullable Object> node(Narration narration, NodeState node) {
    ClusterModel model = narration.model();
    Optional<NodeLine> seen =
        model.self().map(NodeState::belief).map(belief -> belief.about(node.id()));
    Optional<NodeReport> current = Optional.ofNullable(node.current()).map(Belief::report);
    Optional<NodeReport> latest = Optional.ofNullable(node.belief()).map(Belief::report);
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("id", node.id());
    fields.put("name", node.line().name());
    fields.put("label", model.label(node));
    fields.put("shard", narration.shards().get(node.id()));
    fields.put("fault", model.fault(node));
    fields.put(
        "refuses", Optional.ofNullable(node.current()).map(Belief::refusesClients).orElse(null));
    fields.put("belief", model.outdatedBelief(node));
    fields.put("role", node.leads() ? "primary" : "replica");
    fields.put("of", node.follows());
    fields.put("flags", seen.map(NodeLine::flags).orElseGet(() -> flags(model, node)));
    fields.put("linked", seen.map(NodeLine::isLinked).orElse(node.isConnected()));
    fields.put("slots", model.slots(node));
    fields.put("migrating", node.line().migrating());
    fields.put("importing", node.line().importing());
    fields.put("keys", current.map(NodeReport::keys).orElse(null));
    fields.put("memory", number(current, "used_memory"));
    fields.put("operations", number(current, "instantaneous_ops_per_sec"));
    fields.put("offset", offset(node).orElse(null));
    fields.put("lag", lag(narration, node));
    fields.put("epoch", node.line().epoch());
    fields.put("term", number(latest, "raft_term"));
    fields.put("last", number(latest, "raft_last_index"));
    fields.put("committed", number(latest, "raft_commit_index"));
    fields.put("entries", number(latest, "raft_applied_index"));
    Optional<MemberLog> log = latest.filter(NodeReport::agrees).map(MemberLog::of);
    MemberLog newest = narration.newestLogs().get(node.group());
    fields.put("terms", log.map(MemberLog::starts).orElse(null));
    fields.put(
        "safe",
        newest == null ? null : log.map(own -> own.committedAccordingTo(newest)).orElse(null));
    return fields;
  }

  private static List<String> flags(ClusterModel model, NodeState node) {
    Set<String> flags = new LinkedHashSet<>(node.line().flags());
    model.suspicion(node).ifPresent(flags::add);
    if (node.status() == Status.STOPPED) {
      flags.add("stopped");
    }
    if (node.facts().isPartitioned()) {
      flags.add("cut");
    }
    if (model.isOutsider(node)) {
      flags.add("outsider");
    }
    return List.copyOf(flags);
  }

  private static @Nullable Long number(Optional<NodeReport> report, String field) {
    return report.map(each -> each.number(field)).orElse(null);
  }

  private static Optional<Long> offset(NodeState node) {
    return Optional.ofNullable(node.current()).map(belief -> belief.report().offset());
  }

  /// The bytes or log entries that a replica lacks, or null if that is not known.
  private static @Nullable Long lag(Narration narration, NodeState node) {
    ClusterModel model = narration.model();
    if (model.mode() != Mode.GROUP) {
      return model
          .find(node.follows())
          .flatMap(ClusterView::offset)
          .flatMap(ahead -> offset(node).map(own -> Math.max(0, ahead - own)))
          .orElse(null);
    }
    // A member that is away has applied no more than it last said.
    Belief belief = node.belief();
    MemberLog newest = narration.newestLogs().get(node.group());
    if (belief == null || newest == null || model.leads(node) || !model.isMember(node)) {
      return null;
    }
    return Math.max(
        0, newest.committed() - Objects.requireNonNullElse(belief.report().offset(), -1L));
  }

  String json() {
    return withRing(ring);
  }

  /// For a viewer that has the ring already.
  String withoutRing() {
    return withRing("null");
  }

  private String withRing(String json) {
    return fields.substring(0, fields.length() - 1) + ",\"ring\":" + json + "}";
  }
}
