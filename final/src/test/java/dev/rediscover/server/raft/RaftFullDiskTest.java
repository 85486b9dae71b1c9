package dev.rediscover.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.faults.Disks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What clients see at a member whose disk is full, and how it recovers. Needs root, to mount small
/// file systems.
@Timeout(240)
class RaftFullDiskTest {
  private static final String OK = "+OK\r\n";

  @TempDir Path folder;
  private Disks disks;
  private RaftHosts hosts;

  @BeforeEach
  void mount() {
    disks = Disks.made(folder, 3, true);
    assumeTrue(disks.isMounted());
  }

  @AfterEach
  void stop() {
    if (hosts != null) {
      hosts.close();
    }
    disks.close();
  }

  private void start(int members, String setting, String value) throws IOException {
    hosts = RaftHosts.onLoopback(folder, members);
    for (int i = 0; i < members; i++) {
      hosts.start(i, "dir", disks.folder(i).toString(), "save", "", setting, value);
    }
  }

  private void assertRestartsWith(int members, String value) throws IOException {
    hosts.stopAll();
    for (int i = 0; i < members; i++) {
      hosts.start(i, "dir", disks.folder(i).toString(), "raft-forward", "yes");
    }
    for (int i = 0; i < members; i++) {
      int member = i;
      Poll.eventually(
          "the stored value",
          () -> hosts.ask(member, "GET", "key").endsWith("\n" + value + "\r\n"));
    }
  }

  private String diskError(int member) {
    return "-CLUSTERDOWN The disk of Raft member "
        + hosts.member(member).address()
        + " is full\r\n";
  }

  private void fill(int member) throws IOException {
    Poll.until("the member is up", () -> hosts.ask(member, "DBSIZE").startsWith(":"));
    disks.fill(member);
    Poll.until("the disk error", () -> hosts.ask(member, "PING").equals(diskError(member)));
  }

  @Test
  void leaderAndFollower_nameTheDisk_andCatchUpWhenSpaceReturns() throws IOException {
    start(3, "raft-forward", "yes");
    hosts.set("key", "first");
    for (String role : List.of("leader", "follower")) {
      int member = hosts.awaitInfo("raft_role:" + role);
      fill(member);
      for (String command :
          List.of("GET key", "SET key v", "DBSIZE", "PUBLISH a b", "SUBSCRIBE a", "RAFT LEADER")) {
        assertThat(hosts.ask(member, command.split(" "))).as(command).isEqualTo(diskError(member));
      }
      assertThat(hosts.ask(member, "INFO", "persistence"))
          .contains("\nloading:0", "\nloading_error:The disk of Raft member");

      hosts.set("key", role);
      disks.heal();
      Poll.until("the write", () -> hosts.ask(member, "GET", "key").contains("\n" + role + "\r"));
      assertThat(hosts.ask(member, "INFO", "persistence")).doesNotContain("loading_error");
    }
    assertRestartsWith(3, "follower");
  }

  @Test
  void transactionThatWasQueuedBefore_namesTheDisk() throws IOException {
    start(1, "raft-forward", "no");
    hosts.set("key", "old");
    try (Wire wire = hosts.server(0).connect()) {
      wire.ask("MULTI");
      wire.ask("SET", "key", "new");
      fill(0);
      assertThat(wire.ask("EXEC")).endsWith(diskError(0).substring(1));
    }
    disks.heal();
    Poll.until("the old value", () -> hosts.ask(0, "GET", "key").equals("$3\r\nold\r\n"));
    assertRestartsWith(1, "old");
  }

  @Test
  void snapshotThatDoesNotFit_isPostponedUntilSpaceReturns() throws IOException {
    start(1, "rdbcompression", "no");
    hosts.set("key", "v");
    for (int i = 0; i < 30; i++) {
      assertThat(hosts.ask(0, "SETRANGE", "large" + i, "" + (1 << 20), "x")).startsWith(":");
    }
    disks.fill(0, 12 << 20);
    // Slow enough that the member sees the disk fill before a write fails.
    assertThat(hosts.ask(0, "CONFIG", "SET", "rdb-key-save-delay", "300000")).isEqualTo(OK);
    try (var log = new CapturedLog(RaftMode.class)) {
      assertThat(hosts.ask(0, "RAFT", "SNAPSHOT")).startsWith("+");
      log.await("The Raft snapshot does not fit on the disk");
    }
    hosts.set("key", "after");
    assertThat(hosts.ask(0, "INFO", "raft")).contains("raft_snapshot_index:-1");

    hosts.ask(0, "CONFIG", "SET", "rdb-key-save-delay", "0");
    disks.heal();
    hosts.server(0).awaitIdle();
    assertThat(hosts.ask(0, "INFO", "raft")).doesNotContain("raft_snapshot_index:-1");
    assertRestartsWith(1, "after");
    assertThat(hosts.ask(0, "DBSIZE")).isEqualTo(":31\r\n");
  }
}
