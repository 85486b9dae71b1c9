package dev.rediscover.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Facts;
import dev.rediscover.web.NodeState.Membership;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the page concludes from the members' logs.
final class RaftLogsTest {
  private static final String ALL = "127.0.0.1:7000,127.0.0.1:7001,127.0.0.1:7002";

  private final List<NodeState> nodes = new ArrayList<>();
  private Narration narration;

  RaftLogsTest() {
    for (int member = 0; member < 3; member++) {
      nodes.add(NodeState.unknown("127.0.0.1", 7000 + member, 0));
      answer(member, "1=0", 5, 5);
    }
    events();
  }

  private void answer(int member, String terms, long last, long committed) {
    answer(member, terms, last, committed, ALL, 1);
  }

  private void answer(
      int member, String terms, long last, long committed, String config, int isConfigCommitted) {
    String info =
        String.join(
            "\r\n",
            "raft_role:follower",
            "raft_term:1",
            "raft_log_terms:" + terms,
            "raft_last_index:" + last,
            "raft_commit_index:" + committed,
            "raft_applied_index:" + committed,
            "raft_config_members:" + config,
            "raft_config_committed:" + isConfigCommitted);
    String line = "id" + member + " 127.0.0.1:700" + member + "@0 myself,slave - 0 0 1 connected";
    var facts = new Facts(1, false, Membership.MEMBER);
    nodes.set(member, nodes.get(member).next(facts, NodeReport.of(info, "", line)));
  }

  private List<String> events() {
    narration = Narration.of(narration, new ClusterModel(Mode.GROUP, null, nodes, null));
    return narration.events();
  }

  private long field(int member, String name) {
    events();
    String json = ClusterView.of(narration, List.of(), new RingPoints()).json();
    JsonObject cluster = JsonParser.parseString(json).getAsJsonObject();
    return cluster.getAsJsonArray("nodes").get(member).getAsJsonObject().get(name).getAsLong();
  }

  @Test
  void entryOfADeposedLeader_isNeverCommitted_andItsLossIsAnEvent() {
    answer(0, "1=0", 7, 5);
    answer(1, "1=0,2=6", 9, 9);
    assertThat(field(0, "safe")).isEqualTo(5);
    answer(0, "1=0,2=6", 9, 9);
    assertThat(events())
        .containsExactly(
            "7000 discarded its uncommitted entry 6 of term 1 and 1 later one, because the"
                + " leader's entry 6 is of term 2");
  }

  @Test
  void compactedLog_hasDiscardedNothing() {
    answer(0, "1=4,2=6", 9, 9);
    assertThat(events()).isEmpty();
  }

  @Test
  void committedEntry_staysCommitted_whenEveryMemberHasForgottenThat() {
    for (int member = 0; member < 3; member++) {
      answer(member, "1=0", 5, 3);
    }
    assertThat(field(0, "safe")).isEqualTo(5);
  }

  @Test
  void stoppedFollower_isBehind() {
    nodes.set(0, nodes.getFirst().next(new Facts(0, false, Membership.MEMBER), null));
    answer(1, "1=0", 9, 9);
    assertThat(field(0, "lag")).isEqualTo(4);
  }

  @Test
  void member_hasLeft_onlyOnceThatIsCommitted() {
    String rest = "127.0.0.1:7000,127.0.0.1:7001";
    answer(0, "1=0", 6, 5, rest, 0);
    assertThat(events()).isEmpty();
    answer(0, "1=0", 6, 6, rest, 1);
    assertThat(events()).containsExactly("7002 has left the group");
  }
}
