package dev.rediscover.playground;

import dev.rediscover.playground.Change.Outcome;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeReport;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.Quorum;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A Raft group: `./serve --raft 3`.
@NullMarked
final class RaftPlayground extends Playground {
  RaftPlayground(PlaygroundOptions options) {
    super(options);
  }

  private static String address(int port) {
    return Operator.HOST + ":" + port;
  }

  private static String addresses(List<Integer> ports) {
    return ports.stream().map(RaftPlayground::address).collect(Collectors.joining(" "));
  }

  @Override
  boolean start() throws IOException {
    boolean isNew = Ports.known(options.folder()).isEmpty();
    List<Integer> ports = choosePorts();
    launchAll(ports, List.of("--raft-members", addresses(ports)));
    return isNew;
  }

  @Override
  void restart(NodeProcess node) throws IOException {
    node.start();
    applyPartitions();
  }

  @Override
  void cut(NodeProcess node, boolean yes) {
    node.isCut(yes);
    applyPartitions();
  }

  /// Tells each process whose messages to drop. A new process drops none until it is told.
  private synchronized void applyPartitions() {
    for (NodeProcess each : nodes()) {
      List<Integer> unheard =
          nodes().stream()
              .filter(other -> other.port() != each.port() && (other.isCut() || each.isCut()))
              .map(NodeProcess::port)
              .toList();
      each.say("hear not " + addresses(unheard));
    }
  }

  @Override
  Change add(ClusterModel model, @Nullable NodeState primary) throws IOException {
    requireMajority(model);
    return addition(launchEmpty(nextPort()), true);
  }

  /// A node that has left keeps closing its log, so it starts again empty, and the leader sends it
  /// the data.
  @Override
  Change join(ClusterModel model, NodeProcess node) throws IOException {
    requireMajority(model);
    if (!isOutsider(model, node)) {
      requireReachable(node);
      node.membership(Membership.JOINING);
      return addition(node, false);
    }
    node.kill();
    requireFreePorts(node);
    Ports.deleteFolder(node.folder());
    return addition(launchEmpty(node.port()), false);
  }

  /// Whether it is certain that the process is a member of no group.
  private boolean isOutsider(ClusterModel model, NodeProcess node) {
    List<Integer> ports = options.ports(node.port());
    return model.quorums().stream()
        .allMatch(quorum -> quorum.isCommitted() && ports.stream().noneMatch(quorum::has));
  }

  private NodeProcess launchEmpty(int port) throws IOException {
    List<String> settings = List.of("--raft-members", address(port), "--raft-join", "yes");
    NodeProcess node = launch(port, settings, Membership.JOINING);
    applyPartitions();
    return node;
  }

  /// @param isNew whether the node did not exist before, so that undoing deletes it
  private Change addition(NodeProcess node, boolean isNew) {
    var isProposed = new AtomicBoolean();
    return new Change(
        now -> {
          requireReachable(node);
          requireMajority(now);
        },
        () -> {
          awaitAnswer(node);
          isProposed.set(true);
          reconfigure(node, true);
        },
        () -> node.membership(Membership.MEMBER),
        () -> {
          if (isProposed.get() || !isNew) {
            return unfinished(
                "addition", node, "Press Add to group to resume it, or Remove to undo it.");
          }
          delete(node);
          applyPartitions();
          return Outcome.undone("The addition of " + node.port());
        });
  }

  /// A proposal can commit after a failure, so the node must stay.
  private static Outcome unfinished(String change, NodeProcess node, String advice) {
    node.membership(Membership.MEMBER);
    return Outcome.unfinished(
        "The " + change + " of " + node.port(), "The group may still commit it. " + advice);
  }

  @Override
  Change remove(ClusterModel model, NodeState gone) {
    NodeProcess node = process(gone);
    Change.Guard guard =
        now -> {
          requireMajority(now);
          for (Quorum quorum : now.quorums()) {
            Quorum rest = quorum.without(options.ports(node.port()));
            if (!rest.hasMajority()) {
              throw new Refusal(
                  rest.members().isEmpty()
                      ? "It is the last member."
                      : "Without it, " + rest.count() + ".");
            }
          }
        };
    guard.check(model);
    node.membership(Membership.LEAVING);
    if (isOutsider(model, node)) {
      // An addition that the leader has begun must not complete after this.
      node.kill();
    }
    return new Change(
        guard,
        () -> reconfigure(node, false),
        () -> {
          delete(node);
          applyPartitions();
        },
        () -> unfinished("removal", node, "Press Remove to resume it."));
  }

  /// Asks the leader of each group until it is committed that the node is a member, or is not one.
  private void reconfigure(NodeProcess node, boolean isMember) throws IOException {
    List<Integer> ports = options.ports(node.port());
    for (int port : ports) {
      operator.await(
          "the membership change to commit",
          () -> {
            Quorum seen = watch().latest().quorums().get(ports.indexOf(port));
            int leader =
                seen.leader().orElseThrow(() -> new IOException("the group has no leader")).port();
            // A leader sends this reply only after a majority has confirmed its leadership.
            var report = NodeReport.of(operator.ask(leader, "INFO", "raft"), "", "");
            if (!report.isConfigCommitted() || !"1".equals(report.info().get("raft_leads"))) {
              return false;
            }
            if (report.groupMembers().contains(address(port)) == isMember) {
              // The page must know it before the node stops being called joining or leaving.
              return seen.isCommitted() && seen.has(port) == isMember;
            }
            operator.ask(leader, "RAFT", isMember ? "ADD" : "REMOVE", address(port));
            return false;
          });
    }
  }

  @Override
  Change move(ClusterModel model, int slot, NodeState target) {
    throw new Refusal("Slots do not move in Raft mode.");
  }

  @Override
  Set<String> removed() {
    return Set.of();
  }

  private static void requireMajority(ClusterModel model) {
    for (Quorum quorum : model.quorums()) {
      if (!quorum.hasMajority()) {
        throw new Refusal(quorum.count() + ".");
      }
    }
  }
}
