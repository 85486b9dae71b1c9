package dev.rediscover.cluster;

import java.util.function.Supplier;

/// Traces one failover through the handlers of three nodes, up to the first unsolved handler.
public final class FailoverShow {
  private FailoverShow() {}

  public static void main(String[] args) {
    try {
      detect(new FailoverFixture('a'));
      elect(new FailoverFixture('r'), new FailoverFixture('c'));
      rejoin(new FailoverFixture('d'), new FailoverFixture('b'));
    } catch (UnsupportedOperationException unsolved) {
      System.out.println("The trace stops at " + unsolved.getMessage());
    }
  }

  private static void detect(FailoverFixture a) {
    Supplier<String> evidence =
        () -> "b is " + a.health('b') + ", reports: " + a.protocol.detector.reports(a.node('b'));
    a.ping('b');
    show(a, 600, () -> a.gossip('c', 'b', true), evidence);
    show(a, 1001, () -> a.checkPingTimeout('b'), evidence);
    show(a, 1050, () -> a.gossip('d', 'b', true), evidence);
  }

  private static void elect(FailoverFixture r, FailoverFixture c) {
    r.replica('s', 'b', 900);
    r.ownOffset(1000);
    show(r, 1051, () -> r.fail('b'), () -> "b is " + r.health('b'));
    show(c, 1051, () -> c.fail('b'), () -> "b is " + c.health('b'));
    Supplier<String> due =
        () -> "the election is due at " + (r.protocol.electionStart - SmallCluster.START) + " ms";
    show(r, 1051, r::scheduleElection, due);
    show(r, 2100, r::startElection, () -> "electionEpoch is " + r.protocol.electionEpoch);
    show(c, 2101, () -> c.authRequest(6, 2), () -> "votedEpoch is " + c.map.votedEpoch);
    show(r, 2102, r::electionTick, () -> "electionEpoch is " + r.protocol.electionEpoch);
    for (char voter : new char[] {'c', 'a', 'd'}) {
      show(r, 2103, () -> r.authAck(voter, 6), () -> "r is a " + r.role('r'));
    }
  }

  private static void rejoin(FailoverFixture d, FailoverFixture b) {
    show(d, 2104, () -> d.claim('r', 6, 10, 19), () -> "r is a " + d.role('r'));
    show(d, 9000, () -> d.advertise('b', 2, 10, 19), () -> "b is a " + d.role('b'));
    show(b, 9001, () -> b.update('r', 6, 10, 19), () -> "b is a " + b.role('b'));
  }

  private static void show(
      FailoverFixture node, long millis, Runnable handler, Supplier<String> state) {
    node.clock(millis);
    handler.run();
    char name = node.map.myself.id.charAt(0);
    System.out.println(millis + " ms, on " + name + ": " + node.story.getLast());
    System.out.println("    " + state.get());
    node.messages().forEach(message -> System.out.println("    sends " + message));
  }
}
