package dev.rediscover.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.EmbeddedUsage;
import dev.rediscover.engine.MemoryCeiling;
import dev.rediscover.lessons.Poll;
import dev.rediscover.persistence.RdbWriter;
import java.io.IOException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ChunkFileTest {
  @Test
  void stalledDisk_atTheCeilingOfEmbeddedServers_blocksTheWriterWithinTheReserve()
      throws InterruptedException {
    var disk = new ConcurrentLinkedQueue<Runnable>();
    var file =
        new ChunkFile(
            disk::add,
            false,
            () -> {
              throw new IOException("This test writes no file");
            });
    long chunks = MemoryCeiling.ofHostJvm().reserveBytes() / 8 / RdbWriter.CHUNK_BYTES + 32;
    byte[] chunk = new byte[RdbWriter.CHUNK_BYTES];
    var writer =
        new Thread(() -> {
          for (long i = 0; i < chunks; i++) {
            file.take(chunk, chunk.length);
          }
        });

    try (var _ = new EmbeddedUsage()) {
      writer.start();
      Poll.until(
          "the writer waits or ends",
          () -> !writer.isAlive() || file.equals(LockSupport.getBlocker(writer)));
      assertThat(writer.isAlive()).as("the writer waits for the disk").isTrue();
    }
    writer.join();
  }
}
