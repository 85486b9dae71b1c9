package dev.rediscover.playground;

import dev.rediscover.web.ClusterModel;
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
    operator.await(
        "the Raft group to elect a leader",
        () -> operator.allReport(ports, "INFO", "cluster_state:ok"));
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
    int port = nextPort();
    List<String> settings = List.of("--raft-members", address(port), "--raft-join", "yes");
    NodeProcess node = launch(port, settings, Membership.JOINING);
    applyPartitions();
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
        _ -> {
          // A proposal can commit after a failure, so the node must stay.
          if (isProposed.get()) {
            node.membership(Membership.MEMBER);
          } else {
            delete(node);
          }
        });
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
    return new Change(
        guard,
        () -> reconfigure(node, false),
        hasLeft -> {
          if (hasLeft) {
            delete(node);
            applyPartitions();
          } else {
            node.membership(Membership.MEMBER);
          }
        });
  }

  /// Asks the leader of each group until the node is a member, or is not one.
  private void reconfigure(NodeProcess node, boolean isMember) throws IOException {
    List<Integer> ports = options.ports(node.port());
    for (int port : ports) {
      operator.await(
          "the membership change to commit",
          () -> {
            int leader =
                watch()
                    .latest()
                    .quorums()
                    .get(ports.indexOf(port))
                    .leader()
                    .orElseThrow(() -> new IOException("the group has no leader"))
                    .port();
            if (operator.list(leader, "RAFT", "NODES").contains(address(port)) == isMember) {
              return true;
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
