package dev.rediscover.server.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.Place;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.Words;
import dev.rediscover.storage.Spool;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which round a reply waits for, and how a batch is split into log entries and reassembled.
class RaftWriteBatcherTest {
  private static final int ROUNDS_IN_FLIGHT_MAX = 8;
  private static final long TERM = 414;
  private static final long NOW = 1_000_000;
  private static final long TOOK = 400;

  private final RaftWriteBatcher batcher = new RaftWriteBatcher(TERM);

  private void write(String text) {
    batcher.append(0, Slice.of(text));
  }

  private void finish(long round) {
    batcher.finishRound(round, NOW, TOOK);
  }

  private static byte[] payload(List<byte[]> chunks) {
    var all = new ByteArrayOutputStream();
    int header = EntryChunks.HEADER_BYTES;
    chunks.forEach(chunk -> all.write(chunk, header, chunk.length - header));
    return all.toByteArray();
  }

  private static List<byte[]> split(long author, byte[] bytes) {
    var writer = new EntryChunks.Writer();
    writer.write(bytes, 0, bytes.length);
    return writer.take(author, 1);
  }

  @Test
  void writesDuringARound_formTheNextBatch() {
    write("a");
    assertThat(batcher.isRoundDue(true)).isTrue();
    assertThat(batcher.startRound()).isEqualTo(1);
    batcher.takeBatch();
    assertThat(batcher.currentRound()).isEqualTo(1);
    write("b");
    assertThat(batcher.isRoundDue(true)).isFalse();
    assertThat(batcher.currentRound()).as("the writer of b waits for round 2").isEqualTo(2);
    write("c");
    assertThat(batcher.isRoundDue(true)).isFalse();
    finish(1);
    assertThat(batcher.acknowledgedRound()).isEqualTo(1);
    assertThat(batcher.isRoundDue(false)).isTrue();
    assertThat(batcher.startRound()).isEqualTo(2);
    assertThat(new String(payload(batcher.takeBatch()), US_ASCII)).isEqualTo("SELECT 0\r\nbc");
  }

  @Test
  void nextBatch_waitsForTheClientsThatWereJustAnswered() {
    write("a");
    write("b");
    assertThat(batcher.delayNanos(NOW)).isNotPositive();
    batcher.startRound();
    batcher.takeBatch();
    finish(1);
    write("a");
    assertThat(batcher.isRoundDue(true)).isTrue();
    assertThat(batcher.delayNanos(NOW)).isEqualTo(TOOK / 2);
    assertThat(batcher.delayNanos(NOW + TOOK)).isNotPositive();
    write("b");
    assertThat(batcher.delayNanos(NOW)).isNotPositive();
  }

  @Test
  void readRounds_overlapABatch_butAreAcknowledgedInOrder() {
    write("a");
    batcher.startRound();
    batcher.takeBatch();
    for (int i = 2; i <= ROUNDS_IN_FLIGHT_MAX; i++) {
      assertThat(batcher.isRoundDue(true)).isTrue();
      assertThat(batcher.startRound()).isEqualTo(i);
    }
    assertThat(batcher.isRoundDue(true)).isFalse();
    finish(2);
    assertThat(batcher.acknowledgedRound()).isZero();
    assertThat(batcher.isRoundDue(false)).isTrue();
    finish(1);
    assertThat(batcher.acknowledgedRound()).isEqualTo(2);
  }

  @Test
  void iterationWithoutCommands_startsNoRound() {
    assertThat(batcher.isRoundDue(false)).isFalse();
    assertThat(batcher.isRoundDue(true)).isTrue();
  }

  @Test
  void largeBatch_isReassembled_andTheIncompleteOneOfADeposedLeaderIsDropped(@TempDir Path folder) {
    byte[] value = new byte[2_500_000];
    new Random(7).nextBytes(value);
    byte[] large = new CommandBytes().of(Words.of(Slice.of("ECHO"), Slice.of(value))).toBytes();
    List<byte[]> lost = split(1, large);
    List<byte[]> complete = split(2, large);
    var assembler = new EntryChunks.Assembler(new Spool(() -> folder, () -> 0));
    assertThat(lost).hasSize(3);
    assertThat(assembler.add(lost.get(0))).isNull();
    assertThat(assembler.add(complete.get(0))).isNull();
    assertThat(assembler.add(complete.get(1))).isNull();
    assertThat(payload(assembler.add(complete.get(2)))).isEqualTo(large);
    assertThat(split(2, new byte[1 << 20])).as("a batch that exactly fills a chunk").hasSize(1);
  }

  @Test
  void entry_isOwn_onlyInTheTermThatWroteIt() {
    write("x".repeat(1_500_000));
    batcher.startRound();
    List<byte[]> chunks = batcher.takeBatch();
    assertThat(chunks).extracting(EntryChunks::batchNumber).containsExactly(-1L, 1L);
    assertThat(batcher.isOwn(new Place(TERM, 9), chunks.get(1))).isTrue();
    assertThat(batcher.isOwn(new Place(TERM + 2, 9), chunks.get(1))).isFalse();
    assertThat(batcher.isAhead()).isTrue();
    batcher.onCommitted(1, new Place(TERM, 9));
    assertThat(batcher.isAhead()).isFalse();

    assertThat(EntryChunks.isFenced(chunks.get(1), TERM)).isFalse();
    assertThat(EntryChunks.isFenced(chunks.get(1), TERM + 2)).isTrue();
    byte[] versionOne = split(0x1234_5678_9abc_def0L, new byte[3]).getFirst();
    assertThat(EntryChunks.isFenced(versionOne, TERM)).isFalse();
    assertThat(batcher.isOwn(new Place(TERM, 10), versionOne)).isFalse();
  }
}
