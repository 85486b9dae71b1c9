package dev.rediscover.scripting.lua;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.NullMarked;

/// Keeps an interpreter's heap within its [LuaQuota], and paces its garbage collector.
///
/// An allocator written in Java costs an upcall for every `malloc` and `free`, which is more than a
/// typical script does otherwise. The heap therefore has two modes:
///
/// - **Unmetered**, with Lua's native allocator, while the heap is so small that no single
///   instruction can take it over the limit. Whenever it grows past the collector's threshold, Lua
///   runs a whole cycle, and a finalizer in `sandbox.lua` calls [#collected()].
/// - **Metered**, with [#allocate], from then on until a script ends with a small heap.
///
/// The C API cannot pause the collector without losing its threshold, so this class accesses two
/// fields of `global_State` directly, and checks their offsets when it is created.
///
/// Thread: engine.
@NullMarked
final class LuaHeap {
  static final int GC_COLLECT = 2;
  static final int GC_COUNT = 3;
  static final int GC_SET_PAUSE = 6;
  private static final int GC_STOP = 0;
  private static final int GC_SET_STEP = 7;

  /// Step multipliers: a whole cycle at once, and Lua's default.
  private static final int WHOLE_CYCLE = 0;

  private static final int INCREMENTAL = 200;

  /// The offset of `l_G` in `lua_State`, and of `GCthreshold` and `totalbytes` behind that pointer.
  private static final long GLOBAL_STATE = 0x20;

  private static final long THRESHOLD = 0x70;
  private static final long TOTAL_BYTES = 0x78;

  /// The threshold of a stopped collector: `MAX_LUMEM`, an unsigned number.
  private static final long NEVER = -3;

  /// Bounds the pause for a whole cycle.
  private static final long UNMETERED_BYTES_MAX = 4 << 20;

  /// Garbage that may always accumulate between two cycles.
  private static final long SLACK_BYTES = 128 << 10;

  private static final long MESSAGE_BYTES_MAX = 256;
  private static final long SMALL_STACK_BYTES_MAX = 300 << 10;

  /// A stack that doubles also gains its six spare slots again.
  private static final long SPARE_SLOT_BYTES = 6 * 16;

  private final long state;
  private final long global;
  private final LuaQuota quota;
  private final long nativeAllocator;
  private final long meteredAllocator;
  private boolean isMetered;

  /// The collector's real threshold while the heap is suspended.
  private long threshold = SLACK_BYTES;

  /// Takes over a new interpreter. Its heap starts out suspended.
  LuaHeap(long state, LuaQuota quota, Arena arena) {
    this.state = state;
    this.quota = quota;
    global = NativeMemory.getLong(state + GLOBAL_STATE);
    LuaCApi.gc(state, GC_STOP, 0);
    if (NativeMemory.getLong(global + THRESHOLD) != NEVER
        || usedBytes() >> 10 != LuaCApi.gc(state, GC_COUNT, 0)) {
      throw new IllegalStateException("the Lua library has an unexpected memory layout");
    }
    LuaCApi.gc(state, GC_SET_STEP, WHOLE_CYCLE);
    nativeAllocator = LuaCApi.getAllocator(state, 0);
    meteredAllocator = NativeCalls.upcall(MethodHandles.lookup(), this, "allocate", arena);
  }

  long usedBytes() {
    return NativeMemory.getLong(global + TOTAL_BYTES);
  }

  /// Java takes control: until [#resume()], allocations are native, unchecked and do not run the
  /// collector. [LuaStack#reserve(long)] applies the limit meanwhile.
  void suspend() {
    threshold = NativeMemory.getLong(global + THRESHOLD);
    NativeMemory.setLong(global + THRESHOLD, NEVER);
    if (isMetered) {
      LuaCApi.setAllocator(state, nativeAllocator, 0);
    }
  }

  /// Lua takes control, inside a protected call.
  void resume() {
    if (!isMetered && !isSmall(threshold)) {
      meter();
    }
    NativeMemory.setLong(global + THRESHOLD, threshold);
    if (isMetered) {
      LuaCApi.setAllocator(state, meteredAllocator, 0);
    }
  }

  private boolean isSmall(long bytes) {
    return bytes >= 0 && bytes <= UNMETERED_BYTES_MAX && quota.survivesOneInstruction(bytes);
  }

  /// How far the suspended heap has grown past the collector's threshold.
  long collectorDebt() {
    return threshold < 0 ? 0 : usedBytes() - threshold;
  }

  /// Checks every allocation from the next [#resume()] on.
  void meter() {
    if (!isMetered) {
      isMetered = true;
      LuaCApi.gc(state, GC_SET_STEP, INCREMENTAL);
    }
  }

  /// Returns to the native allocator if the heap is small again, with a margin against flapping.
  ///
  /// @return whether it did; the caller must then run a full collection
  boolean tryUnmeter() {
    if (!isMetered || !isSmall(3 * usedBytes() + SLACK_BYTES)) {
      return false;
    }
    isMetered = false;
    threshold = usedBytes() + SLACK_BYTES;
    LuaCApi.gc(state, GC_SET_STEP, WHOLE_CYCLE);
    return true;
  }

  /// Schedules the next cycle at the end of one: after 50% of growth, or halfway to the limit.
  void collected() {
    long live = usedBytes();
    long growth = Math.min(Math.max(live / 2, SLACK_BYTES), (quota.limit() - live) / 2);
    LuaCApi.gc(state, GC_SET_PAUSE, 100 + (int) Math.max(5, 100 * growth / live));
    if (isMetered) {
      LuaCApi.gc(state, GC_SET_STEP, isTight(live) ? WHOLE_CYCLE : INCREMENTAL);
    }
  }

  /// Garbage counts toward the limit, and incremental steps fall behind large strings.
  private boolean isTight(long bytes) {
    return bytes > quota.limit() / 8;
  }

  boolean canAllocate(long bytes) {
    long block = LuaCApi.allocate(nativeAllocator, 0, 0, bytes);
    LuaCApi.allocate(nativeAllocator, block, bytes, 0);
    return block != 0;
  }

  /// The `lua_Alloc` of a metered heap. Lua raises a memory error when it returns 0.
  @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // Called by Lua.
  private long allocate(long userData, long block, long oldSize, long newSize) {
    try {
      if (newSize > oldSize) {
        long total = usedBytes() + newSize - oldSize;
        if (isTight(total)) {
          LuaCApi.gc(state, GC_SET_STEP, WHOLE_CYCLE);
        }
        if (total > quota.limit()) {
          quota.exceed();
          if (!mayBeUnprotected(oldSize, newSize)) {
            return 0;
          }
        }
      }
      return LuaCApi.allocate(nativeAllocator, block, oldSize, newSize);
    } catch (Throwable failure) {
      return 0;
    }
  }

  /// Lua 5.1 allocates some error messages, and grows the stack of a coroutine that it is about to
  /// resume, outside any protected call, where a refusal would exit the process. Blocks that look
  /// like those are granted, and the hook ends the script shortly afterwards.
  private static boolean mayBeUnprotected(long oldSize, long newSize) {
    return oldSize == 0
        ? newSize <= MESSAGE_BYTES_MAX
        : newSize <= SMALL_STACK_BYTES_MAX || newSize == 2 * oldSize + SPARE_SLOT_BYTES;
  }
}
