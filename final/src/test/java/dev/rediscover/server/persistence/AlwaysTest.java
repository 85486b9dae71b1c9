package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `appendfsync always`: who waits for the disk, who does not, and what happens if it fails.
final class AlwaysTest extends RestartFixture {
  private final ShakyDisk disk = new ShakyDisk();
  @AutoClose private Wire other;

  @BeforeEach
  void startServer() {
    start(onFolder("appendonly", "yes", "appendfsync", "always").on(disk));
    other = server.connect();
  }

  @AfterEach
  void healDisk() {
    disk.faults(DiskFaults.NONE);
    disk.holdSyncs(false);
  }

  /// From now on the disk takes no end to make things safe.
  private void hold() {
    disk.holdSyncs(true);
  }

  /// Nothing has come for the client, though the server has served another one since.
  private void assertWaits(Wire client) {
    other.ask("PING");
    other.ask("PING");
    assertThat(client.isSilent()).as("nothing comes before the disk has it").isTrue();
  }

  @Test
  void write_waitsForTheDisk_andReadsOfOthersDoNot() throws InterruptedException {
    hold();
    wire.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("GET", "k")).isEqualTo("$1\r\nv\r\n");
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
  }

  @Test
  void replies_beforeAChange_comeAtOnce_thoseBehindItWaitInOrder() throws InterruptedException {
    other.ask("SET", "a", "1");
    hold();
    wire.send("GET a\r\nINCR b\r\nGET a\r\nPING\r\n");
    assertThat(wire.read(7)).isEqualTo("$1\r\n1\r\n");
    disk.awaitHeldSync();
    wire.send("GET b\r\n");
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(wire.read(4 + 7 + 7 + 7)).isEqualTo(":1\r\n$1\r\n1\r\n+PONG\r\n$1\r\n1\r\n");
  }

  @Test
  void oneSync_servesAllWhoWriteMeanwhile() throws InterruptedException {
    hold();
    wire.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    final int before = disk.syncs();
    List<Wire> clients = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      clients.add(server.connect());
      clients.getLast().sendCommand("INCR", "all");
    }
    Poll.until("all writes have run", () -> other.ask("GET", "all").equals("$2\r\n20\r\n"));
    disk.holdSyncs(false);
    for (Wire client : clients) {
      assertThat(client.readLine()).startsWith(":");
      client.close();
    }
    assertThat(disk.syncs() - before).as("syncs for 20 clients").isEqualTo(1);
  }

  @Test
  void whoeverIsServedByAWrite_waitsForIt() throws InterruptedException {
    Wire popper = server.connect();
    popper.sendCommand("BLPOP", "list", "0");
    server.await("somebody waits", () -> server.node().engine.waiters().size() == 1);
    hold();
    wire.sendCommand("RPUSH", "list", "a");
    disk.awaitHeldSync();
    assertWaits(popper);
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(popper.reply()).isEqualTo("*2\r\n$4\r\nlist\r\n$1\r\na\r\n");
    assertThat(wire.readLine()).isEqualTo(":1\r\n");
    popper.close();
  }

  @Test
  void message_ofATransactionThatWrites_waitsForIt() throws InterruptedException {
    Wire listener = server.connect();
    listener.ask("SUBSCRIBE", "news");
    hold();
    wire.send("MULTI\r\nSET k v\r\nPUBLISH news k\r\nEXEC\r\n");
    disk.awaitHeldSync();
    assertWaits(listener);
    assertThat(wire.read(5 + 9 + 9)).isEqualTo("+OK\r\n+QUEUED\r\n+QUEUED\r\n");
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(wire.reply()).isEqualTo("*2\r\n+OK\r\n:1\r\n");
    assertThat(listener.reply()).contains("message");
    listener.close();
  }

  @Test
  void quit_behindAWrite_getsBothReplies() throws InterruptedException {
    hold();
    wire.send("SET k v\r\nQUIT\r\n");
    disk.awaitHeldSync();
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(wire.readToEnd()).isEqualTo("+OK\r\n+OK\r\n");
  }

  @Test
  void killed_whileItWaits_isForgotten() throws InterruptedException {
    hold();
    wire.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("CLIENT", "KILL", "TYPE", "normal")).isEqualTo(":1\r\n");
    assertThat(wire.readToEnd()).isEmpty();
    disk.holdSyncs(false);
    assertThat(other.ask("SET", "l", "v")).isEqualTo("+OK\r\n");
  }

  @Test
  void unwantedReplies_waitForNobody() throws InterruptedException {
    hold();
    wire.send("CLIENT REPLY OFF\r\nSET k v\r\nCLIENT REPLY ON\r\n");
    disk.awaitHeldSync();
    assertWaits(wire);
    disk.holdSyncs(false);
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
  }

  @Test
  void otherPolicy_appliesAfterTheBatchInFlight() throws InterruptedException {
    hold();
    wire.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("CONFIG", "SET", "appendfsync", "everysec")).isEqualTo("+OK\r\n");
    disk.holdSyncs(false);
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");

    hold();
    assertThat(wire.ask("SET", "k", "w")).isEqualTo("+OK\r\n");
  }

  @Test
  void largeReplies_behindAWrite_countForTheLimit() throws InterruptedException {
    other.ask("SET", "large", "x".repeat(1 << 20));
    other.ask("CONFIG", "SET", "client-output-buffer-limit", "normal 4mb 0 0");
    hold();
    wire.send("SET k v\r\n" + "GET large\r\n".repeat(10));
    assertThat(wire.readToEnd()).isEmpty();
    assertThat(other.ask("PING")).isEqualTo("+PONG\r\n");
  }

  @ParameterizedTest
  @EnumSource(
      value = DiskFault.class,
      names = {"ERROR", "FULL"})
  void failedCall_endsTheNode_andIsNeverAcknowledged(DiskFault fault) {
    for (DiskCall call : List.of(DiskCall.WRITE, DiskCall.SYNC)) {
      wire.ask("SET", "acknowledged", call.name());
      disk.faults(DiskFaults.once(call, 1, fault));
      wire.sendCommand("SET", "k", "v");
      server.await("the node ends", () -> server.death() != null);
      assertThat(server.death()).contains("'always'");
      assertThat(wire.isSilent()).as("a reply after " + call + " failed").isTrue();
      healDisk();
      other.close();
      startServer();
      assertThat(wire.ask("GET", "acknowledged")).endsWith("\n" + call + "\r\n");
    }
  }
}
