package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import dev.rediscover.scripting.library.NumberPrefix;
import dev.rediscover.scripting.lua.LuaStack;

/// Turns the reply to a command into a value of Lua.
///
/// | reply | in Lua |
/// |---|---|
/// | whole number | number |
/// | string | string |
/// | array | table |
/// | `+OK` | `{ok = "OK"}` |
/// | error | `{err = "ERR ..."}` |
/// | nothing | `false`; in protocol 3 `nil` |
/// | map, set | `{map = {...}}`, `{set = {member = true}}` |
/// | real number | `{double = 1.5}` |
/// | big number | `{big_number = "123"}` |
/// | verbatim text | `{verbatim_string = {format = "txt", string = "..."}}` |
///
/// Thread: engine.
final class RepliesToLua {
  private final LuaStack lua;
  private final byte[] replies;
  private int at;

  private RepliesToLua(LuaStack lua, byte[] replies) {
    this.lua = lua;
    this.replies = replies;
  }

  /// Pushes the value of a reply.
  ///
  /// @param reply one that we have written ourselves: it's not checked
  static void push(LuaStack lua, byte[] reply) {
    new RepliesToLua(lua, reply).value();
  }

  private void value() {
    byte type = replies[at++];
    int from = at;
    while (replies[at] != '\r') {
      at++;
    }
    Slice line = Slice.of(replies, from, at - from);
    at += 2;
    if (type != ':' && type != '$') {
      // An aggregate leaves room for its scalar elements.
      lua.room(6);
    }
    switch (type) {
      case ':' -> lua.push((double) number(line));
      case '$' -> string(number(line));
      case '+' -> field("ok", line);
      case '-' -> error(line);
      case '*' -> array(number(line));
      case '_' -> lua.pushNil();
      case '#' -> lua.push(line.at(0) == 't');
      case ',' -> {
        lua.newTable(0, 1);
        lua.push(NumberPrefix.of(line.toBytes(), 0).value());
        lua.set(-2, "double");
      }
      case '(' -> field("big_number", line);
      case '=' -> verbatim(number(line));
      case '%' -> table("map", number(line), this::value);
      case '~' -> table("set", number(line), () -> lua.push(true));
      case '|' -> notes(number(line));
      default -> throw new IllegalStateException("unknown reply type " + (char) type);
    }
  }

  private static long number(Slice line) {
    boolean isNegative = line.at(0) == '-';
    long number = 0;
    for (int i = isNegative ? 1 : 0; i < line.length(); i++) {
      number = 10 * number + line.at(i) - '0';
    }
    return isNegative ? -number : number;
  }

  private void field(String name, Slice value) {
    lua.newTable(0, 1);
    lua.push(value);
    lua.set(-2, name);
  }

  /// An error always has a code before its text. It was counted when the command failed: who passes it on need not.
  private void error(Slice line) {
    String text = line.toString();
    field("err", text.indexOf(' ') < 0 ? Slice.of("ERR " + text) : line);
    lua.push(true);
    lua.set(-2, ScriptReply.COUNTED);
  }

  private void string(long length) {
    if (length < 0) {
      lua.push(false);
    } else {
      lua.push(replies, at, at + (int) length);
      at += (int) length + 2;
    }
  }

  private void verbatim(long length) {
    lua.newTable(0, 1);
    lua.newTable(0, 2);
    lua.push(replies, at, at + 3);
    lua.set(-2, "format");
    lua.push(replies, at + 4, at + (int) length);
    lua.set(-2, "string");
    lua.set(-2, "verbatim_string");
    at += (int) length + 2;
  }

  private void array(long count) {
    if (count < 0) {
      lua.push(false);
      return;
    }
    lua.newTable((int) count, 0);
    for (int i = 1; i <= count; i++) {
      value();
      lua.set(-2, i);
    }
  }

  /// Pushes `{kind = {key = value, ...}}`, which is how a script sees a map or a set.
  private void table(String kind, long count, Runnable pushValue) {
    lua.newTable(0, 1);
    lua.newTable(0, (int) count);
    for (long i = 0; i < count; i++) {
      value();
      lua.checkKey();
      pushValue.run();
      lua.set(-3);
    }
    lua.set(-2, kind);
  }

  /// Scripts aren't told of notes, only of the reply behind them.
  private void notes(long pairs) {
    for (long i = 0; i < 2 * pairs; i++) {
      value();
      lua.pop(1);
    }
    value();
  }
}
