package dev.rediscover.connection;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.channel.Channel;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Allocates the chunks that hold one client's large replies, in direct memory or on the heap.
///
/// Output must leave a **margin** of the direct memory unused, because the AOF, TLS and the small
/// replies of other clients need it too.
@NullMarked
final class ReplyChunks {
  static final int BYTES = 1 << 16;

  private static final long MARGIN_MAX = 64 << 20;

  /// Netty's pool grows in steps of this size, so the last step below the margin may stay unused.
  private static final long POOL_STEP_BYTES = 4 << 20;

  private final Channel channel;
  private final AtomicLong heapBytes = new AtomicLong();

  ReplyChunks(Channel channel) {
    this.channel = channel;
  }

  ByteBufAllocator allocator() {
    return channel.alloc();
  }

  /// The size of this client's [HeapChunk]s.
  long heapBytes() {
    return heapBytes.get();
  }

  /// Returns the next chunk of a reply, or null if there is no memory for it.
  ///
  /// @param previous after a chunk on the heap, the direct memory is not tried again, because the
  ///     JVM takes half a second to refuse it
  /// @param heap admits the chunk to the heap
  /// @param mayUseMargin whether the margin is the last resort
  @Nullable ByteBuf allocate(
      @Nullable ByteBuf previous, BooleanSupplier heap, boolean mayUseMargin) {
    boolean hasRoom = !(previous instanceof HeapChunk) && room(1) >= BYTES;
    ByteBuf chunk = hasRoom ? allocateDirect() : null;
    if (chunk == null && heap.getAsBoolean()) {
      return new HeapChunk(heapBytes);
    }
    return chunk == null && mayUseMargin ? allocateDirect() : chunk;
  }

  private @Nullable ByteBuf allocateDirect() {
    try {
      return allocator().directBuffer(BYTES, BYTES);
    } catch (OutOfMemoryError full) {
      return null;
    }
  }

  /// Whether the direct memory and the heap together can hold a reply of this size.
  boolean canHold(LongPredicate heap, long bytes) {
    long direct = Math.max(0, room(1) - POOL_STEP_BYTES);
    return bytes <= direct || heap.test(bytes - direct);
  }

  /// Returns how much direct memory is free beside a part of the margin.
  ///
  /// @param divisor 1 for the whole margin, 2 for half of it, and so on
  long room(int divisor) {
    if (!(allocator() instanceof ByteBufAllocatorMetricProvider measured)) {
      return Long.MAX_VALUE;
    }
    long capacity =
        JvmMemoryLimits.ofThisJvm().directCapacityBytes(Runtime.getRuntime().totalMemory());
    long margin = Math.min(capacity / 4, MARGIN_MAX) / divisor;
    return capacity - margin - measured.metric().usedDirectMemory();
  }
}
