package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import party.iroiro.luajava.JFunction;
import party.iroiro.luajava.Lua;
import party.iroiro.luajava.lua51.Lua51;
import party.iroiro.luajava.lua51.Lua51Natives;

/// An interpreter with all that scripts may use, and nothing else: see `sandbox.lua`.
///
/// Its memory isn't on Java's heap and has no limit, as in Redis.
///
/// Thread: engine.
final class LuaMachine implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LuaMachine.class);

  /// What libraries of functions see while they're loaded, and nobody later.
  static final String AT_LOAD = "atload";

  /// A function of ours is called after so many instructions, which costs nothing that can be measured.
  private static final int STEPS = 100_000;

  /// The library keeps something of each coroutine that has called a function of ours.
  private static final int COROUTINES_MAX = 10_000;

  private static final int COUNT_KILOBYTES = 3;
  private static final int SET_PAUSE = 6;

  /// Lua looks for what nobody uses whenever its memory has grown by half.
  private static final int PAUSE_PERCENT = 150;

  private final Lua51 lua;
  private final Lua51Natives natives;
  private final LuaText text = new LuaText();
  private final LuaStack stack;
  private final Supplier<String> interruption;
  private final int globals;
  private final int handler;
  private final int insistence;
  private final int loading;

  /// The numbers of those that have called a function of ours. All interpreters of the process share the numbers, so
  /// the highest doesn't say how many there are here.
  private final BitSet coroutines = new BitSet();

  private int coroutineCount;

  /// Whether the script gets an error in each line.
  private boolean insists;

  /// Whether that is being ended, which takes some lines, too.
  private boolean isReset;

  /// @param version of Redis, as scripts are told
  /// @param interruption asked again and again while a script runs: why it's to end, or null
  /// @throws dev.rediscover.resp.RespError if the native library cannot be loaded
  LuaMachine(List<LuaLibrary> libraries, String version, Supplier<String> interruption) {
    this.interruption = interruption;
    LuaNativeLibrary.require();
    lua = new Lua51();
    natives = (Lua51Natives) lua.getLuaNatives();
    stack = new LuaStack(natives, lua.getPointer(), text);
    for (String library : List.of("table", "string", "math", "debug")) {
      lua.openLibrary(library);
    }
    natives.lua_gc(lua.getPointer(), SET_PAUSE, PAUSE_PERCENT);
    stack.size(0);
    if (!stack.compile(sandbox(), "=sandbox")) {
      throw new IllegalStateException(new String(stack.bytes(-1)));
    }
    stack.newTable(0, libraries.size());
    libraries.forEach(this::push);
    stack.push(version);
    push("tick", this::tick);
    stack.push((double) STEPS);
    push("loadstring", LuaRewriter::rewriteArgument);
    stack.push((double) LuaCompiler.MAX_SOURCE_BYTES);
    if (!stack.call(6, 4, 0)) {
      throw new IllegalStateException(new String(stack.bytes(-1)));
    }
    loading = stack.keep();
    insistence = stack.keep();
    handler = stack.keep();
    globals = stack.keep();
  }

  private static Slice sandbox() {
    try (InputStream file = LuaMachine.class.getResourceAsStream("sandbox.lua")) {
      return Slice.of(file.readAllBytes());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  private void push(LuaLibrary library) {
    stack.newTable(0, library.functions().size());
    library
        .functions()
        .forEach((name, function) -> {
          push(name, function);
          stack.set(-2, name);
        });
    stack.set(-2, library.name());
  }

  /// Pushes a function of ours. Nothing that it throws may reach C.
  private void push(String name, LuaFunction function) {
    JFunction guarded =
        caller -> {
          LuaStack running = caller == lua ? stack : stackOf(caller);
          try {
            return function.call(running);
          } catch (LuaError refused) {
            running.pushError(refused, name);
          } catch (RuntimeException | Error bug) {
            LOG.error("{} failed", name, bug);
            running.pushError(LuaError.of("internal error in " + name + ": " + bug), name);
          }
          return -1;
        };
    natives.luaJ_pushfunction(lua.getPointer(), guarded);
  }

  private LuaStack stackOf(Lua coroutine) {
    int number = coroutine.getId();
    if (!coroutines.get(number)) {
      coroutines.set(number);
      coroutineCount++;
    }
    return new LuaStack(natives, coroutine.getPointer(), text);
  }

  /// Whether another interpreter is to take its place, since it has gathered too much.
  boolean isWornOut() {
    return coroutineCount > COROUTINES_MAX;
  }

  /// A script that is to end may catch the error: then it gets one in each line from there on.
  private int tick(LuaStack running) {
    String reason = isReset ? null : interruption.get();
    if (reason != null) {
      insists = true;
      insist(running, true);
      throw LuaError.reply(reason);
    }
    return 0;
  }

  private void insist(LuaStack running, boolean yes) {
    running.pushKept(insistence);
    running.push(yes);
    running.call(1, 0, 0);
  }

  LuaStack stack() {
    return stack;
  }

  /// Sets a global to what is on top, which goes.
  void setGlobal(String name) {
    stack.pushKept(globals);
    stack.insert(-2);
    stack.set(-2, name);
    stack.pop(1);
  }

  /// Runs the code of a library of functions, which is on top: it sees nothing but [#AT_LOAD]. In its place is what went
  /// wrong, if something did.
  boolean load() {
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
  boolean call(int arguments) {
    int place = stack.size() - arguments;
    stack.pushKept(handler);
    stack.insert(place);
    boolean done = stack.call(arguments, 1, place);
    if (insists) {
      insists = false;
      isReset = true;
      insist(stack, false);
      isReset = false;
    }
    stack.copy(-1);
    stack.insert(place);
    stack.size(place);
    return done;
  }

  /// Bytes that it takes.
  long bytes() {
    return natives.lua_gc(lua.getPointer(), COUNT_KILOBYTES, 0) * 1024L;
  }

  @Override
  public void close() {
    lua.close();
  }
}
