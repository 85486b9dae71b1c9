package dev.rediscover.cluster;

import static dev.rediscover.cluster.SmallCluster.START;

import java.util.List;
import java.util.function.Consumer;

/// The roles and health states in which the rules of a [FailoverProtocol] must hold.
final class FailoverCases {
  static final List<String> HEALTH = List.of("healthy", "PFAIL", "FAIL");

  /// The choices for this node. Five primaries have slots in each.
  enum Role {
    PRIMARY,
    PRIMARY_WITHOUT_SLOTS,
    REPLICA;

    FailoverFixture fixture() {
      var node = new FailoverFixture(this == REPLICA ? 'r' : 'a');
      if (this == PRIMARY_WITHOUT_SLOTS) {
        addPrimary(node, 'f');
        node.owns('f', 0, 9);
      }
      return node;
    }
  }

  /// This node, and another node that it has marked with `health` since 0 ms.
  record View(FailoverFixture node, char subject, String health) {
    ClusterNode other() {
      return node.node(subject);
    }

    int reports() {
      return node.protocol.detector.reports(other());
    }

    void holdReportFromC() {
      node.run(
          "c has reported " + subject,
          () -> other().reports.add(SmallCluster.id('c'), START + node.time()));
    }

    void checkHealth(String expected, String rule) {
      boolean isBoth = other().isPfail() && other().isFail();
      node.check(rule).expect(expected).got(isBoth ? "PFAIL and FAIL" : node.health(subject));
    }
  }

  private FailoverCases() {}

  /// Runs a check for each role of this node, and each role and health state of the subject.
  static void forEachView(Consumer<View> check) {
    for (Role role : Role.values()) {
      for (char subject : new char[] {'b', 'q', 's'}) {
        for (String health : HEALTH) {
          FailoverFixture node = role.fixture();
          if (subject == 'q') {
            addPrimary(node, 'q');
          } else if (subject == 's') {
            node.replica('s', 'b', 0);
          }
          mark(node, subject, health);
          check.accept(new View(node, subject, health));
        }
      }
    }
  }

  static void mark(FailoverFixture node, char name, String health) {
    switch (health) {
      case "PFAIL" -> node.suspected(name);
      case "FAIL" -> node.failed(name, 0);
      default -> {}
    }
  }

  static void addPrimary(FailoverFixture node, char name) {
    var primary = new ClusterNode(SmallCluster.id(name), Flags.PRIMARY, START);
    primary.link = Link.accepted(START, "", "");
    node.run(name + " joins as a primary without slots", () -> node.map.add(primary));
  }
}
