package dev.rediscover.quiz;

import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.raftnode.EntryLog;
import dev.rediscover.raftnode.IsolatedNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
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
          new Generator(
              "7.1",
              "the longer log were the more up-to-date",
              new Form.Letters(5, true),
              Week7::election),
          new Generator(
              "7.3",
              "a majority were enough to commit any entry",
              new Form.Numbers(4, List.of()),
              Week7::commit));

  private static void election(Draft draft) {
    long[][] logs = history(draft);
    draft.say(
        """
        The five nodes of a Raft cluster are followers in term 5, and can all reach each other. \
        A candidate votes for itself. The logs have entries of these terms, from index 1 on:\
        """);
    var winningTerms = new HashSet<Long>();
    var losingTerms = new HashSet<Long>();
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
      (wins ? winningTerms : losingTerms).add(log[log.length - 1]);
    }
    // No node needs the vote of an equal log, and some node loses only because its log is shorter.
    draft.require(draft.answer.size() == 3 && !Collections.disjoint(winningTerms, losingTerms));
    draft.say("Which nodes would win if no other node were a candidate in term 6?");
  }

  /// Logs that Raft can reach. The leader of term 2 is cut off with a long log. Each later term has
  /// a legitimate leader among the other four nodes, which replicates only a part of its entries.
  private static long[][] history(Draft draft) {
    long[][] logs = {{1}, {1}, {1}, {1}, {1}};
    List<Integer> nodes = draft.shuffled(NODES);
    logs[nodes.getFirst()] = Arrays.copyOf(new long[] {1, 2, 2, 2, 2, 2, 2}, draft.between(5, 7));
    for (long term = 3; term <= 5; term++) {
      List<Integer> connected = draft.shuffled(nodes.subList(1, 5));
      int leader =
          connected.stream().filter(n -> wins(voters(logs, n).size())).findFirst().orElseThrow();
      int known = logs[leader].length;
      long[] log = Arrays.copyOf(logs[leader], known + (term == 4 ? 3 : draft.between(1, 2)));
      Arrays.fill(log, known, log.length, term);
      for (int follower :
          draft.shuffled(connected).subList(0, term == 4 ? 4 : draft.between(0, 2))) {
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
    long[] inherited = old.sorted().toArray();
    EntryLog log = leader(inherited).log();
    int last = (int) log.lastIndex();
    draft.say(
        """
        Node A leads term %d of a five-node Raft cluster, and its commitIndex is 0. Its log has \
        entries of these terms:\
        """,
        log.lastTerm());
    long[] indexes = LongStream.rangeClosed(1, last).toArray();
    draft.row("index  %s", terms(indexes));
    draft.row("term   %s", terms(LongStream.of(indexes).map(log::termAt).toArray()));
    draft.say("Four separate cases start from there, and give its followers this matchIndex:");
    draft.row("        B C D E");
    for (int number = 1; number <= 4; number++) {
      // One follower has nothing, so no entry is on all nodes, and A's own copy always counts.
      var matched = new ArrayList<>(draft.distinct(3, 2, last));
      matched.add(draft.between(0, 3), 0);
      long[] stored = matched.stream().mapToLong(index -> index).toArray();
      draft.row("case %d  %s", number, terms(stored));
      IsolatedNode leader = leader(inherited);
      for (int follower = 1; follower <= 4; follower++) {
        leader.receive(follower, AppendEntriesReply.accepted(log.lastTerm(), stored[follower - 1]));
      }
      long majority = LongStream.of(stored).sorted().toArray()[2];
      draft.append(leader.commit(), majority);
      draft.step(
          "%d. A and two followers have index %d, of term %d: commitIndex %d.",
          number, majority, log.termAt(majority), leader.commit());
    }
    draft.require(Collections.frequency(draft.answer, 0L) <= 2);
    draft.say("What is A's commitIndex in each case?");
  }

  /// A leader with these entries of earlier terms, and four of its own.
  private static IsolatedNode leader(long[] inherited) {
    IsolatedNode leader = candidate(3, inherited);
    long term = leader.log().lastTerm();
    IsolatedNode.entries(term, term, term).forEach(leader.log()::append);
    return leader;
  }

  private static String terms(long[] numbers) {
    return String.join(" ", LongStream.of(numbers).mapToObj(Long::toString).toList());
  }
}
