package dev.rediscover.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.client.GroupClient;
import dev.rediscover.client.UntimedClients;
import dev.rediscover.consensus.Member;
import dev.rediscover.consensus.MemberPorts;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.resp.RespValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The nodes that a learner has at the end of week 8, made of the reference.
@Timeout(180)
class AgreedNodeTest {
  @TempDir Path folder;

  private final List<Member> members = MemberPorts.free(4);
  private final List<Member> first = members.subList(0, 3);
  private final List<AgreedNode> nodes = new ArrayList<>();

  @BeforeEach
  @Timeout(180)
  void startThree() throws IOException {
    for (Member member : first) {
      start(member, first);
    }
  }

  private void start(Member self, List<Member> group) throws IOException {
    nodes.add(new AgreedNode(self, group, folder.resolve("" + self.port())));
  }

  @AfterEach
  @Timeout(180)
  void end() throws IOException {
    for (AgreedNode node : nodes) {
      node.close();
    }
  }

  private AgreedNode leader() {
    Poll.until("somebody leads", () -> nodes.stream().anyMatch(AgreedNode::leads));
    return nodes.stream().filter(AgreedNode::leads).findFirst().orElseThrow();
  }

  private static String ask(Member node, String... words) {
    try (Wire wire = Wire.to(node.port())) {
      return wire.ask(words);
    }
  }

  private static boolean hasEntries(AgreedNode node) {
    try {
      return node.log().applied() > 0;
    } catch (IOException gone) {
      return false;
    }
  }

  private GroupClient client() {
    leader();
    return UntimedClients.group(members.stream().map(Member::address).toArray(String[]::new));
  }

  @Test
  void leaderThatDies_isReplaced_andNothingCountsTwice() throws IOException {
    try (GroupClient client = client()) {
      for (int i = 1; i <= 20; i++) {
        if (i == 10) {
          // Ratis doesn't count the vote of a node whose log is empty: its disk may be a new one.
          Poll.until(
              "all have something", () -> nodes.stream().allMatch(AgreedNodeTest::hasEntries));
          AgreedNode leader = leader();
          nodes.remove(leader);
          leader.close();
        }
        assertThat(client.call("INCR", "hits")).isEqualTo(new RespValue.Int(i));
      }
    }
  }

  @Test
  void follower_sendsClientsAway_unlessTheyTakeOldData() {
    try (GroupClient client = client()) {
      assertThat(client.call("SET", "grape", "414")).isEqualTo(new RespValue.Simple("OK"));
    }
    Member leader = leader().leader();
    Member other =
        first.stream().filter(member -> !member.equals(leader)).findFirst().orElseThrow();
    Poll.until(
        "it knows who leads",
        () -> ask(other, "GET", "grape").equals("-MOVED 2324 " + leader.address() + "\r\n"));
    try (Wire wire = Wire.to(other.port())) {
      assertThat(wire.ask("READONLY", "60000")).isEqualTo("+OK\r\n");
      Poll.until("its copy is new enough", () -> wire.ask("GET", "grape").equals("$3\r\n414\r\n"));
    }
  }

  @Test
  void member_isReplaced_whileTheGroupServes() throws IOException {
    try (GroupClient client = client()) {
      client.call("SET", "grape", "414");
      start(members.get(3), List.of());
      Member gone =
          first.stream()
              .filter(member -> !member.equals(leader().leader()))
              .findFirst()
              .orElseThrow();
      List<String> words = new ArrayList<>(List.of("RAFT", "MEMBERS"));
      members.stream()
          .filter(member -> !member.equals(gone))
          .map(Member::address)
          .forEach(words::add);
      Poll.until(
          "the members are those that were wanted",
          () -> ask(leader().leader(), words.toArray(String[]::new)).equals("$4\r\ndone\r\n"));
      assertThat(client.call("INCR", "grape")).isEqualTo(new RespValue.Int(415));
      try (Wire wire = Wire.to(members.get(3).port())) {
        wire.ask("READONLY", "60000");
        Poll.until("the new one has it", () -> wire.ask("GET", "grape").equals("$3\r\n415\r\n"));
      }
    }
  }
}
