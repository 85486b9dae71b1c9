package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.DataDirectories.assertRecovers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A disk that is full, fails or is slow, under a server that waits for it once a second: it serves what it
/// can, says what is wrong, and goes on when it can.
final class DiskTroubleTest extends RestartFixture {
  private static final String MISCONF = "-MISCONF Errors writing to the AOF file: ";

  private final ShakyDisk disk = new ShakyDisk();
  private final AtomicLong uptime = new AtomicLong(1);

  @BeforeEach
  void restart() {
    start(onFolder("appendonly", "yes").on(disk).upFor(uptime::get));
  }

  @AfterEach
  void healDisk() {
    disk.faults(DiskFaults.NONE);
    disk.holdSyncs(false);
  }

  private Path log() {
    return folder.resolve("appendonlydir");
  }

  /// Time passes until something is so.
  private void awaitStatus(String name, String value) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
    while (!server.info(name).equals(value)) {
      if (System.nanoTime() > end) {
        throw new AssertionError(
            name + " is not " + value + ": " + server.ask("INFO", "persistence"));
      }
      LockSupport.parkNanos(1_000_000);
      uptime.addAndGet(200);
      server.clock().advance(200);
    }
  }

  @Test
  void fullDisk_refusesWrites_servesReads_andGoesOnWhenThereIsRoom() {
    wire.ask("SET", "before", "1");
    awaitStatus("aof_buffer_length", "0");
    disk.room(log(), 10);
    wire.ask("SET", "meanwhile", "1");
    awaitStatus("aof_last_write_status", "err");
    assertThat(wire.ask("SET", "refused", "1")).isEqualTo(MISCONF + "No space left on device\r\n");
    assertThat(wire.ask("PING")).startsWith(MISCONF);
    assertThat(wire.ask("GET", "before")).isEqualTo("$1\r\n1\r\n");
    wire.ask("MULTI");
    wire.ask("GET", "before");
    assertThat(wire.ask("EXEC")).isEqualTo("*1\r\n$1\r\n1\r\n");

    disk.room(log(), 1 << 20);
    awaitStatus("aof_last_write_status", "ok");
    assertThat(wire.ask("SET", "behind", "1")).isEqualTo("+OK\r\n");
    restart();
    assertThat(wire.ask("EXISTS", "before", "meanwhile", "behind")).isEqualTo(":3\r\n");
    assertThat(wire.ask("EXISTS", "refused")).isEqualTo(":0\r\n");
  }

  @Test
  void writeThatFailsOnce_isMadeGood() {
    for (DiskFault fault : new DiskFault[] {DiskFault.ERROR, DiskFault.SHORT, DiskFault.FULL}) {
      disk.faults(DiskFaults.once(DiskCall.WRITE, 1, fault));
      wire.ask("INCR", "counter");
      awaitStatus("aof_buffer_length", "0");
      awaitStatus("aof_last_write_status", "ok");
    }
    restart();
    assertThat(wire.ask("GET", "counter")).isEqualTo("$1\r\n3\r\n");
  }

  @Test
  void syncThatFails_isNotBelievedAgain_butRewritten() {
    wire.ask("SET", "a", "1");
    DiskFaults once = DiskFaults.once(DiskCall.SYNC, 1, DiskFault.ERROR);
    disk.faults(
        (call, file) -> file.startsWith("temp-rewrite") ? DiskFault.FULL : once.on(call, file));
    wire.ask("SET", "a", "2");
    awaitStatus("aof_last_write_status", "err");
    assertThat(wire.ask("SET", "b", "1")).startsWith(MISCONF);
    disk.faults(DiskFaults.NONE);
    awaitStatus("aof_last_write_status", "ok");
    assertThat(server.info("aof_rewrites")).isNotEqualTo("0");
    assertThat(wire.ask("SET", "b", "1")).isEqualTo("+OK\r\n");
    restart();
    assertThat(wire.ask("MGET", "a", "b")).isEqualTo("*2\r\n$1\r\n2\r\n$1\r\n1\r\n");
  }

  @Test
  void slowDisk_letsWritesWait_afterTwoSeconds() throws InterruptedException {
    Wire other = server.connect();
    disk.holdSyncs(true);
    wire.ask("SET", "a", "1");
    uptime.addAndGet(1100);
    disk.awaitHeldSync();
    assertThat(wire.ask("SET", "a", "2")).isEqualTo("+OK\r\n");
    uptime.addAndGet(2100);
    awaitStatus("aof_delayed_fsync", "1");
    wire.sendCommand("SET", "a", "3");
    assertThat(other.ask("GET", "a")).isEqualTo("$1\r\n2\r\n");
    assertThat(other.ask("GET", "a")).isEqualTo("$1\r\n2\r\n");
    assertThat(wire.isSilent()).isTrue();
    disk.holdSyncs(false);
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    other.close();
  }

  @Test
  void rewriteThatFails_leavesTheLog_andIsTold() {
    wire.ask("SET", "a", "1");
    awaitStatus("aof_buffer_length", "0");
    disk.faults((call, file) -> file.startsWith("temp-rewrite") ? DiskFault.FULL : DiskFault.NONE);
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_last_bgrewrite_status", "err");
    assertThat(server.info("aof_rewrites_consecutive_failures")).isEqualTo("1");
    wire.ask("SET", "b", "1");
    disk.faults(DiskFaults.NONE);
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_last_bgrewrite_status", "ok");
    restart();
    assertThat(wire.ask("EXISTS", "a", "b")).isEqualTo(":2\r\n");
  }

  @Test
  void rewritesThatFail_whileTheOldFileWaitsForRoom_doNotStopTheNextOne() {
    wire.ask("SET", "a", "1");
    awaitStatus("aof_buffer_length", "0");
    disk.faults((call, file) ->
        call == DiskCall.WRITE && (file.startsWith("temp-rewrite") || file.endsWith(".1.incr.aof"))
            ? DiskFault.FULL
            : DiskFault.NONE);
    wire.ask("SET", "b", "1");
    awaitStatus("aof_last_write_status", "err");
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_last_bgrewrite_status", "err");
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_rewrite_in_progress", "0");
    disk.faults(DiskFaults.NONE);
    awaitStatus("aof_last_bgrewrite_status", "ok");
    awaitStatus("aof_last_write_status", "ok");
    restart();
    assertThat(wire.ask("EXISTS", "a", "b")).isEqualTo(":2\r\n");
  }

  @Test
  void policyBecomesAlways_whileTheDiskIsFull_goesOnWhenThereIsRoom() {
    disk.room(log(), 10);
    wire.ask("SET", "meanwhile", "1");
    awaitStatus("aof_last_write_status", "err");
    assertThat(wire.ask("CONFIG", "SET", "appendfsync", "always")).isEqualTo("+OK\r\n");
    disk.room(log(), 1 << 20);
    awaitStatus("aof_last_write_status", "ok");
    assertThat(wire.ask("SET", "behind", "1")).isEqualTo("+OK\r\n");
    assertThat(server.node().log.output().isBrief()).isFalse();
    assertThat(server.death()).isNull();
    server.close();
    assertRecovers(server, Map.of("meanwhile", "1", "behind", "1"));
  }

  /// A base of commands is made of a snapshot that is read again.
  @Test
  void snapshotThatCantBeReadAgain_isAnEndOfTheRewrite() {
    wire.ask("SET", "a", "1");
    wire.ask("CONFIG", "SET", "aof-use-rdb-preamble", "no");
    disk.faults((call, file) ->
        call == DiskCall.READ && file.startsWith("temp-rewrite")
            ? DiskFault.ERROR
            : DiskFault.NONE);
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_last_bgrewrite_status", "err");
    disk.faults(DiskFaults.NONE);
    wire.ask("BGREWRITEAOF");
    awaitStatus("aof_last_bgrewrite_status", "ok");
    server.close();
    assertRecovers(server, Map.of("a", "1"));
  }
}
