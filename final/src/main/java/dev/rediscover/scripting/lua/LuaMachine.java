package dev.rediscover.scripting.lua;

import dev.rediscover.bytes.Slice;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An interpreter with all that scripts may use, and nothing else: see `sandbox.lua`.
///
/// Its memory is outside the Java heap. All work on it happens between [#begin(long)] and [#end()],
/// which apply the limit and report the usage.
///
/// Thread: engine.
public final class LuaMachine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LuaMachine.class);

  /// What libraries of functions see while they're loaded, and nobody later.
  public static final String AT_LOAD = "atload";

  /// The hook runs after this many instructions. It also bounds what a script can allocate in tables
  /// and stacks, which do not trigger the collector.
  private static final int STEPS = 1000;

  /// Growth during one script that is not worth a full collection at its end.
  private static final long IGNORED_GROWTH_BYTES = 1 << 20;

  /// Growth that is not worth a full collection even when the server lacks memory.
  private static final long IGNORED_GARBAGE_BYTES = 64 << 10;

  private final LuaQuota quota = new LuaQuota();
  private final ScriptMemory memory;
  private final LuaBinding lua;

  /// Null if the binding cannot check allocations.
  private final LuaHeap heap;

  private final LuaStack stack;
  private final Supplier<String> interruption;
  private final int globals;
  private final int handler;
  private final int insistence;
  private final int loading;
  private final int watcher;

  /// How many calls of [#begin(long)] have not ended. A script can load another one in debug mode.
  private int depth;

  /// The size that [ScriptMemory] has been told, and the size after the last full collection.
  private long reportedBytes;

  private long collectedBytes;

  /// Whether the script gets an error in each line.
  private boolean insists;

  /// Whether the sandbox's own code is running, which the hook must not stop.
  private boolean isReset = true;

  /// @param version of Redis, as scripts are told
  /// @param interruption asked again and again while a script runs: why it's to end, or null
  /// @throws dev.rediscover.resp.RespError if the native library cannot be loaded
  public LuaMachine(
      List<LuaLibrary> libraries,
      String version,
      Supplier<String> interruption,
      ScriptMemory memory) {
    this.interruption = interruption;
    this.memory = memory;
    lua = open(quota);
    heap = lua.heap();
    stack = new LuaStack(lua, quota);
    if (!stack.compile(sandbox(), "=sandbox")) {
      throw new IllegalStateException(new String(stack.bytes(-1), StandardCharsets.UTF_8));
    }
    stack.newTable(0, libraries.size());
    libraries.forEach(this::push);
    stack.push(version);
    stack.push((double) STEPS);
    stack.push((double) LuaCompiler.MAX_SOURCE_BYTES);
    pushInternals();
    if (!stack.call(5, 5, 0)) {
      throw new IllegalStateException(new String(stack.bytes(-1), StandardCharsets.UTF_8));
    }
    watcher = stack.keep();
    loading = stack.keep();
    insistence = stack.keep();
    handler = stack.keep();
    globals = stack.keep();
    collectGarbage();
    report(bytes());
    isReset = false;
  }

  /// The system property `rediscover.lua.binding=jni` selects the binding of Windows on any system,
  /// so that it can be tested.
  private static LuaBinding open(LuaQuota quota) {
    LuaNativeLibrary.require();
    boolean wantsJni = "jni".equals(System.getProperty("rediscover.lua.binding"));
    return !wantsJni && ForeignLuaBinding.isSupported()
        ? new ForeignLuaBinding(quota)
        : new JniLuaBinding();
  }

  /// Pushes a table of the functions that only `sandbox.lua` calls.
  private void pushInternals() {
    LuaLibrary internals =
        new LuaLibrary("internals")
            .add("tick", this::tick)
            .add("raised", LuaMachine::raised)
            .add("loadstring", running -> LuaRewriter.rewriteArgument(running, quota));
    if (heap == null) {
      internals.add("reserve", LuaMachine::reserve);
      internals.add("format", LongConversions::format);
      internals.add("tonumber", LongConversions::parse);
    } else {
      internals.add("meter", withoutResults(heap::meter));
      internals.add("collected", withoutResults(heap::collected));
    }
    pushTable(internals);
  }

  private static LuaFunction withoutResults(Runnable action) {
    return _ -> {
      action.run();
      return 0;
    };
  }

  private static int raised(LuaStack running) {
    running.pushRaised();
    return 1;
  }

  private static int reserve(LuaStack running) {
    running.reserve((long) running.number(1));
    return 0;
  }

  private static Slice sandbox() {
    try (InputStream file = LuaMachine.class.getResourceAsStream("sandbox.lua")) {
      return Slice.of(file.readAllBytes());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private void push(LuaLibrary library) {
    pushTable(library);
    stack.set(-2, library.name());
  }

  private void pushTable(LuaLibrary library) {
    stack.newTable(0, library.functions().size());
    library
        .functions()
        .forEach((name, function) -> {
          push(name, function);
          stack.set(-2, name);
        });
  }

  /// Pushes a function of ours. Nothing that it throws may reach C.
  private void push(String name, LuaFunction function) {
    lua.pushFunction(state -> {
      LuaStack running = stack.of(state);
      try {
        return function.call(running);
      } catch (LuaError refused) {
        running.pushError(refused, name);
      } catch (RuntimeException | Error bug) {
        LOG.error("{} failed", name, bug);
        running.pushError(LuaError.of("internal error in " + name + ": " + bug), name);
      }
      return LuaBinding.RAISE;
    });
  }

  /// Whether another interpreter is to take its place, since it has gathered too much.
  public boolean isWornOut() {
    return lua.isWornOut();
  }

  /// Returns the error that ends the script to the hook, if there is one. The script may catch it,
  /// so it then gets one in each line.
  private int tick(LuaStack running) {
    String reason = isReset ? null : reasonToStop(running);
    if (reason == null) {
      return 0;
    }
    insists = true;
    insist(running, true);
    running.pushErrorReply(reason);
    return 1;
  }

  private String reasonToStop(LuaStack running) {
    try {
      if (!quota.isExceeded()) {
        running.reserve(0);
      }
    } catch (LuaError exceeded) {
      return exceeded.getMessage();
    }
    return quota.isExceeded() ? quota.error() : interruption.get();
  }

  /// Starts compiling or running a script that may grow the interpreter to this size.
  public void begin(long limitBytes) {
    if (depth++ == 0) {
      if (reportedBytes > limitBytes / 2 && reportedBytes > collectedBytes + collectedBytes / 8) {
        collectGarbage();
      }
      quota.reset(limitBytes);
    }
  }

  /// Empties the stack, and frees what a script that needed much memory has left behind.
  public void end() {
    if (--depth > 0) {
      return;
    }
    stack.size(0);
    if (quota.isExceeded() || bytes() > 2 * reportedBytes + IGNORED_GROWTH_BYTES) {
      freeGarbage();
    }
    if (heap != null && heap.tryUnmeter()) {
      watchHeap();
      lua.collectGarbage(lua.mainState());
    }
    report(bytes());
  }

  /// Frees all garbage and the last script's arguments, unless a script is running.
  public void freeGarbage() {
    if (depth > 0) {
      return;
    }
    for (String arguments : List.of("KEYS", "ARGV")) {
      stack.pushNil();
      setGlobal(arguments);
    }
    collectGarbage();
    report(bytes());
  }

  /// As [#freeGarbage()], if the interpreter has grown enough since the last full collection.
  public void freeGarbageIfGrown() {
    if (reportedBytes > collectedBytes + collectedBytes / 8 + IGNORED_GARBAGE_BYTES) {
      freeGarbage();
    }
  }

  /// Whether code and persistent data leave a script less than half of this limit.
  public boolean isCrowded(long limitBytes) {
    return collectedBytes > limitBytes / 2;
  }

  /// Each cycle only halves Lua's concatenation buffer and string table, so it may take several.
  private void collectGarbage() {
    long before;
    do {
      before = bytes();
      lua.collectGarbage(lua.mainState());
      collectedBytes = bytes();
    } while (collectedBytes < before - before / 8);
  }

  private void report(long bytes) {
    memory.add(bytes - reportedBytes);
    reportedBytes = bytes;
    collectedBytes = Math.min(collectedBytes, bytes);
  }

  /// Restores the finalizer that watches the heap, which a stack overflow may have prevented.
  private void watchHeap() {
    isReset = true;
    stack.pushKept(watcher);
    if (!stack.call(0, 0, 0)) {
      stack.pop(1);
    }
    isReset = false;
  }

  /// Pushes the compiled function and returns true, or pushes an error message and returns false.
  public boolean compile(Slice source, String name) {
    boolean compiled = LuaCompiler.compile(stack, source, name, quota);
    if (!compiled) {
      watchHeap();
    }
    stack.checkQuota();
    return compiled;
  }

  private void insist(LuaStack running, boolean yes) {
    running.pushKept(insistence);
    running.push(yes);
    if (!running.call(1, 0, 0)) {
      running.pop(1);
    }
  }

  public LuaStack stack() {
    return stack;
  }

  /// Sets a global to what is on top, which goes.
  public void setGlobal(String name) {
    stack.pushKept(globals);
    stack.insert(-2);
    stack.set(-2, name);
    stack.pop(1);
  }

  /// Runs the code of a library of functions, which is on top: it sees nothing but [#AT_LOAD]. In its place is what went
  /// wrong, if something did.
  public boolean load() {
    isLoading(true);
    try {
      return call(0);
    } finally {
      isLoading(false);
    }
  }

  private void isLoading(boolean yes) {
    stack.pushKept(loading);
    stack.push(yes);
    stack.call(1, 0, 0);
  }

  /// Calls the function that lies below its arguments. One result takes their place, or a table that says what went
  /// wrong and where.
  public boolean call(int arguments) {
    int place = stack.size() - arguments;
    stack.pushKept(handler);
    stack.insert(place);
    boolean done = stack.call(arguments, 1, place);
    if (insists || !done || quota.isExceeded()) {
      insists = false;
      isReset = true;
      // A stack overflow in the hook can also leave the return hook enabled.
      insist(stack, false);
      isReset = false;
      watchHeap();
    }
    if (quota.isExceeded()) {
      done = false;
      stack.pushErrorReply(quota.error());
    }
    stack.insert(place);
    stack.size(place);
    return done;
  }

  /// Bytes that it takes.
  public long bytes() {
    return lua.usedBytes();
  }

  @Override
  public void close() {
    lua.close();
    report(0);
  }
}
