package dev.rediscover.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Apache Ratis as the server uses it: real groups on this machine.
@Timeout(120)
class AgreedLogsTest {
  private static final UUID CLIENT = UUID.randomUUID();

  @TempDir Path folder;

  @Test
  void manyGroups_shareOneServer_andGoOnAfterARestart() throws IOException {
    try (var three = new ThreeServers(folder, LogSettings.DEFAULT)) {
      for (int server = 0; server < 3; server++) {
        three.start(server);
        for (int group = 0; group < 3; group++) {
          three.log(server, group);
        }
      }
      for (int group = 0; group < 3; group++) {
        assertThat(three.append(group, CLIENT, group, "grape " + group)).isEqualTo("word 1");
      }
      three.stop(1);
      assertThat(three.append(2, CLIENT, 7, "melon")).isEqualTo("word 2");
      AgreedLogs again = three.start(1);
      assertThat(again.groups()).containsExactly(0, 1, 2);
      Poll.until(
          "server 1 has it", () -> three.text(1, 2).words().equals(List.of("grape 2", "melon")));
      assertThat(three.text(1, 0).words()).containsExactly("grape 0");
      assertThat(three.log(1, 0).members()).containsExactlyInAnyOrderElementsOf(three.members());
      again.leave(0);
      assertThat(again.groups()).containsExactly(1, 2);
    }
  }

  @Test
  void entryThatComesAgain_isTakenOnce_byTheNextLeaderToo() throws IOException {
    try (var three = new ThreeServers(folder, LogSettings.DEFAULT)) {
      for (int server = 0; server < 3; server++) {
        three.start(server);
        three.log(server, 0);
      }
      assertThat(three.append(0, CLIENT, 1, "grape")).isEqualTo("word 1");
      assertThat(three.append(0, CLIENT, 1, "grape")).isEqualTo("word 1");
      int first = three.leader(0);
      // Ratis doesn't count the vote of a server whose log is empty: its disk may be a new one.
      for (int server = 0; server < 3; server++) {
        var text = three.text(server, 0);
        Poll.until("all have it", () -> text.words().size() == 1);
      }
      three.stop(first);
      three.text(first, 0).follow(null);
      assertThat(three.append(0, CLIENT, 1, "grape")).isEqualTo("word 1");
      assertThat(three.append(0, CLIENT, 2, "melon")).isEqualTo("word 2");
    }
  }

  @Test
  void follower_knowsHowOldItsCopyIs() throws IOException {
    try (var three = new ThreeServers(folder, LogSettings.DEFAULT)) {
      for (int server = 0; server < 3; server++) {
        three.start(server);
        three.log(server, 0);
      }
      three.append(0, CLIENT, 1, "grape");
      int follower = (three.leader(0) + 1) % 3;
      AgreedLog log = three.log(follower, 0);
      Poll.until(
          "it has everything, and knows",
          () -> three.text(follower, 0).words().size() == 1 && age(log) < 1_000);
      three.mute(follower);
      Poll.until("heartbeats alone do not keep it fresh", () -> age(log) > 1_000);
    }
  }

  private static long age(AgreedLog log) {
    try {
      return log.ageMillis();
    } catch (IOException gone) {
      throw new AssertionError(gone);
    }
  }

  @Test
  void idleLeaderWithoutAMajority_confirmsNoRead() throws IOException {
    try (var three = new ThreeServers(folder, new LogSettings(1_000, false, 2_000, null))) {
      int leader = idleLeader(three);
      AgreedLog follower = three.log((leader + 1) % 3, 0);
      follower.confirm().join();
      three.mute(leader);
      assertThatThrownBy(three.log(leader, 0).confirm()::join).hasMessageContaining("no majority");
    }
  }

  /// Starts a group, and returns its leader once that has confirmed a read at its last index.
  private static int idleLeader(ThreeServers three) throws IOException {
    for (int server = 0; server < 3; server++) {
      three.start(server);
      three.log(server, 0);
    }
    three.append(0, CLIENT, 1, "grape");
    for (int server = 0; server < 3; server++) {
      var text = three.text(server, 0);
      Poll.until("all have it", () -> text.words().size() == 1);
    }
    int leader = three.leader(0);
    RaftLog entries = three.log(leader, 0).division().getRaftLog();
    Poll.until("an idle log", () -> entries.getLastCommittedIndex() == entries.getNextIndex() - 1);
    three.log(leader, 0).confirm().join();
    return leader;
  }
}
