package dev.rediscover.raft;

import dev.rediscover.lessons.NotDone;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// A leader repairs the log of a follower. Each log is given by the terms of its entries, a digit for each:
///
/// ```
/// mvn -q test-compile -pl week07-raft -Dlab=dev.rediscover.raft.RepairShow "-Dargs=11445 112222"
/// ```
final class RepairShow {
  private static final int FOLLOWER = 1;
  private static final int BATCH = 10;
  private static final int PATIENCE = 20;

  private RepairShow() {}

  private static RaftLog log(String terms) {
    RaftLog log = new RaftLog(Members.first(2));
    terms.chars().forEach(term -> log.append(new Entry(term - '0', Entry.Kind.COMMAND, "")));
    return log;
  }

  private static String terms(List<Entry> entries) {
    return entries.stream().map(entry -> "" + entry.term()).collect(Collectors.joining());
  }

  public static void main(String[] arguments) {
    RaftLog leader = log(arguments.length > 0 ? arguments[0] : "11445");
    RaftLog log = log(arguments.length > 1 ? arguments[1] : "112222");
    System.out.println("leader's log:   " + terms(leader.from(1, Integer.MAX_VALUE)));
    System.out.println("follower's log: " + terms(log.from(1, Integer.MAX_VALUE)));
    try {
      repair(leader, log);
    } catch (UnsupportedOperationException thrown) {
      // The early steps of 7.3 run this lab too, as far as their code reaches.
      NotDone next = NotDone.in(thrown).orElseThrow(() -> thrown);
      System.out.println("Not written yet: " + next.what());
    }
  }

  private static void repair(RaftLog leader, RaftLog log) {
    Followers followers = new Followers();
    followers.begin(leader.last());
    Followers.Follower progress = followers.get(FOLLOWER);
    for (int i = 0; i < PATIENCE && progress.match < leader.last(); i++) {
      Position previous = leader.at(progress.next - 1);
      List<Entry> entries = leader.from(previous.index() + 1, BATCH);
      System.out.printf(
          Locale.ROOT,
          "AppendEntries(prevLogIndex=%d, prevLogTerm=%d, entries=[%s])%n",
          previous.index(),
          previous.term(),
          terms(entries));
      boolean isMatched = log.matches(previous);
      long index = isMatched ? previous.index() + entries.size() : log.retry(previous);
      System.out.println(
          "  follower: " + (isMatched ? "success, up to index " : "rejected, try index ") + index);
      if (isMatched) {
        log.merge(previous.index(), entries);
        System.out.println("  follower's log: " + terms(log.from(1, Integer.MAX_VALUE)));
      }
      followers.answered(FOLLOWER, isMatched, index);
      System.out.println("  leader: nextIndex " + progress.next + ", matchIndex " + progress.match);
    }
  }
}
