package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.persistence.DataFile;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.ShakyDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Under `everysec` and `no`, a write is in the file before its reply leaves.
final class WriteBeforeReplyTest extends RestartFixture {
  private final ShakyDisk disk = new ShakyDisk();
  private final AtomicLong uptime = new AtomicLong(1);

  private void startWith(String policy) {
    start(onFolder("appendonly", "yes", "appendfsync", policy).on(disk).upFor(uptime::get));
  }

  @AfterEach
  void healDisk() {
    disk.holdSyncs(false);
  }

  private String file() throws IOException {
    try (DataFile file =
        disk.folder(folder.resolve("appendonlydir")).open("appendonly.aof.1.incr.aof")) {
      byte[] bytes = new byte[(int) file.size()];
      file.read(0, bytes, 0, bytes.length);
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"everysec", "no"})
  void reply_followsTheWrite_evenIfLargeRepliesAreSentEarly(String policy) throws IOException {
    startWith(policy);
    for (int i = 0; i < 50; i++) {
      wire.ask("SET", "key" + i, "v");
      assertThat(file()).contains("key" + i);
    }
    wire.ask("SETRANGE", "large", "1000000", "x");
    wire.send("SET last v\r\n" + "GET large\r\n".repeat(10));
    assertThat(wire.readLine()).isEqualTo("+OK\r\n");
    assertThat(file()).contains("last");
  }

  @Test
  void stalledFsync_delaysNeitherTheWriteNorItsReply() throws Exception {
    startWith("everysec");
    disk.holdSyncs(true);
    wire.ask("SET", "first", "v");
    disk.awaitHeldSync();
    assertThat(wire.ask("SET", "second", "v")).isEqualTo("+OK\r\n");
    assertThat(file()).contains("second");

    disk.holdSyncs(false);
    server.awaitIdle();
    assertThat(wire.ask("WAITAOF", "0", "0", "0"))
        .as("whether the fsync covers a later write")
        .isEqualTo("*2\r\n:0\r\n:0\r\n");
  }

  @Test
  void writesDuringEveryFsync_stillGetAChecksum() throws Exception {
    startWith("everysec");
    for (int second = 0; second < 10; second++) {
      assertThat(file()).as("a checksum of bytes that are not durable").doesNotContain("#SUM");
      disk.holdSyncs(true);
      uptime.addAndGet(1000);
      wire.ask("INCR", "counter");
      disk.awaitHeldSync();
      wire.ask("INCR", "counter");
      disk.holdSyncs(false);
      server.awaitIdle();
    }
    wire.ask("INCR", "counter");
    assertThat(file()).contains("#SUM");
  }
}
