package dev.rediscover.scripting.lua;

import static dev.rediscover.scripting.lua.NativeCalls.call;
import static dev.rediscover.scripting.lua.NativeCalls.critical;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.NullMarked;

/// Downcalls into the C API of Lua 5.1 on a 64-bit system, with pointers passed as `long`.
///
/// Most are *critical* calls, which skip the JVM's thread state transition but must never call back
/// into Java. [LuaHeap#suspend()] ensures that for the ones that allocate.
///
/// Two calls do not fit the signature of [NativeCalls]. Few scripts need them, so each is linked on
/// its first use.
///
/// Thread: any.
@NullMarked
@SuppressWarnings("restricted") // The server runs with native access enabled.
final class LuaCApi {
  private static final MemorySegment NEWSTATE = find("luaL_newstate");
  private static final MemorySegment CLOSE = find("lua_close");
  private static final MemorySegment PCALL = find("lua_pcall");
  private static final MemorySegment LOADBUFFER = find("luaL_loadbuffer");
  private static final MemorySegment GC = find("lua_gc");
  private static final MemorySegment GETALLOCF = find("lua_getallocf");
  private static final MemorySegment SETALLOCF = find("lua_setallocf");
  private static final MemorySegment GETHOOK = find("lua_gethook");
  private static final MemorySegment GETHOOKMASK = find("lua_gethookmask");
  private static final MemorySegment GETHOOKCOUNT = find("lua_gethookcount");
  private static final MemorySegment SETHOOK = find("lua_sethook");
  private static final MemorySegment SETTOP = find("lua_settop");
  private static final MemorySegment CHECKSTACK = find("lua_checkstack");
  private static final MemorySegment ISNUMBER = find("lua_isnumber");
  private static final MemorySegment TOINTEGER = find("lua_tointeger");
  private static final MemorySegment OBJLEN = find("lua_objlen");
  private static final MemorySegment PUSHLSTRING = find("lua_pushlstring");
  private static final MemorySegment PUSHCCLOSURE = find("lua_pushcclosure");
  private static final MemorySegment INSERT = find("lua_insert");
  private static final MemorySegment CREATETABLE = find("lua_createtable");
  private static final MemorySegment RAWGET = find("lua_rawget");
  private static final MemorySegment RAWGETI = find("lua_rawgeti");
  private static final MemorySegment RAWSET = find("lua_rawset");
  private static final MemorySegment RAWSETI = find("lua_rawseti");
  private static final MemorySegment NEXT = find("lua_next");
  private static final MemorySegment WHERE = find("luaL_where");
  private static final MemorySegment REF = find("luaL_ref");
  private static final MemorySegment UNREF = find("luaL_unref");

  private static final class ToNumber {
    static final MethodHandle HANDLE =
        Linker.nativeLinker()
            .downcallHandle(
                find("lua_tonumber"),
                FunctionDescriptor.of(JAVA_DOUBLE, JAVA_LONG, JAVA_INT),
                Linker.Option.critical(false));
  }

  private static final class PushFromHeap {
    static final MethodHandle HANDLE =
        Linker.nativeLinker()
            .downcallHandle(
                PUSHLSTRING,
                FunctionDescriptor.ofVoid(JAVA_LONG, ADDRESS, JAVA_LONG),
                Linker.Option.critical(true));
  }

  private LuaCApi() {}

  /// The address of an exported function.
  static long address(String name) {
    return SymbolLookup.loaderLookup().findOrThrow(name).address();
  }

  /// A segment of the global scope, which a call does not have to keep alive.
  private static MemorySegment find(String name) {
    return MemorySegment.ofAddress(address(name));
  }

  /// Calls a native `lua_Alloc` that needs no user data.
  static long allocate(long allocator, long block, long oldSize, long newSize) {
    return critical(MemorySegment.ofAddress(allocator), 0, block, oldSize, newSize);
  }

  static long newState() {
    return call(NEWSTATE, 0, 0, 0, 0);
  }

  static void close(long state) {
    call(CLOSE, state, 0, 0, 0);
  }

  static int pcall(long state, int arguments, int results, int handler) {
    return (int) call(PCALL, state, arguments, results, handler);
  }

  static int loadBuffer(long state, long code, long length, long name) {
    return (int) call(LOADBUFFER, state, code, length, name);
  }

  static int gc(long state, int option, int value) {
    return (int) critical(GC, state, option, value, 0);
  }

  static long getAllocator(long state, long userData) {
    return critical(GETALLOCF, state, userData, 0, 0);
  }

  static void setAllocator(long state, long function, long userData) {
    critical(SETALLOCF, state, function, userData, 0);
  }

  static long getHook(long state) {
    return critical(GETHOOK, state, 0, 0, 0);
  }

  static int getHookMask(long state) {
    return (int) critical(GETHOOKMASK, state, 0, 0, 0);
  }

  static int getHookCount(long state) {
    return (int) critical(GETHOOKCOUNT, state, 0, 0, 0);
  }

  static int setHook(long state, long hook, int mask, int count) {
    return (int) critical(SETHOOK, state, hook, mask, count);
  }

  static void setTop(long state, int index) {
    critical(SETTOP, state, index, 0, 0);
  }

  static int checkStack(long state, int slots) {
    return (int) critical(CHECKSTACK, state, slots, 0, 0);
  }

  static int isNumber(long state, int index) {
    return (int) critical(ISNUMBER, state, index, 0, 0);
  }

  static long toInteger(long state, int index) {
    return critical(TOINTEGER, state, index, 0, 0);
  }

  static double toNumber(long state, int index) {
    try {
      return (double) ToNumber.HANDLE.invokeExact(state, index);
    } catch (Throwable failure) {
      throw NativeCalls.unchecked(failure);
    }
  }

  static long length(long state, int index) {
    return critical(OBJLEN, state, index, 0, 0);
  }

  static void pushBytes(long state, long address, long length) {
    critical(PUSHLSTRING, state, address, length, 0);
  }

  static void pushBytes(long state, MemorySegment bytes, long length) {
    try {
      PushFromHeap.HANDLE.invokeExact(state, bytes, length);
    } catch (Throwable failure) {
      throw NativeCalls.unchecked(failure);
    }
  }

  static void pushClosure(long state, long function, int upvalues) {
    critical(PUSHCCLOSURE, state, function, upvalues, 0);
  }

  static void insert(long state, int index) {
    critical(INSERT, state, index, 0, 0);
  }

  static void createTable(long state, int elements, int fields) {
    critical(CREATETABLE, state, elements, fields, 0);
  }

  static void rawGet(long state, int table) {
    critical(RAWGET, state, table, 0, 0);
  }

  static void rawGetIndex(long state, int table, int index) {
    critical(RAWGETI, state, table, index, 0);
  }

  static void rawSet(long state, int table) {
    critical(RAWSET, state, table, 0, 0);
  }

  static void rawSetIndex(long state, int table, int index) {
    critical(RAWSETI, state, table, index, 0);
  }

  static int next(long state, int table) {
    return (int) critical(NEXT, state, table, 0, 0);
  }

  static void where(long state, int level) {
    critical(WHERE, state, level, 0, 0);
  }

  static int ref(long state, int table) {
    return (int) critical(REF, state, table, 0, 0);
  }

  static void unref(long state, int table, int reference) {
    critical(UNREF, state, table, reference, 0);
  }
}
