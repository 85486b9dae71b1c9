package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.OK;
import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RaftGroup;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A Raft group replicates a plugin's writes, and a member that cannot apply one stops.
class PluginRaftTest {
  @TempDir Path folder;

  @Test
  void membersStayEqualOrStop() throws IOException {
    // The leader must not change, even on a busy machine.
    String[] settings = {
      "loadmodule", load(PluginJars.NOTES), "raft-election-timeout", RaftGroup.STABLE_TIMEOUT
    };
    try (var group = new RaftGroup(folder, 3, settings)) {
      int leader = group.leader();
      int follower = group.follower();
      assertThat(group.ask(leader, "NOTES.ADD", "k", "a")).isEqualTo(OK);
      assertThat(group.ask(leader, "NOTES.STAMP", "k")).isEqualTo(OK);
      assertThat(group.ask(leader, "NOTES.FAIL", "k", "stack")).contains("StackOverflowError");
      String value = group.ask(leader, "NOTES.GET", "k");
      assertThat(value).matches("\\+a-?\\d+!\r\n");
      for (int member = 0; member < 3; member++) {
        group.awaitOld(member, value, "NOTES.GET", "k");
      }
      assertThat(group.ask(follower, "NOTES.ADD", "k", "b")).startsWith("-MOVED");

      assertThat(group.ask(follower, "NOTES.BREAK", "add", "exception")).isEqualTo(OK);
      assertThat(group.ask(leader, "NOTES.ADD", "k", "b")).isEqualTo(OK);
      assertThat(group.server(follower).awaitDeath()).contains("NOTES.ADD failed on this member");

      group.stop(follower);
      group.start(follower);
      group.awaitOld(follower, value.replace("!", "!b"), "NOTES.GET", "k");
    }
  }

  @Test
  void logAndSnapshotNeedThePlugin() throws IOException {
    String[] member = RaftGroup.soleMember(RaftGroup.freePort());
    try (var node = PluginNode.withFixtures(folder, member)) {
      node.await("NOTES.ADD k a", OK);
    }
    assertStops(member, "The command 'NOTES.ADD' needs a plugin that is not loaded");
    try (var node = PluginNode.withFixtures(folder, member)) {
      node.await("NOTES.GET k", "+a\r\n");
      node.run("RAFT SNAPSHOT");
      Poll.until(
          "the snapshot exists", () -> !node.server.info("raft_snapshot_index").equals("-1"));
    }
    assertStops(member, "A value of type 'test-note' needs a plugin that is not loaded");
    try (var node = PluginNode.withFixtures(folder, member)) {
      node.await("NOTES.GET k", "+a\r\n");
    }
  }

  private void assertStops(String[] settings, String reason) throws IOException {
    try (var node = new PluginNode(folder, settings)) {
      assertThat(node.server.awaitDeath()).contains(reason);
    }
  }
}
