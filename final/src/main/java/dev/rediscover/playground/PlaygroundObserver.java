package dev.rediscover.playground;

import static java.util.stream.Collectors.toSet;

import dev.rediscover.web.Belief;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeLine;
import dev.rediscover.web.NodeReport;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.Survey;
import dev.rediscover.web.Survey.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Builds the model of a playground from the facts about its processes and each node's answer.
///
/// Thread: one at a time.
@NullMarked
final class PlaygroundObserver {
  static final String CLIENT_NAME = "playground-observer";

  /// A process has one member for each Raft group.
  private record Member(NodeProcess process, int group, int port) {}

  private final PlaygroundOptions options;
  private final Credentials credentials;
  private final TestWrites writes;
  private final Supplier<List<NodeProcess>> processes;
  private final Supplier<Set<String>> removedIds;
  private final Survey survey = new Survey(CLIENT_NAME);
  private Map<Member, NodeState> states = Map.of();
  private List<NodeState> lastOutsiders = List.of();

  PlaygroundObserver(
      PlaygroundOptions options,
      Credentials credentials,
      TestWrites writes,
      Supplier<List<NodeProcess>> processes,
      Supplier<Set<String>> removedIds) {
    this.options = options;
    this.credentials = credentials;
    this.writes = writes;
    this.processes = processes;
    this.removedIds = removedIds;
  }

  ClusterModel observe() {
    TestWrites.Acknowledged write = writes.last();
    List<Member> members = members();
    Map<Target, NodeReport> answers =
        survey.ask(
            members.stream()
                .filter(member -> member.process().isRunning())
                .map(member -> target(member, member.process().facts()))
                .collect(toSet()));
    Map<Member, NodeState> next = new HashMap<>();
    List<NodeState> nodes = new ArrayList<>();
    // The facts are read after the answers, so that a process that has just been killed is
    // stopped and not silent, and its answer is not taken for that of its successor.
    for (Member member : members()) {
      Facts facts = member.process().facts();
      NodeState old =
          states.getOrDefault(
              member, NodeState.unknown(Operator.HOST, member.port(), member.group()));
      NodeState state = old.next(facts, answers.get(target(member, facts)));
      next.put(member, state);
      nodes.add(state);
    }
    states = next;
    Mode mode = options.agrees() ? Mode.GROUP : Mode.CLUSTER;
    if (mode == Mode.CLUSTER) {
      nodes.addAll(outsiders(nodes));
    }
    var model = new ClusterModel(mode, null, nodes, null);
    return new ClusterModel(mode, null, nodes, writes.check(write, model));
  }

  private List<Member> members() {
    List<Member> members = new ArrayList<>();
    for (NodeProcess process : processes.get()) {
      List<Integer> ports = options.ports(process.port());
      for (int group = 0; group < ports.size(); group++) {
        members.add(new Member(process, group, ports.get(group)));
      }
    }
    return members;
  }

  private Target target(Member member, Facts facts) {
    return new Target(String.valueOf(facts.pid()), Operator.HOST, member.port(), credentials);
  }

  /// The nodes that a user has added with CLUSTER MEET, as the playground's nodes last saw them.
  private List<NodeState> outsiders(List<NodeState> own) {
    Set<String> known = new HashSet<>(removedIds.get());
    own.forEach(node -> known.addAll(List.of(node.id(), node.line().name())));
    List<NodeState> outsiders = new ArrayList<>();
    for (NodeState node : own) {
      Belief belief = node.isConnected() ? node.current() : null;
      for (NodeLine line : belief == null ? List.<NodeLine>of() : belief.view()) {
        if (line.hasAddress() && !known.contains(line.name()) && known.add(line.id())) {
          outsiders.add(NodeState.hearsay(line, 0, line.isSuspected()));
        }
      }
    }
    if (own.stream().anyMatch(NodeState::isConnected)) {
      lastOutsiders = outsiders;
    }
    return lastOutsiders;
  }
}
