package dev.rediscover.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.web.ClusterModel.LostWrite;
import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.NodeState.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The page's sentences in particular situations. [RandomWalkTest] checks them in all others.
final class NarrationTest {
  private final List<String> events = new ArrayList<>();

  private Headline run(SimulatedPlayground playground, int ticks) {
    Narration narration = playground.narrate();
    events.addAll(narration.events());
    for (int i = 0; i < ticks; i++) {
      playground.tick();
      narration = playground.narrate();
      events.addAll(narration.events());
    }
    return narration.headline();
  }

  /// Narrates the views of a server that cannot ask its peers, each a list of lines.
  private Narration narrate(LostWrite lost, List<List<String>> views) {
    Narration narration = null;
    for (List<String> view : views) {
      List<NodeState> nodes =
          view.stream()
              .map(NodeLine::parse)
              .map(line -> NodeState.hearsay(line, 0, line.isSuspected()))
              .toList();
      narration =
          Narration.of(
              narration,
              new ClusterModel(Mode.CLUSTER, "a", nodes, narration == null ? null : lost));
      events.addAll(narration.events());
    }
    return narration;
  }

  private static List<String> splitAt(int slot) {
    return List.of(
        "a 127.0.0.1:7000@0 master - 0 0 1 connected 0-" + (slot - 1),
        "b 127.0.0.1:7001@0 master - 0 0 2 connected " + slot + "-16383");
  }

  @Test
  void partitionedLeader_stillBelievesThatItLeads() {
    var group = new SimulatedPlayground(Mode.GROUP, 1);
    group.node(7000).isCut = true;
    assertThat(run(group, 0).detail()).endsWith("7000 still believes that it leads term 1.");
    assertThat(run(group, 10).detail()).startsWith("7001 leads term 2.").doesNotContain("believes");
    assertThat(events)
        .containsExactly(
            "7000 is partitioned",
            "7000 still believes that it leads term 1",
            "7001 was elected leader in term 2",
            "7000 is a follower in term 1");
  }

  @Test
  void lastRunningMember_hasNoMajority_evenWhileItBelievesThatItLeads() {
    var group = new SimulatedPlayground(Mode.GROUP, 1);
    group.stop(group.node(7001));
    group.stop(group.node(7002));
    assertThat(run(group, 0))
        .isEqualTo(
            new Headline(
                "No majority",
                "1 of 3 members is running, and 2 are needed, so no write can commit. 7001 and"
                    + " 7002 are stopped. 7000 still believes that it leads term 1.",
                true));
  }

  @Test
  void failover_isToldInItsSteps_andTheOldPrimaryRejoins() {
    var cluster = new SimulatedPlayground(Mode.CLUSTER, 1);
    cluster.node(7000).isCut = true;
    assertThat(run(cluster, 0).detail())
        .isEqualTo("7003 will take over 5,461 slots if it was recently in sync.");
    run(cluster, 20);
    cluster.node(7000).isCut = false;
    assertThat(run(cluster, 0).title()).isEqualTo("7000 is rejoining");
    assertThat(run(cluster, 20).title()).isEqualTo("Healthy");
    assertThat(events)
        .containsExactly(
            "7000 is partitioned",
            "7000 is marked as failed by its peers (FAIL)",
            "7003 was promoted to primary, epoch 4",
            "7000 still believes that it is the primary of 5,461 slots",
            "7000 is no longer partitioned",
            "7000 is a replica of 7003");
  }

  @Test
  void failover_needsAReplica_andAMajorityOfThePrimaries() {
    var cluster = new SimulatedPlayground(Mode.CLUSTER, 1);
    cluster.stop(cluster.node(7000));
    cluster.stop(cluster.node(7003));
    assertThat(run(cluster, 10).detail())
        .isEqualTo("7000 and 7003 are stopped. No replica is available to take over 5,461 slots.");
    cluster.node(7001).isCut = true;
    assertThat(run(cluster, 0).detail()).endsWith("of the primaries, but 1 of 3 can vote.");
  }

  @Test
  void slotsThatMove_areToldOnce_whenTheyRest() {
    var moving = Stream.of(100, 100, 80, 60).map(NarrationTest::splitAt).toList();
    assertThat(narrate(null, moving).headline().title()).isEqualTo("Slots are migrating");
    var all = Stream.of(100, 100, 80, 60, 50, 50, 50).map(NarrationTest::splitAt).toList();
    assertThat(narrate(null, all).headline().title()).isEqualTo("Healthy");
    assertThat(events)
        .containsExactly(
            "7000 owns 50 slots, previously 100", "7001 owns 16,334 slots, previously 16,284");
  }

  @Test
  void handshake_isNoEvent() {
    List<String> meeting = new ArrayList<>(splitAt(100));
    meeting.add("temporary 127.0.0.1:7002@0 handshake - 0 0 0 connected");
    List<String> met = new ArrayList<>(splitAt(100));
    met.add("c 127.0.0.1:7002@0 master - 0 0 0 connected");
    narrate(null, List.of(splitAt(100), meeting, met));
    assertThat(events).containsExactly("7002 has joined");
  }

  @Test
  void lostWrite_isOneEvent_andStaysInTheHeadline() {
    String lost = "7002 acknowledged test write 5, but it was lost in the failover to 7001";
    var views = List.of(splitAt(100), splitAt(100), splitAt(100));
    assertThat(narrate(new LostWrite(5, 7002, 7001), views).headline().detail()).contains(lost);
    assertThat(events).containsExactly(lost);
  }

  @Test
  void loadingNode_staysInItsShard() {
    var facts = new Facts(1, false, Membership.MEMBER);
    var ready = NodeReport.of("", "", "a 127.0.0.1:7000@0 myself,master - 0 0 1 connected 0-16383");
    var loading =
        NodeReport.of("loading:1\r\ncluster_enabled:1\r\nrun_id:b\r\ntcp_port:7000", "", "");
    NodeState node = NodeState.unknown("127.0.0.1", 7000, 0).next(facts, ready);
    for (long pid : List.of(1L, 2L)) {
      node = node.next(new Facts(pid, false, Membership.MEMBER), loading);
      var model = new ClusterModel(Mode.CLUSTER, null, List.of(node), null);
      assertThat(model.ownerId(0)).isEqualTo("a");
      assertThat(Headline.of(model, false).detail())
          .isEqualTo("7000 is loading data. No node serves 16,384 slots now.");
    }
  }

  @Test
  void ownPageOfALoadingClusterNode_isNotThatOfAStandaloneNode() {
    var loading =
        NodeReport.of("loading:1\r\ncluster_enabled:1\r\nrun_id:b\r\ntcp_port:7000", "", "");
    var observer = new ServerObserver(() -> loading, () -> new NodeClient.Credentials("", ""));
    assertThat(Headline.of(observer.observe(), false).title()).isEqualTo("Starting");
  }

  @Test
  void process_isSilent_onlyAfterSeveralMissedAnswers() {
    var facts = new Facts(1, false, Membership.MEMBER);
    var answer = NodeReport.of("", "", "a 127.0.0.1:7000@0 myself,master - 0 0 1 connected");
    NodeState node = NodeState.unknown("127.0.0.1", 7000, 0).next(facts, answer);
    for (int i = 0; i < NodeState.MISSES_MAX; i++) {
      assertThat(node.status()).isEqualTo(Status.RUNNING);
      node = node.next(facts, null);
    }
    assertThat(node.fault()).isEqualTo("not responding");
    assertThat(node.next(facts, answer).fault()).isNull();
  }
}
