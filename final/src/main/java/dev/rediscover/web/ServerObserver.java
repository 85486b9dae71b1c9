package dev.rediscover.web;

import static java.util.stream.Collectors.toSet;

import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.NodeState.Status;
import dev.rediscover.web.Survey.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Builds the model for a server's own page. A server has no facts about other processes, so its
/// own CLUSTER NODES says which nodes exist and which have failed.
///
/// Thread: any, but [#observe()] from one at a time.
@NullMarked
public final class ServerObserver {
  private final Recent<NodeReport> own;
  private final Supplier<Credentials> credentials;
  private final Survey survey = new Survey("");

  /// @param report returns this server's report, or throws if its event loop does not answer
  /// @param credentials for the other nodes
  public ServerObserver(Callable<NodeReport> report, Supplier<Credentials> credentials) {
    this.own = new Recent<>(report);
    this.credentials = credentials;
  }

  /// This server's report, no older than a second.
  CompletableFuture<NodeReport> own() {
    return own.get();
  }

  public ClusterModel observe() {
    NodeReport report = own().join();
    List<NodeLine> lines = new ArrayList<>(NodeLine.all(report.nodes()));
    Mode mode =
        report.agrees() ? Mode.GROUP : report.isStandalone() ? Mode.STANDALONE : Mode.CLUSTER;
    if (mode == Mode.STANDALONE) {
      lines.add(NodeLine.alone(report));
    }
    Credentials login = credentials.get();
    Map<Target, NodeReport> answers =
        survey.ask(
            lines.stream()
                .filter(line -> !line.isMyself() && line.hasAddress())
                .map(line -> target(line, login))
                .collect(toSet()));
    // In Raft mode, CLUSTER NODES lists one group after another, each with the same members.
    int groups =
        mode == Mode.GROUP
            ? Integer.parseInt(report.cluster().getOrDefault("cluster_size", "1"))
            : 1;
    List<NodeState> nodes = new ArrayList<>();
    String self = "";
    for (NodeLine line : lines) {
      int group = nodes.size() * groups / lines.size();
      NodeReport answer = line.isMyself() ? report : answers.get(target(line, login));
      boolean isSilent =
          mode == Mode.GROUP
              ? answer == null && !isVouchedFor(line, report, answers)
              : !line.isMyself() && line.isSuspected();
      NodeState node = NodeState.hearsay(line, group, isSilent);
      if (answer != null && !isSilent) {
        node = node.answering(answer);
      }
      // Another node may have taken over the address, and its line does not describe this one.
      nodes.add(
          node.id().equals(line.id())
              ? node
              : new NodeState(line, group, node.facts(), node.status(), 0, node.belief()));
      self = line.isMyself() ? line.id() : self;
    }
    if (self.isEmpty()) {
      // A cluster node that is loading its data, or a Raft member that is not in its log yet.
      NodeLine alone = NodeLine.alone(report);
      var facts = new Facts(0, false, Membership.JOINING);
      nodes.add(new NodeState(alone, 0, facts, Status.STARTING, 0, null));
      self = alone.id();
    }
    return new ClusterModel(mode, self, nodes, null);
  }

  /// A member may refuse this server's password and still be well. Only a leader would know.
  private static boolean isVouchedFor(
      NodeLine member, NodeReport own, Map<Target, NodeReport> answers) {
    return "ok".equals(own.cluster().get("cluster_state"))
        && !member.isSuspected()
        && answers.values().stream()
            .map(Belief::of)
            .filter(Objects::nonNull)
            .filter(Belief::leads)
            .map(leader -> leader.about(member.id()))
            .noneMatch(line -> line != null && line.isSuspected());
  }

  private static Target target(NodeLine line, Credentials login) {
    return new Target(line.id(), line.host(), line.port(), login);
  }
}
