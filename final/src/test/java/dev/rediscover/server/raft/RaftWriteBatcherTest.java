package dev.rediscover.server.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.Words;
import dev.rediscover.storage.Spool;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When a batch is appended, and how it is split into log entries and reassembled.
class RaftWriteBatcherTest {
  private static final long TERM = 414;
  private static final long NOW = 1_000_000;
  private static final long TOOK = 400;

  private final RaftWriteBatcher batcher = new RaftWriteBatcher(TERM, null);

  private void write(String text) {
    batcher.append(0, Slice.of(text));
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
    batcher.takeBatch();
    write("b");
    write("c");
    batcher.finishBatch(1, NOW, TOOK);
    assertThat(batcher.hasWrites()).isTrue();
    assertThat(new String(payload(batcher.takeBatch()), US_ASCII)).isEqualTo("SELECT 0\r\nbc");
  }

  @Test
  void nextBatch_waitsForTheClientsThatWereJustAnswered() {
    write("a");
    write("b");
    assertThat(batcher.delayNanos(NOW)).isNotPositive();
    batcher.takeBatch();
    batcher.finishBatch(1, NOW, TOOK);
    write("a");
    assertThat(batcher.delayNanos(NOW)).isEqualTo(TOOK / 2);
    assertThat(batcher.delayNanos(NOW + TOOK)).isNotPositive();
    write("b");
    assertThat(batcher.delayNanos(NOW)).isNotPositive();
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
    List<byte[]> chunks = batcher.takeBatch();
    assertThat(chunks).extracting(EntryChunks::batchNumber).containsExactly(-1L, 1L);
    assertThat(batcher.isOwn(TermIndex.valueOf(TERM, 9), chunks.get(1))).isTrue();
    assertThat(batcher.isOwn(TermIndex.valueOf(TERM + 2, 9), chunks.get(1))).isFalse();
    assertThat(batcher.isAhead()).isTrue();
    batcher.onCommitted(1, TermIndex.valueOf(TERM, 9));
    assertThat(batcher.isAhead()).isFalse();

    assertThat(EntryChunks.isFenced(chunks.get(1), TERM)).isFalse();
    assertThat(EntryChunks.isFenced(chunks.get(1), TERM + 2)).isTrue();
    byte[] versionOne = split(0x1234_5678_9abc_def0L, new byte[3]).getFirst();
    assertThat(EntryChunks.isFenced(versionOne, TERM)).isFalse();
    assertThat(batcher.isOwn(TermIndex.valueOf(TERM, 10), versionOne)).isFalse();
  }
}
