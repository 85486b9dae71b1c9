package dev.rediscover.quiz;

import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.raftnode.IsolatedNode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/// The questions on Raft.
@NullMarked
final class Week7 {
  private static final List<Integer> NODES = List.of(0, 1, 2, 3, 4);

  static final List<Generator> GENERATORS =
      List.of(
          new Generator("7.1", "the longer log were the more up-to-date", Week7::election),
          new Generator("7.3", "a majority were enough to commit any entry", Week7::commit));

  private static void election(Draft draft) {
    long[][] logs = history(draft);
    draft.say(
        """
        The five nodes of a Raft cluster are followers in term 5, and can all reach each other. \
        Their logs have entries of these terms, from index 1 on:\
        """);
    for (int node : NODES) {
      String name = Draft.letter(node);
      long[] log = logs[node];
      draft.row("%s: %s", name, terms(log));
      List<String> voters = voters(logs, node);
      boolean wins = wins(voters.size());
      draft.step(
          "%s ends with term %d at index %d, gets the votes of %s, and %s.",
          name, log[log.length - 1], log.length, voters, wins ? "wins" : "loses");
      long notLonger = Arrays.stream(logs).filter(other -> other.length <= log.length).count();
      draft.include(name, wins, wins(notLonger));
    }
    draft.say("Which nodes would win if no other node were a candidate in term 6?");
  }

  /// Logs that Raft can reach: each term has a legitimate leader, which replicates only a part.
  private static long[][] history(Draft draft) {
    long[][] logs = {{1}, {1}, {1}, {1}, {1}};
    for (long term = 2; term <= 5; term++) {
      int leader = draft.oneOf(NODES.stream().filter(n -> wins(voters(logs, n).size())).toList());
      int known = logs[leader].length;
      long[] log = Arrays.copyOf(logs[leader], known + draft.between(1, 3));
      Arrays.fill(log, known, log.length, term);
      for (int follower : draft.distinct(draft.between(0, 2), 0, 4)) {
        logs[follower] = Arrays.copyOf(log, draft.between(known + 1, log.length));
      }
      logs[leader] = log;
    }
    return logs;
  }

  private static List<String> voters(long[][] logs, int candidate) {
    long[] own = logs[candidate];
    var request = new RequestVote(6, 1, own.length, own[own.length - 1]);
    return NODES.stream()
        .filter(voter -> IsolatedNode.withUnsavedLog(logs[voter]).grants(request))
        .map(Draft::letter)
        .toList();
  }

  /// Whether a candidate with so many votes, its own included, becomes leader and appends a no-op.
  private static boolean wins(long votes) {
    return candidate(votes).log().lastIndex() > 0;
  }

  /// A node with this log, after it has started an election and received so many votes.
  private static IsolatedNode candidate(long votes, long... log) {
    IsolatedNode node = IsolatedNode.withUnsavedLog(log);
    var vote = new RequestVoteReply(node.log().lastTerm() + 1, true);
    node.timeOut();
    IntStream.range(1, (int) votes).forEach(voter -> node.receive(voter, vote));
    return node;
  }

  private static void commit(Draft draft) {
    LongStream old = LongStream.generate(() -> draft.between(1, 4)).limit(draft.between(3, 5));
    IsolatedNode leader = candidate(3, old.sorted().toArray());
    long term = leader.log().lastTerm();
    IsolatedNode.entries(term, term).forEach(leader.log()::append);
    int last = (int) leader.log().lastIndex();
    draft.say(
        """
        Node A leads term %d of a five-node Raft cluster. Its commitIndex is 0, and so is the \
        matchIndex of every follower. Its log has entries of these terms:\
        """,
        term);
    long[] indexes = LongStream.rangeClosed(1, last).toArray();
    draft.row("index  %s", terms(indexes));
    draft.row("term   %s", terms(LongStream.of(indexes).map(leader.log()::termAt).toArray()));
    draft.say("It receives these successful replies to AppendEntries:");
    long[] stored = {last, 0, 0, 0, 0};
    List<Integer> followers = draft.distinct(4, 1, 4);
    for (int number = 1; number <= 6; number++) {
      int follower = followers.get(number % 4);
      stored[follower] = draft.between((int) Math.max(number, stored[follower]), last);
      String name = Draft.letter(follower);
      draft.row("%d. %s has the log up to index %d", number, name, stored[follower]);
      leader.receive(follower, AppendEntriesReply.accepted(term, stored[follower]));
      long majority = LongStream.of(stored).sorted().toArray()[2];
      if (number > 2) {
        draft.append(leader.commit(), majority);
        draft.step(
            "%d. A to E have %s; a majority has index %d, of term %d: commitIndex %d.",
            number, terms(stored), majority, leader.log().termAt(majority), leader.commit());
      }
    }
    draft.say("What is its commitIndex after each of the replies 3, 4, 5 and 6?");
  }

  private static String terms(long[] numbers) {
    return String.join(" ", LongStream.of(numbers).mapToObj(Long::toString).toList());
  }
}
