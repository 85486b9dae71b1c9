package dev.rediscover.playground;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.web.NodeLine;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/// Nodes that agree on every write: `./serve --raft 3`.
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
    ports.forEach(port -> enter(port, List.of("--raft-members", addresses(ports))));
    startAll();
    operator.await(
        "the Raft group to elect a leader",
        () -> operator.allReport(ports, "INFO", "cluster_state:ok"));
    return isNew;
  }

  /// Each shard takes it in.
  @Override
  void add(String of) throws IOException {
    int port = nextPort();
    NodeProcess node = enter(port, List.of("--raft-members", address(port), "--raft-join", "yes"));
    node.start();
    awaitAnswer(node);
    for (int member : options.ports(port)) {
      change("ADD", member, true);
    }
  }

  @Override
  void remove(String id) throws IOException {
    NodeProcess node = at(line(id).port());
    if (node == null || nodes().size() == 1) {
      throw new IOException("cannot remove the last member");
    }
    for (int port : options.ports(node.port())) {
      change("REMOVE", port, false);
    }
    delete(node);
    tellWhoIsCut();
  }

  /// Asks the leader of a shard until the node at a port is a member, or isn't any more.
  private void change(String how, int port, boolean isMember) throws IOException {
    int shard = options.ports(0).indexOf(port - at(port).port());
    operator.await(
        "the membership change to commit",
        () -> {
          int leader = leader(shard);
          if (operator.list(leader, "RAFT", "NODES").contains(address(port)) == isMember) {
            return true;
          }
          operator.ask(leader, "RAFT", how, address(port));
          return false;
        });
  }

  private int leader(int shard) throws IOException {
    for (NodeLine line : lines()) {
      NodeProcess node = at(line.port());
      if (!line.isReplica()
          && node != null
          && options.ports(node.port()).indexOf(line.port()) == shard) {
        return line.port();
      }
    }
    throw new IOException("the group has no leader");
  }

  @Override
  void move(SlotSet slots, String from, String to) throws IOException {
    throw new IOException("slots cannot be migrated in Raft mode");
  }

  @Override
  void cut(NodeProcess node, boolean yes) throws IOException {
    node.isCut(yes);
    tellWhoIsCut();
  }

  /// Between a node that is cut off and any other one, neither hears the other.
  private void tellWhoIsCut() throws IOException {
    for (NodeProcess each : nodes()) {
      if (each.isRunning()) {
        List<Integer> unheard =
            nodes().stream()
                .filter(other -> other != each && (other.isCut() || each.isCut()))
                .map(NodeProcess::port)
                .toList();
        each.say("hear not " + addresses(unheard));
      }
    }
  }
}
