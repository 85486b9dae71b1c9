package dev.rediscover.connection;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/// A chunk of a reply that is on the heap, because the direct memory had no room for it.
///
/// Thread: engine, but an I/O thread may release it.
@NullMarked
final class HeapChunk extends UnpooledHeapByteBuf {
  private static final AtomicLong TOTAL_BYTES = new AtomicLong();

  private final AtomicLong clientBytes;

  /// @param clientBytes counts the chunk until it is released
  HeapChunk(AtomicLong clientBytes) {
    super(UnpooledByteBufAllocator.DEFAULT, ReplyChunks.BYTES, ReplyChunks.BYTES);
    this.clientBytes = clientBytes;
    count(ReplyChunks.BYTES);
  }

  /// Returns the size of all chunks in this JVM.
  static long totalBytes() {
    return TOTAL_BYTES.get();
  }

  private void count(int bytes) {
    TOTAL_BYTES.addAndGet(bytes);
    clientBytes.addAndGet(bytes);
  }

  @Override
  protected void deallocate() {
    count(-ReplyChunks.BYTES);
    super.deallocate();
  }
}
