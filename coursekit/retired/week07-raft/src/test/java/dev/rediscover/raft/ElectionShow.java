package dev.rediscover.raft;

import java.util.Locale;
import java.util.SplittableRandom;

/// Five nodes elect a leader. From 1000 to 2000 ms one of them hears nobody, and nobody hears it: the `leader`, or a
/// `follower`. With `politely` behind that, nodes ask before they begin a term, and defend their leader (exercise 7.2).
///
/// ```
/// mvn -q test-compile -pl week07-raft -Dlab=dev.rediscover.raft.ElectionShow "-Dargs=follower politely"
/// ```
///
/// Thread: one.
final class ElectionShow {
  private static final int NODES = 5;
  private static final long CUT = 1_000;
  private static final long HEALED = 2_000;
  private static final long END = 3_000;

  private final Agenda agenda = new Agenda();
  private final Election[] nodes = new Election[NODES];
  private final Role[] roles = new Role[NODES];
  private final long[] terms = new long[NODES];
  private int cutOff = Election.NOBODY;

  private ElectionShow(boolean isPolite) {
    var settings = new RaftSettings(100, 20, 1, isPolite, isPolite, false, 0);
    Members all = Members.first(NODES);
    for (int i = 0; i < NODES; i++) {
      int self = i;
      nodes[i] =
          new Election(
              self,
              () -> all,
              () -> true,
              () -> Position.START,
              settings,
              (to, message) -> send(self, to, message),
              new SplittableRandom(i));
      nodes[i].start(0, 0, Election.NOBODY);
      roles[i] = Role.FOLLOWER;
    }
    agenda.after(1, this::tick);
  }

  private void tick() {
    for (int i = 0; i < NODES; i++) {
      nodes[i].tick(agenda.now());
      tell(i);
    }
    agenda.after(1, this::tick);
  }

  private void send(int from, int to, RaftMessage message) {
    agenda.after(
        2,
        () -> {
          if (from != cutOff && to != cutOff) {
            nodes[to].received(agenda.now(), from, message);
            tell(to);
          }
        });
  }

  /// Says what has become of a node, if it's something else than before.
  private void tell(int node) {
    Role role = nodes[node].role();
    long term = nodes[node].term();
    boolean isNews = role != roles[node] || role != Role.FOLLOWER && term != terms[node];
    boolean hasLed = roles[node] == Role.LEADER;
    roles[node] = role;
    terms[node] = term;
    if (!isNews) {
      return;
    }
    switch (role) {
      case LEADER -> say("node %d is the leader of term %d", node, term);
      case CANDIDATE -> say("node %d is a candidate in term %d", node, term);
      case ASKING -> say("node %d sends PreVote and stays in term %d", node, term);
      case FOLLOWER -> {
        if (hasLed) {
          say("node %d steps down in term %d", node, term);
        }
      }
    }
  }

  private void say(String what, Object... details) {
    System.out.printf(
        Locale.ROOT, "%4d ms   %s%n", agenda.now(), String.format(Locale.ROOT, what, details));
  }

  private void run(boolean isLeaderCut) {
    agenda.runUntil(CUT);
    for (int i = 0; i < NODES && cutOff == Election.NOBODY; i++) {
      if ((roles[i] == Role.LEADER) == isLeaderCut) {
        cutOff = i;
      }
    }
    say("  node %d is partitioned", cutOff);
    agenda.runUntil(HEALED);
    say("  node %d is reconnected", cutOff);
    cutOff = Election.NOBODY;
    agenda.runUntil(END);
  }

  public static void main(String[] arguments) {
    boolean isLeaderCut = arguments.length == 0 || !arguments[0].equals("follower");
    new ElectionShow(arguments.length > 1).run(isLeaderCut);
  }
}
