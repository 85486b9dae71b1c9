package dev.rediscover.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.persistence.RdbWriter;
import java.io.IOException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ChunkFileTest {
  @Test
  void stalledDisk_atTheCeilingOfItsServer_blocksTheWriterWithinTheReserve() {
    MemoryCeiling ceiling = MemoryCeiling.fixed(0, 512L * RdbWriter.CHUNK_BYTES);
    var disk = new ConcurrentLinkedQueue<Runnable>();
    var file =
        new ChunkFile(
            disk::add,
            ceiling,
            false,
            () -> {
              throw new IOException("This test writes no file");
            });
    long chunks = ceiling.reserveBytes() / 8 / RdbWriter.CHUNK_BYTES;
    var writer =
        new Thread(() -> {
          for (long i = 0; i < chunks; i++) {
            file.take(new byte[RdbWriter.CHUNK_BYTES], RdbWriter.CHUNK_BYTES);
          }
        });

    writer.start();
    Poll.until(
        "the writer waits or ends",
        () -> !writer.isAlive() || file.equals(LockSupport.getBlocker(writer)));
    assertThat(writer.isAlive()).as("the writer waits for the disk").isTrue();
    assertThat(file.heapBytes()).isGreaterThan(ceiling.diskQueueBytesMax());

    Poll.until(
        "the writer ends once the disk works",
        () -> {
          for (Runnable work = disk.poll(); work != null; work = disk.poll()) {
            work.run();
          }
          return !writer.isAlive();
        });
  }
}
