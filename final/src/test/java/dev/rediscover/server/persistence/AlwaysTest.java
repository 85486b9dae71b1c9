package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `appendfsync always`: who waits for the disk, who does not, and what happens if it fails.
final class AlwaysTest {
  @TempDir private Path folder;
  private final ShakyDisk disk = new ShakyDisk();
  private RunningServer server;
  private Wire writer;
  private Wire other;

  @BeforeEach
  void start() {
    server =
        new RunningServer("dir", folder.toString(), "appendonly", "yes", "appendfsync", "always")
            .on(disk)
            .begun();
    writer = server.connect();
    other = server.connect();
  }

  @AfterEach
  void stop() {
    disk.faults(DiskFaults.NONE);
    disk.holdSyncs(false);
    writer.close();
    other.close();
    server.close();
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
    writer.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("GET", "k")).isEqualTo("$1\r\nv\r\n");
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(writer.readLine()).isEqualTo("+OK\r\n");
  }

  @Test
  void replies_beforeAChange_comeAtOnce_thoseBehindItWaitInOrder() throws InterruptedException {
    other.ask("SET", "a", "1");
    hold();
    writer.send("GET a\r\nINCR b\r\nGET a\r\nPING\r\n");
    assertThat(writer.read(7)).isEqualTo("$1\r\n1\r\n");
    disk.awaitHeldSync();
    writer.send("GET b\r\n");
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(writer.read(4 + 7 + 7 + 7)).isEqualTo(":1\r\n$1\r\n1\r\n+PONG\r\n$1\r\n1\r\n");
  }

  @Test
  void oneSync_servesAllWhoWriteMeanwhile() throws InterruptedException {
    hold();
    writer.sendCommand("SET", "k", "v");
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
    writer.sendCommand("RPUSH", "list", "a");
    disk.awaitHeldSync();
    assertWaits(popper);
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(popper.reply()).isEqualTo("*2\r\n$4\r\nlist\r\n$1\r\na\r\n");
    assertThat(writer.readLine()).isEqualTo(":1\r\n");
    popper.close();
  }

  @Test
  void message_ofATransactionThatWrites_waitsForIt() throws InterruptedException {
    Wire listener = server.connect();
    listener.ask("SUBSCRIBE", "news");
    hold();
    writer.send("MULTI\r\nSET k v\r\nPUBLISH news k\r\nEXEC\r\n");
    disk.awaitHeldSync();
    assertWaits(listener);
    assertThat(writer.read(5 + 9 + 9)).isEqualTo("+OK\r\n+QUEUED\r\n+QUEUED\r\n");
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(writer.reply()).isEqualTo("*2\r\n+OK\r\n:1\r\n");
    assertThat(listener.reply()).contains("message");
    listener.close();
  }

  @Test
  void quit_behindAWrite_getsBothReplies() throws InterruptedException {
    hold();
    writer.send("SET k v\r\nQUIT\r\n");
    disk.awaitHeldSync();
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(writer.readToEnd()).isEqualTo("+OK\r\n+OK\r\n");
  }

  @Test
  void killed_whileItWaits_isForgotten() throws InterruptedException {
    hold();
    writer.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("CLIENT", "KILL", "TYPE", "normal")).isEqualTo(":1\r\n");
    assertThat(writer.readToEnd()).isEmpty();
    disk.holdSyncs(false);
    assertThat(other.ask("SET", "l", "v")).isEqualTo("+OK\r\n");
  }

  @Test
  void unwantedReplies_waitForNobody() throws InterruptedException {
    hold();
    writer.send("CLIENT REPLY OFF\r\nSET k v\r\nCLIENT REPLY ON\r\n");
    disk.awaitHeldSync();
    assertWaits(writer);
    disk.holdSyncs(false);
    assertThat(writer.readLine()).isEqualTo("+OK\r\n");
  }

  @Test
  void otherPolicy_appliesAfterTheBatchInFlight() throws InterruptedException {
    hold();
    writer.sendCommand("SET", "k", "v");
    disk.awaitHeldSync();
    assertThat(other.ask("CONFIG", "SET", "appendfsync", "everysec")).isEqualTo("+OK\r\n");
    disk.holdSyncs(false);
    assertThat(writer.readLine()).isEqualTo("+OK\r\n");

    hold();
    assertThat(writer.ask("SET", "k", "w")).isEqualTo("+OK\r\n");
  }

  @Test
  void largeReplies_behindAWrite_countForTheLimit() throws InterruptedException {
    other.ask("SET", "large", "x".repeat(1 << 20));
    other.ask("CONFIG", "SET", "client-output-buffer-limit", "normal 4mb 0 0");
    hold();
    writer.send("SET k v\r\n" + "GET large\r\n".repeat(10));
    assertThat(writer.readToEnd()).isEmpty();
    assertThat(other.ask("PING")).isEqualTo("+PONG\r\n");
  }

  @ParameterizedTest
  @EnumSource(
      value = DiskFault.class,
      names = {"ERROR", "FULL"})
  void failedCall_endsTheNode_andIsNeverAcknowledged(DiskFault fault) {
    for (DiskCall call : List.of(DiskCall.WRITE, DiskCall.SYNC)) {
      writer.ask("SET", "acknowledged", call.name());
      disk.faults(DiskFaults.once(call, 1, fault));
      writer.sendCommand("SET", "k", "v");
      server.await("the node ends", () -> server.death() != null);
      assertThat(server.death()).contains("'always'");
      assertThat(writer.isSilent()).as("a reply after " + call + " failed").isTrue();
      stop();
      start();
      assertThat(writer.ask("GET", "acknowledged")).endsWith("\n" + call + "\r\n");
    }
  }
}
