package dev.rediscover.connection;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import org.jspecify.annotations.NullMarked;

/// Allocates the off-heap chunks that hold large replies.
///
/// Output must leave a margin of the direct memory unused, because the AOF, TLS and the small
/// replies of other clients need it too.
@NullMarked
final class ReplyChunks {
  static final int BYTES = 1 << 16;

  private static final long MARGIN_MAX = 64 << 20;

  private ReplyChunks() {}

  /// Whether a large reply may grow by another chunk.
  static boolean hasRoom(ByteBufAllocator allocator) {
    return leavesMargin(allocator, BYTES, 1);
  }

  /// Whether unread output may grow by this much. It may use half of the margin, so a reply that
  /// has just fitted is no reason to disconnect its client.
  static boolean hasRoomForBacklog(ByteBufAllocator allocator, long bytes) {
    return leavesMargin(allocator, bytes, 2);
  }

  private static boolean leavesMargin(ByteBufAllocator allocator, long bytes, int divisor) {
    if (!(allocator instanceof ByteBufAllocatorMetricProvider measured)) {
      return true;
    }
    long capacity =
        JvmMemoryLimits.ofThisJvm().directCapacityBytes(Runtime.getRuntime().totalMemory());
    long margin = Math.min(capacity / 4, MARGIN_MAX) / divisor;
    return measured.metric().usedDirectMemory() + bytes + margin <= capacity;
  }

  static ByteBuf allocate(ByteBufAllocator allocator) {
    return allocator.directBuffer(BYTES, BYTES);
  }
}
