package dev.rediscover.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.ScriptedLeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Member 0 starts on a folder in which it has committed an entry that the group does not have, as
/// releases up to 1.6.0 could.
@Timeout(180)
class WrongCommitTest {
  /// Later than any term in member 0's folder.
  private static final long LATER_TERM = 100;

  private static final int KEYS = 20;

  @TempDir private Path folder;
  @AutoClose private RaftHosts group;
  private Path groupFolder;

  @BeforeEach
  void chooseAddresses() {
    group = RaftHosts.onLoopback(folder, 3);
    groupFolder = group.raftFolder(0).resolve(ScriptedLeader.GROUP.getUuid().toString());
  }

  @Test
  void wrongFirstEntry_isReplacedAfterARestart() throws IOException {
    group.start(0);
    try (var deposed = new ScriptedLeader(group.member(1), group.member(0))) {
      deposed.awaitFollower(1);
      List<Member> members = List.of(group.member(0), group.member(1), group.member(2));
      var first = ScriptedLeader.configuration(1, 0, members);
      deposed.send(deposed.request(1).addEntries(first).setLeaderCommit(0)).join();
    }
    Poll.until("the commit is recorded", () -> Files.exists(CommitMark.file(groupFolder)));
    group.stop(0);
    writeWithoutMember0();

    group.start(0);
    assertRejoins();
  }

  @Test
  void wrongEntryInASnapshot_stopsTheMember_untilItsFolderIsMoved() throws IOException {
    group.startAll();
    group.set("never committed by the later group", "1");
    group.awaitCaughtUp(0, 1);
    group.snapshot(0);
    group.stopAll();
    group.wipe(1);
    group.wipe(2);
    writeWithoutMember0();

    group.start(0);
    assertThat(group.server(0).awaitDeath()).contains("Move " + groupFolder + " away");

    group.stop(0);
    Files.move(groupFolder, folder.resolve("moved"));
    group.start(0);
    assertRejoins();
  }

  private void writeWithoutMember0() throws IOException {
    group.start(1);
    try (var earlier = new ScriptedLeader(group.member(0), group.member(1))) {
      earlier.awaitFollower(LATER_TERM);
    }
    group.start(2);
    for (int i = 0; i < KEYS; i++) {
      group.set("key" + i, "1");
    }
  }

  /// Member 0 gets every write, and forms a majority with one other member.
  private void assertRejoins() {
    group.awaitAllCaughtUp(KEYS);
    group.stop(1);
    group.set("last", "1");
    group.awaitCaughtUp(0, KEYS + 1);
  }
}
