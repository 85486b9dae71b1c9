package dev.rediscover.scripting.lua;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.DoubleText;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/// The stack of Lua's interpreter, or of one of its coroutines: all values between Lua and Java go through it. 1 is
/// the lowest place, -1 the top.
///
/// Tables are read and written without their metatables, because an error in a metamethod would
/// unwind through Java frames. What is pushed counts toward the [LuaQuota].
///
/// Thread: engine.
public final class LuaStack {
  public static final int NIL = 0;
  public static final int BOOLEAN = 1;
  public static final int POINTER = 2;
  public static final int NUMBER = 3;
  public static final int STRING = 4;
  public static final int TABLE = 5;
  public static final int FUNCTION = 6;

  /// How Lua itself writes numbers: `%.14g`.
  private static final int DIGITS = 14;

  /// Lua raises an error when a table outgrows this many entries.
  private static final int TABLE_ENTRIES_MAX = 1 << 26;

  /// The sizes of an array element and of a hash entry in Lua's tables.
  private static final long ELEMENT_BYTES = 16;

  private static final long FIELD_BYTES = 40;

  /// The system may refuse a block of this size although the process can carry on.
  private static final long LARGE_BYTES = 1 << 20;

  private static final String[] TYPES = {
    "no value",
    "nil",
    "boolean",
    "userdata",
    "number",
    "string",
    "table",
    "function",
    "userdata",
    "thread"
  };
  private static final byte[] NO_BYTES = new byte[0];

  private final LuaBinding lua;
  private final long state;
  private final LuaQuota quota;

  /// Registry references of the field names used so far, which saves hashing them again.
  private final Map<String, Integer> names;

  /// The stack of the main thread.
  LuaStack(LuaBinding lua, LuaQuota quota) {
    this(lua, lua.mainState(), quota, new HashMap<>());
  }

  private LuaStack(LuaBinding lua, long state, LuaQuota quota, Map<String, Integer> names) {
    this.lua = lua;
    this.state = state;
    this.quota = quota;
    this.names = names;
  }

  /// The stack of a thread of the same interpreter.
  LuaStack of(long thread) {
    return thread == state ? this : new LuaStack(lua, thread, quota, names);
  }

  /// Refuses to go on for a script that has caught the error of its memory limit.
  public void checkQuota() {
    if (quota.isExceeded()) {
      throw LuaError.reply(quota.error());
    }
  }

  /// Checks that the script may use this much more memory, collecting garbage if necessary.
  ///
  /// @throws LuaError if it may not
  public void reserve(long bytes) {
    if (bytes > quota.limit() - lua.usedBytes()) {
      lua.collectGarbage(state);
      // Without a margin, a script at the limit would run a collection for every value.
      if (bytes > quota.limit() - quota.limit() / 32 - lua.usedBytes()) {
        quota.exceed();
        throw LuaError.reply(quota.error());
      }
    }
    if (bytes >= LARGE_BYTES && !lua.canAllocate(bytes)) {
      throw LuaError.of("not enough memory");
    }
  }

  /// How many values there are.
  public int size() {
    return lua.getTop(state);
  }

  /// Drops all values above the lowest `count`, or fills up with nil.
  public void size(int count) {
    lua.setTop(state, count);
  }

  public void pop(int count) {
    lua.setTop(state, -count - 1);
  }

  /// Whether there is room for so many more.
  public boolean hasRoom(int more) {
    return lua.checkStack(state, more);
  }

  /// Sees to it that there is room for so many more.
  public void room(int more) {
    if (!hasRoom(more)) {
      throw LuaError.of("stack overflow");
    }
  }

  public int type(int at) {
    return lua.type(state, at);
  }

  public String typeName(int at) {
    return TYPES[type(at) + 1];
  }

  /// What a function says that wants an argument of another type.
  public LuaError wrongType(int argument, String expected) {
    return LuaError.argument(argument, expected + " expected, got " + typeName(argument));
  }

  public boolean truth(int at) {
    return lua.toBoolean(state, at);
  }

  /// Whether it's a number, or a string that spells one.
  public boolean isNumber(int at) {
    return lua.isNumber(state, at);
  }

  public double number(int at) {
    return lua.toNumber(state, at);
  }

  /// The bytes of a string, or a number as Lua spells it; no bytes for anything else.
  public byte[] bytes(int at) {
    int type = type(at);
    if (type == NUMBER) {
      return DoubleText.of(number(at), DIGITS).getBytes(StandardCharsets.US_ASCII);
    } else if (type != STRING) {
      return NO_BYTES;
    }
    byte[] copy = new byte[length(at)];
    copyString(at, copy, 0, copy.length);
    return copy;
  }

  /// Copies a string of this [#length(int)].
  public void copyString(int at, byte[] target, int offset, int length) {
    lua.copyString(state, at, target, offset, length);
  }

  /// The whole number that a function wants as its argument.
  public long wholeNumber(int argument) {
    return (long) real(argument);
  }

  /// Returns an argument that must be a number.
  public double real(int argument) {
    if (!isNumber(argument)) {
      throw wrongType(argument, "number");
    }
    return number(argument);
  }

  /// The bytes that a function wants as its argument.
  public byte[] string(int argument) {
    if (type(argument) != STRING && type(argument) != NUMBER) {
      throw wrongType(argument, "string");
    }
    return bytes(argument);
  }

  public void pushNil() {
    lua.pushNil(state);
  }

  /// What JSON's `null` is to scripts: a pointer to nowhere.
  public void pushNull() {
    lua.pushNullPointer(state);
  }

  public void push(boolean yes) {
    lua.pushBoolean(state, yes);
  }

  public void push(double number) {
    lua.pushNumber(state, number);
  }

  /// Pushes a name or a message. It is not refused at the memory limit, so errors can be reported.
  public void push(String text) {
    Slice bytes = Slice.of(text);
    lua.pushString(state, bytes.array(), bytes.offset(), bytes.offset() + bytes.length());
  }

  public void push(Slice bytes) {
    push(bytes.array(), bytes.offset(), bytes.offset() + bytes.length());
  }

  public void push(byte[] bytes, int from, int to) {
    reserve(to - from);
    lua.pushString(state, bytes, from, to);
  }

  private void pushName(String name) {
    Integer reference = names.get(name);
    if (reference == null) {
      push(name);
      reference = keep();
      names.put(name, reference);
    }
    pushKept(reference);
  }

  /// Pushes the error of the Java function that is returning.
  void pushRaised() {
    lua.pushRaised(state);
  }

  /// Pushes what is at this place once more.
  public void copy(int at) {
    lua.pushValue(state, at);
  }

  /// Moves the top to this place, below what is there.
  public void insert(int at) {
    lua.insert(state, at);
  }

  public void newTable(int elements, int fields) {
    checkEntries(Math.max(elements, fields));
    reserve(ELEMENT_BYTES * elements + FIELD_BYTES * fields);
    lua.createTable(state, elements, fields);
  }

  /// Checks a table that is being filled one entry at a time, before it gets entry number `count`.
  public void beforeEntry(long count) {
    checkEntries(count);
    if (count > 16 && Long.bitCount(count - 1) == 1) {
      // The table is about to double.
      reserve(2 * ELEMENT_BYTES * count);
    }
  }

  private static void checkEntries(long count) {
    if (count > TABLE_ENTRIES_MAX) {
      throw LuaError.of("table overflow");
    }
  }

  /// Refuses the value on top as a table key if it is nil or NaN.
  public void checkKey() {
    int type = type(-1);
    if (type == NIL) {
      throw LuaError.reply("ERR table index is nil");
    } else if (type == NUMBER && Double.isNaN(number(-1))) {
      throw LuaError.reply("ERR table index is NaN");
    }
  }

  /// `table[key] = value`: the two on top, which go.
  public void set(int table) {
    lua.rawSet(state, table);
  }

  /// `table[index] = value`: the top, which goes.
  public void set(int table, int index) {
    lua.rawSet(state, table, index);
  }

  /// `table[name] = value`: the top, which goes.
  public void set(int table, String name) {
    pushName(name);
    insert(-2);
    set(table < 0 ? table - 1 : table);
  }

  /// Pushes `table[index]`.
  public void get(int table, int index) {
    lua.rawGet(state, table, index);
  }

  /// Pushes `table[name]`.
  ///
  /// @return its type
  public int get(int table, String name) {
    pushName(name);
    lua.rawGet(state, table < 0 ? table - 1 : table);
    return type(-1);
  }

  /// The next pair of a table takes the place of the key on top.
  ///
  /// @return whether there is one; if not, the key is gone
  public boolean next(int table) {
    return lua.next(state, table);
  }

  /// How long a string is, or up to where a table is filled.
  public int length(int at) {
    long length = lua.length(state, at);
    if (length > Integer.MAX_VALUE - 8) {
      throw LuaError.of("string is longer than 2 GiB");
    }
    return (int) length;
  }

  /// Compiles a piece of Lua: on top is the function, or what is wrong.
  ///
  /// @param name begins with `@` or `=`
  boolean compile(Slice code, String name) {
    return lua.compile(state, code, name);
  }

  /// Calls a function, which lies below its arguments: the results take their place, or what went wrong.
  ///
  /// @param handler where a function is that gets what goes wrong, or 0
  boolean call(int arguments, int results, int handler) {
    return lua.call(state, arguments, results, handler);
  }

  /// Keeps the top, which goes.
  ///
  /// @return its number for [#pushKept(int)]
  public int keep() {
    return lua.ref(state);
  }

  public void pushKept(int number) {
    lua.rawGet(state, LuaBinding.REGISTRY, number);
  }

  public void forget(int number) {
    lua.unref(state, number);
  }

  /// Puts an error on top, as Lua wants it of a function that fails.
  void pushError(LuaError error, String function) {
    size(0);
    if (error.isReply()) {
      pushErrorReply(error.getMessage());
    } else {
      lua.pushPosition(state);
      push(Slice.of(bytes(-1)) + error.messageOf(function));
    }
  }

  /// Pushes the table that stands for an error reply.
  void pushErrorReply(String line) {
    lua.createTable(state, 0, 1);
    push(line);
    set(-2, "err");
  }
}
