package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Databases;
import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.scripting.library.LuaLibraries;
import dev.rediscover.scripting.lua.LuaError;
import dev.rediscover.scripting.lua.LuaLibrary;
import dev.rediscover.scripting.lua.LuaMachine;
import dev.rediscover.scripting.lua.LuaNativeLibrary;
import dev.rediscover.scripting.lua.LuaQuota;
import dev.rediscover.scripting.lua.LuaStack;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The libraries of functions, and the interpreter that runs them.
///
/// Their code is a part of the data: it's in snapshots, and replicas have it, too. [Databases] holds it. What is
/// compiled here follows when somebody needs it, so a server that has loaded libraries needs no Lua before the first
/// call.
///
/// Thread: engine.
/// Invariant: after [#follow()] there is a library for each code that the databases hold, but for those that don't
/// compile.
public final class Functions {
  private static final Logger LOG = LoggerFactory.getLogger(Functions.class);

  /// A library has this long to say which functions it has.
  private static final long LOAD_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long NO_END = Long.MAX_VALUE;

  /// What a library takes beside its code.
  private static final int BYTES_PER_LIBRARY = 200;

  /// Stands for the codes while they are being compiled, so that a failure is retried.
  private static final List<Slice> INCOMPLETE = List.of(new Slice());

  private final ScriptRunner runner;
  private final ScriptCalls calls;
  private final Databases databases;
  private final String version;
  private final LuaLibraries lua;
  private final Registration registration = new Registration();
  private final Map<String, FunctionLibrary> libraries = new LinkedHashMap<>();

  /// By their names in lower case.
  private final Map<String, FunctionLibrary.Function> functions = new LinkedHashMap<>();

  /// The codes that the libraries were made of.
  private List<Slice> codes = List.of();

  private LuaMachine machine;

  /// Whether libraries were stored uncompiled because Lua was unavailable.
  private boolean hasUncompiled;

  /// Whether `register_function` has run out of memory, which Lua reports like a bad library.
  private boolean lackedMemory;

  /// When the loading of a library is given up, or [#NO_END].
  private long loadEndNanos = NO_END;

  /// @param version of Redis, as functions are told
  public Functions(ScriptRunner runner, ScriptCalls calls, Databases databases, String version) {
    this.runner = runner;
    this.calls = calls;
    this.databases = databases;
    this.version = version;
    lua =
        new LuaLibraries(() ->
            List.of(
                new RedisLibrary(calls, runner).make(),
                new LuaLibrary(LuaMachine.AT_LOAD).add("register_function", this::register)));
  }

  /// Why the interpreter is to stop, or null.
  private String interruption() {
    if (loadEndNanos != NO_END && System.nanoTime() - loadEndNanos > 0) {
      return "ERR FUNCTION LOAD timeout";
    }
    return runner.interruption();
  }

  /// Takes over what a snapshot, or another node, has brought. An interpreter that has gathered too much gives way to
  /// a new one, and what functions kept for themselves goes with it.
  private void follow() {
    boolean isWornOut = machine != null && machine.isWornOut() && runner.running() == null;
    boolean canCompileNow = hasUncompiled && LuaNativeLibrary.isAvailable();
    if (codes == databases.libraries() && !isWornOut && !canCompileNow) {
      return;
    }
    codes = INCOMPLETE;
    clear();
    lackedMemory = false;
    for (Slice code : databases.libraries()) {
      try {
        add(made(code, false));
      } catch (RespError broken) {
        if (lackedMemory) {
          throw new RespError(RequestAdmission.NO_MEMORY);
        }
        LOG.warn("Cannot load a function library: {}", broken.getMessage());
      }
    }
    codes = databases.libraries();
  }

  private int register(LuaStack stack) {
    try {
      return registration.register(stack);
    } catch (OutOfMemoryError full) {
      lackedMemory = true;
      throw full;
    }
  }

  private void clear() {
    hasUncompiled = false;
    libraries.clear();
    functions.clear();
    if (machine != null) {
      machine.close();
      machine = null;
    }
  }

  /// The databases hold what is here now.
  private void publish() {
    databases.libraries(libraries.values().stream().map(FunctionLibrary::code).toList());
    // follow() compares by identity, and the databases may have made a copy.
    codes = databases.libraries();
  }

  private void add(FunctionLibrary library) {
    libraries.put(library.name(), library);
    library
        .functions()
        .forEach((name, function) -> functions.put(name.toLowerCase(Locale.ROOT), function));
  }

  private void remove(FunctionLibrary library) {
    libraries.remove(library.name());
    library.functions().keySet().forEach(name -> functions.remove(name.toLowerCase(Locale.ROOT)));
  }

  private void forget(FunctionLibrary library) {
    library.functions().values().forEach(function -> machine.stack().forget(function.reference()));
  }

  /// Runs a library's code, which says which functions it has.
  ///
  /// @param isLimited whether the limits on time and memory apply
  private FunctionLibrary made(Slice code, boolean isLimited) {
    LibraryHeader header = LibraryHeader.of(code);
    FunctionLibrary library = new FunctionLibrary(header.name(), code.copy());
    if (!isLimited && !LuaNativeLibrary.isAvailable()) {
      // It comes from a snapshot, the AOF or the primary, so it must not be lost.
      hasUncompiled = true;
      return library;
    }
    if (machine == null) {
      machine = new LuaMachine(lua.all(), version, this::interruption, runner.memory());
    }
    LuaStack stack = machine.stack();
    Slice body =
        Slice.of(code.array(), code.offset() + header.length(), code.length() - header.length());
    machine.begin(isLimited ? runner.memory().limit() : LuaQuota.UNLIMITED);
    try {
      if (!machine.compile(body, "@user_function")) {
        throw new RespError("ERR Error compiling function: " + Slice.of(stack.bytes(-1)));
      }
      registration.begin(library);
      loadEndNanos = isLimited ? System.nanoTime() + LOAD_NANOS_MAX : NO_END;
      if (!machine.load()) {
        forget(library);
        throw new RespError("ERR Error registering functions: " + ScriptReply.error(stack));
      }
    } catch (LuaError refused) {
      throw refused.toReply();
    } finally {
      loadEndNanos = NO_END;
      registration.end();
      machine.end();
    }
    if (library.functions().isEmpty()) {
      throw new RespError("ERR No functions registered");
    }
    return library;
  }

  /// FUNCTION LOAD.
  ///
  /// @return the library's name
  String load(Slice code, boolean replaces, boolean isLimited) {
    follow();
    LibraryHeader header = LibraryHeader.of(code);
    FunctionLibrary old = libraries.get(header.name());
    if (old != null && !replaces) {
      throw new RespError("ERR Library '" + header.name() + "' already exists");
    }
    FunctionLibrary library = made(code, isLimited);
    if (old != null) {
      remove(old);
    }
    try {
      checkNew(library);
    } catch (RespError taken) {
      forget(library);
      if (old != null) {
        add(old);
      }
      throw taken;
    }
    if (old != null) {
      forget(old);
    }
    add(library);
    publish();
    return library.name();
  }

  private void checkNew(FunctionLibrary library) {
    for (String name : library.functions().keySet()) {
      if (functions.containsKey(name.toLowerCase(Locale.ROOT))) {
        throw new RespError("ERR Function " + name + " already exists");
      }
    }
  }

  /// FUNCTION DELETE.
  void delete(String name) {
    follow();
    FunctionLibrary library = libraries.get(name);
    if (library == null) {
      throw new RespError("ERR Library not found");
    }
    remove(library);
    forget(library);
    publish();
  }

  /// FUNCTION FLUSH.
  void flush() {
    clear();
    publish();
  }

  /// FUNCTION RESTORE: all of the libraries, or none.
  ///
  /// @param flushes whether all that are here go
  /// @param replaces whether those of the same names go
  void restore(List<Slice> arriving, boolean flushes, boolean replaces) {
    follow();
    final List<Slice> before = codes;
    try {
      if (flushes) {
        flush();
      }
      for (Slice code : arriving) {
        String name = LibraryHeader.of(code).name();
        if (!replaces && libraries.containsKey(name)) {
          throw new RespError("ERR Library " + name + " already exists");
        }
      }
      for (Slice code : arriving) {
        load(code, replaces, false);
      }
    } catch (RespError refused) {
      databases.libraries(before);
      throw refused;
    }
  }

  /// What is known of a function before it runs, or null if there is none.
  ScriptKind kind(Slice name) {
    FunctionLibrary.Function function = find(name);
    return function == null ? null : function.kind();
  }

  private FunctionLibrary.Function find(Slice name) {
    follow();
    return functions.get(name.toString().toLowerCase(Locale.ROOT));
  }

  /// FCALL and FCALL_RO.
  void run(Call call, RespWriter reply, boolean onlyReads, boolean isInCluster) {
    if (machine == null) {
      LuaNativeLibrary.require();
    }
    FunctionLibrary.Function function = find(call.word(1));
    if (function == null) {
      throw new RespError("ERR Function not found");
    }
    int keys = Scripts.countKeys(call, "ERR Bad number of keys provided");
    Scripts.check(function.kind(), onlyReads, isInCluster);
    LuaStack stack = machine.stack();
    runner.checkIdle();
    machine.begin(calls.memoryLimit(call, runner.memory()));
    try {
      stack.pushKept(function.reference());
      Scripts.pushWords(stack, call, 3, 3 + keys);
      Scripts.pushWords(stack, call, 3 + keys, call.count());
      ScriptRun run = new ScriptRun(function.name(), true, function.kind(), onlyReads, call);
      runner.run(machine, run, 2, reply);
    } catch (LuaError refused) {
      throw refused.toReply();
    } finally {
      machine.end();
    }
  }

  Collection<FunctionLibrary> libraries() {
    follow();
    return libraries.values();
  }

  /// How many libraries there are.
  public int count() {
    return databases.libraries().size();
  }

  /// How many functions there are. Whoever asks has the libraries compiled.
  public int countFunctions() {
    follow();
    return functions.size();
  }

  /// Bytes that the libraries' code takes.
  public long bytes() {
    long sum = 0;
    for (Slice code : databases.libraries()) {
      sum += code.length() + BYTES_PER_LIBRARY;
    }
    return sum;
  }

  /// Bytes that the interpreter takes.
  public long machineBytes() {
    return machine == null ? 0 : machine.bytes();
  }

  /// Frees the interpreter's garbage, if there is enough of it.
  public void shrink() {
    if (machine != null) {
      machine.freeGarbageIfGrown();
    }
  }

  /// Frees the interpreter's native memory.
  public void close() {
    clear();
  }
}
