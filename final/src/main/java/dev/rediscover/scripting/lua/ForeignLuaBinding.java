package dev.rediscover.scripting.lua;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.NullMarked;

/// Calls Lua's C API through `java.lang.foreign`, except for what [LuaLayout] can do in place.
///
/// Lua raises an error with `longjmp`, which must never cross a Java frame. The rules are:
///
/// - While Java has control, the [LuaHeap] is suspended, so an allocation is not refused and no
///   finalizer runs. Table access is raw, so no metamethod runs either.
/// - A Java function does not raise its error itself. It enables the return hook and returns, and
///   the hook in `sandbox.lua` raises the error while the function's Lua frame still exists.
/// - During an upcall the state has no jump target. If the system refuses even a small block, Lua
///   therefore exits the process, as Redis does, instead of corrupting it.
///
/// Thread: engine.
@NullMarked
final class ForeignLuaBinding implements LuaBinding {
  private static final int GLOBALS = -10_002;
  private static final int RETURN_HOOK = 1 << 1;

  /// The offset of `errorJmp` in `lua_State`.
  private static final long JUMP_TARGET = 0xa8;

  /// Up to this length, copying a string is cheaper than passing a heap segment to a downcall.
  private static final int SHORT_STRING_BYTES = 4 << 10;

  private final Arena arena = Arena.ofShared();
  private final long shortString = arena.allocate(SHORT_STRING_BYTES, Long.BYTES).address();
  private final List<LongToIntFunction> functions = new ArrayList<>();
  private final long main;
  private final LuaHeap heap;
  private final long dispatcher;

  /// Registry references: Lua's own `collectgarbage`, and the error that waits for the hook.
  private final int collector;

  private final int raised;
  private int hookMaskBeforeError;

  /// Whether the library's C API can be called. The Windows builds export only JNI functions.
  static boolean isSupported() {
    return NativeCalls.isSupported() && SymbolLookup.loaderLookup().find("lua_pcall").isPresent();
  }

  ForeignLuaBinding(LuaQuota quota) {
    main = LuaCApi.newState();
    if (main == 0) {
      throw new RespError("OOM not enough memory for a Lua interpreter");
    }
    heap = new LuaHeap(main, quota, arena);
    LuaLayoutCheck.run(main, arena);
    dispatcher = NativeCalls.upcall(MethodHandles.lookup(), this, "dispatch", arena);
    for (String library : List.of("base", "table", "string", "math", "debug")) {
      LuaCApi.pushClosure(main, LuaCApi.address("luaopen_" + library), 0);
      if (!call(main, 0, 0, 0)) {
        throw new IllegalStateException("cannot open Lua's library " + library);
      }
    }
    pushName(main, "collectgarbage");
    LuaCApi.rawGet(main, GLOBALS);
    collector = ref(main);
    pushBoolean(main, false);
    raised = ref(main);
  }

  private void pushName(long state, String name) {
    byte[] bytes = Slice.of(name).toBytes();
    pushString(state, bytes, 0, bytes.length);
  }

  /// The C function behind every Java function, whose number is the closure's upvalue. Lua passes
  /// only the state.
  @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // Called by Lua.
  private long dispatch(long state, long second, long third, long fourth) {
    long jumpTarget = NativeMemory.getLong(state + JUMP_TARGET);
    NativeMemory.setLong(state + JUMP_TARGET, 0);
    heap.suspend();
    int results;
    try {
      int function = (int) LuaLayout.number(LuaLayout.upvalue(state));
      results = functions.get(function).applyAsInt(state);
      payCollectorDebt(state);
    } catch (Throwable unreported) {
      // The function could not even build its error message, so nothing here uses the Java heap.
      setTop(state, 0);
      pushBoolean(state, false);
      results = RAISE;
    }
    if (results == RAISE) {
      raiseOnReturn(state);
      results = 0;
    }
    heap.resume();
    NativeMemory.setLong(state + JUMP_TARGET, jumpTarget);
    return results;
  }

  private void raiseOnReturn(long state) {
    rawSet(state, REGISTRY, raised);
    hookMaskBeforeError = LuaCApi.getHookMask(state) & ~RETURN_HOOK;
    setHookMask(state, hookMaskBeforeError | RETURN_HOOK);
  }

  @Override
  public void pushRaised(long state) {
    setHookMask(state, hookMaskBeforeError);
    rawGet(state, REGISTRY, raised);
    pushBoolean(state, false);
    rawSet(state, REGISTRY, raised);
  }

  private static void setHookMask(long state, int mask) {
    LuaCApi.setHook(state, LuaCApi.getHook(state), mask, LuaCApi.getHookCount(state));
  }

  @Override
  public void pushFunction(LongToIntFunction function) {
    pushNumber(main, functions.size());
    functions.add(function);
    LuaCApi.pushClosure(main, dispatcher, 1);
  }

  /// Does the collector's work for what Java has allocated while the heap was suspended.
  private void payCollectorDebt(long state) {
    long debt = heap.collectorDebt();
    if (debt > 0) {
      runCollector(state, "step", debt >> 10);
    }
  }

  @Override
  public void collectGarbage(long state) {
    runCollector(state, "collect", 0);
  }

  private void runCollector(long state, String option, long kilobytes) {
    if (!checkStack(state, 3)) {
      heap.meter();
      return;
    }
    rawGet(state, REGISTRY, collector);
    pushName(state, option);
    pushNumber(state, (double) kilobytes);
    if (!protectedCall(state, 2, 0, 0)) {
      // The call stack is full, so the finalizer that watches an unmetered heap did not run.
      setTop(state, -2);
      heap.meter();
    }
  }

  @Override
  public boolean call(long state, int arguments, int results, int handler) {
    if (collector != 0) {
      payCollectorDebt(state);
    }
    return protectedCall(state, arguments, results, handler);
  }

  private boolean protectedCall(long state, int arguments, int results, int handler) {
    heap.resume();
    try {
      return LuaCApi.pcall(state, arguments, results, handler) == 0;
    } finally {
      heap.suspend();
    }
  }

  @Override
  public boolean compile(long state, Slice code, String name) {
    try (Arena temporary = Arena.ofConfined()) {
      MemorySegment text = temporary.allocate(code.length());
      MemorySegment.copy(code.array(), code.offset(), text, JAVA_BYTE, 0, code.length());
      long chunkName = temporary.allocateFrom(name).address();
      heap.resume();
      try {
        return LuaCApi.loadBuffer(state, text.address(), code.length(), chunkName) == 0;
      } finally {
        heap.suspend();
      }
    }
  }

  @Override
  public void copyString(long state, int index, byte[] target, int offset, int length) {
    long bytes = LuaLayout.stringBytes(LuaLayout.slot(state, index));
    NativeMemory.read(bytes, target, offset, length);
  }

  @Override
  public void pushString(long state, byte[] bytes, int from, int to) {
    int length = to - from;
    if (length > SHORT_STRING_BYTES) {
      LuaCApi.pushBytes(state, MemorySegment.ofArray(bytes).asSlice(from, length), length);
      return;
    }
    NativeMemory.write(shortString, bytes, from, length);
    LuaCApi.pushBytes(state, shortString, length);
  }

  @Override
  public void close() {
    // Finalizers run, and may call Java.
    heap.resume();
    LuaCApi.close(main);
    arena.close();
  }

  @Override
  public long mainState() {
    return main;
  }

  @Override
  public int getTop(long state) {
    return LuaLayout.getTop(state);
  }

  @Override
  public void setTop(long state, int index) {
    int surplus = index < 0 ? -index - 1 : getTop(state) - index;
    if (surplus >= 0) {
      LuaLayout.pop(state, surplus);
    } else {
      LuaCApi.setTop(state, index);
    }
  }

  @Override
  public boolean checkStack(long state, int slots) {
    return LuaLayout.hasRoom(state, slots) || LuaCApi.checkStack(state, slots) != 0;
  }

  @Override
  public int type(long state, int index) {
    return LuaLayout.type(LuaLayout.slot(state, index));
  }

  @Override
  public boolean toBoolean(long state, int index) {
    return LuaLayout.truth(LuaLayout.slot(state, index));
  }

  @Override
  public boolean isNumber(long state, int index) {
    return LuaCApi.isNumber(state, index) != 0;
  }

  @Override
  public double toNumber(long state, int index) {
    long slot = LuaLayout.slot(state, index);
    return LuaLayout.type(slot) == LuaStack.NUMBER
        ? LuaLayout.number(slot)
        : LuaCApi.toNumber(state, index);
  }

  @Override
  public long length(long state, int index) {
    long slot = LuaLayout.slot(state, index);
    return LuaLayout.type(slot) == LuaStack.STRING
        ? LuaLayout.stringLength(slot)
        : LuaCApi.length(state, index);
  }

  @Override
  public void pushNil(long state) {
    LuaLayout.push(state, LuaStack.NIL, 0);
  }

  @Override
  public void pushNullPointer(long state) {
    LuaLayout.push(state, LuaStack.POINTER, 0);
  }

  @Override
  public void pushBoolean(long state, boolean value) {
    // A boolean is an int, so both halves are set to suit either byte order.
    LuaLayout.push(state, LuaStack.BOOLEAN, value ? 1L << 32 | 1 : 0);
  }

  @Override
  public void pushNumber(long state, double value) {
    LuaLayout.push(state, LuaStack.NUMBER, Double.doubleToRawLongBits(value));
  }

  @Override
  public void pushValue(long state, int index) {
    LuaLayout.pushCopy(state, LuaLayout.slot(state, index));
  }

  @Override
  public void pushPosition(long state) {
    LuaCApi.where(state, 1);
  }

  @Override
  public void insert(long state, int index) {
    LuaCApi.insert(state, index);
  }

  @Override
  public void createTable(long state, int elements, int fields) {
    LuaCApi.createTable(state, elements, fields);
  }

  @Override
  public void rawGet(long state, int table) {
    long key = LuaLayout.slot(state, -1);
    if (LuaLayout.type(key) != LuaStack.STRING) {
      LuaCApi.rawGet(state, table);
      return;
    }
    long field = LuaLayout.field(address(state, table), LuaLayout.value(key));
    LuaLayout.pop(state, 1);
    LuaLayout.pushCopy(state, field);
  }

  private static long address(long state, int index) {
    return LuaLayout.value(LuaLayout.slot(state, index));
  }

  @Override
  public void rawGet(long state, int table, int index) {
    long element = LuaLayout.element(address(state, table), index);
    if (element == LuaLayout.ABSENT) {
      LuaCApi.rawGetIndex(state, table, index);
    } else {
      LuaLayout.pushCopy(state, element);
    }
  }

  @Override
  public void rawSet(long state, int table) {
    LuaCApi.rawSet(state, table);
  }

  @Override
  public void rawSet(long state, int table, int index) {
    LuaCApi.rawSetIndex(state, table, index);
  }

  @Override
  public boolean next(long state, int table) {
    long key = LuaLayout.slot(state, -1);
    if (LuaLayout.type(key) == LuaStack.STRING) {
      long entries = address(state, table);
      long field = LuaLayout.field(entries, LuaLayout.value(key));
      if (field != LuaLayout.ABSENT) {
        LuaLayout.pop(state, 1);
        return LuaLayout.pushFieldAfter(state, entries, field);
      }
    }
    return LuaCApi.next(state, table) != 0;
  }

  @Override
  public int ref(long state) {
    return LuaCApi.ref(state, REGISTRY);
  }

  @Override
  public void unref(long state, int reference) {
    LuaCApi.unref(state, REGISTRY, reference);
  }

  @Override
  public long usedBytes() {
    return heap.usedBytes();
  }

  @Override
  public boolean canAllocate(long bytes) {
    return heap.canAllocate(bytes);
  }

  @Override
  public LuaHeap heap() {
    return heap;
  }

  @Override
  public boolean isWornOut() {
    return false;
  }
}
