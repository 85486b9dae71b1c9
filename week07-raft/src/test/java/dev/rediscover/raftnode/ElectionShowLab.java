package dev.rediscover.raftnode;

import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.raftnode.AbstractRaft.Role;
import dev.rediscover.simulator.raft.RaftStage;
import dev.rediscover.simulator.raft.RpcText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Prints the elections of five nodes, one of which is partitioned for a second.
final class ElectionShowLab {
  private final LabCluster cluster = new LabCluster(RaftStage.ELECTION, 5);
  private final Map<Integer, String> shown = new HashMap<>();

  public static void main(String[] words) {
    LabArguments.run(
        words,
        "election-show [votes | leader | follower]",
        "votes|leader|follower",
        ElectionShowLab::run);
  }

  private static void run(LabArguments arguments) {
    switch (arguments.word(0, "leader")) {
      case "votes" -> showVotes();
      case "leader" -> new ElectionShowLab().partition(Role.LEADER);
      default -> new ElectionShowLab().partition(Role.FOLLOWER);
    }
  }

  /// Node E of the worked example, which needs only the first step of 7.1.
  private static void showVotes() {
    var voter =
        new NodeProbe(RaftStage.ELECTION, 5).given(Role.FOLLOWER, 3, "a@1 b@1 c@2 d@2 e@3 f@3");
    for (RequestVote request :
        List.of(
            new RequestVote(4, 1, 9, 2),
            new RequestVote(5, 2, 7, 3),
            new RequestVote(5, 3, 7, 3))) {
      System.out.println((char) ('A' + request.candidateId()) + ": " + RpcText.of(request));
      System.out.println(
          "  E: " + RpcText.of(voter.call(request.candidateId(), request, RequestVoteReply.class)));
    }
  }

  private void partition(Role role) {
    runOneSecond();
    int victim = cluster.firstIn(role);
    print("  node " + victim + " is partitioned");
    cluster.fail(victim, false);
    runOneSecond();
    print("  node " + victim + " is reconnected");
    cluster.heal();
    runOneSecond();
  }

  private void runOneSecond() {
    cluster.advance(1_000, () -> cluster.ids().forEach(this::printChange));
  }

  private void printChange(int id) {
    BasicRaft raft = cluster.raft(id);
    if (raft.role != Role.FOLLOWER) {
      String state =
          (raft.role == Role.LEADER ? "the leader of" : "a candidate in")
              + " term "
              + raft.currentTerm;
      if (!state.equals(shown.put(id, state))) {
        print("node " + id + " is " + state);
      }
    } else if (shown.remove(id) != null) {
      print("node " + id + " steps down in term " + raft.currentTerm);
    }
  }

  private void print(String event) {
    System.out.printf(Locale.ROOT, "%4d ms   %s%n", cluster.now(), event);
  }
}
