package dev.rediscover.scripting.lua;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/// The `lua-memory-limit` of one server, and the memory that its interpreters and cached scripts
/// add to `used_memory`.
///
/// Thread: engine.
@NullMarked
public final class ScriptMemory {
  /// What the JVM needs outside its heap.
  private static final long JVM_NATIVE_BYTES = 128L << 20;

  private static final long AUTOMATIC_BYTES_MIN = 16L << 20;

  private long limit;
  private long usedBytes;
  private LongConsumer listener = _ -> {};

  public ScriptMemory() {}

  /// Sets the limit of each interpreter. 0 derives it from the machine's memory.
  public void setLimit(long bytes) {
    limit = bytes;
  }

  /// The limit in bytes.
  public long limit() {
    if (limit == 0) {
      limit = automaticLimit(JvmMemoryLimits.ofThisJvm());
    }
    return limit;
  }

  /// Half of what the JVM leaves of the machine or container. A heap that may take more than three
  /// quarters of it is not expected to.
  public static long automaticLimit(JvmMemoryLimits jvm) {
    long heap = Math.min(jvm.heapBytes(), jvm.systemBytes() / 4 * 3);
    return Math.max(AUTOMATIC_BYTES_MIN, (jvm.systemBytes() - heap - JVM_NATIVE_BYTES) / 2);
  }

  /// Sets the listener that gets the total after each change.
  public void onChange(LongConsumer newListener) {
    listener = newListener;
  }

  public void add(long bytes) {
    usedBytes += bytes;
    listener.accept(usedBytes);
  }
}
