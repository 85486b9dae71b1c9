package dev.rediscover.scripting.lua;

import java.lang.foreign.Arena;
import org.jspecify.annotations.NullMarked;

/// Verifies that [LuaLayout] finds values where the C API has put them, so that a different build
/// of the library is refused before a script runs.
///
/// Thread: engine.
@NullMarked
final class LuaLayoutCheck {
  private static final int NUMBER = 25;
  private static final String NAME = "layout";

  private LuaLayoutCheck() {}

  /// Checks a new interpreter, whose stack is empty before and afterwards.
  static void run(long state, Arena arena) {
    LuaCApi.createTable(state, 1, 4);
    require(
        LuaLayout.getTop(state) == 1 && LuaLayout.type(LuaLayout.slot(state, 1)) == LuaStack.TABLE);
    require(LuaLayout.type(LuaLayout.slot(state, LuaBinding.REGISTRY)) == LuaStack.TABLE);
    require(LuaLayout.hasRoom(state, 19) && !LuaLayout.hasRoom(state, 20));
    long table = LuaLayout.value(LuaLayout.slot(state, 1));

    LuaLayout.push(state, LuaStack.NUMBER, Double.doubleToRawLongBits(NUMBER));
    require(LuaCApi.toInteger(state, 2) == NUMBER);
    LuaCApi.rawSetIndex(state, 1, 1);
    require(
        LuaLayout.element(table, 2) == LuaLayout.ABSENT && isNumber(LuaLayout.element(table, 1)));

    LuaCApi.pushBytes(state, arena.allocateFrom(NAME).address(), NAME.length());
    long key = LuaLayout.slot(state, 2);
    require(LuaLayout.stringLength(key) == NAME.length());
    long string = LuaLayout.value(key);
    LuaLayout.pushCopy(state, LuaLayout.element(table, 1));
    LuaCApi.rawSet(state, 1);
    require(isNumber(LuaLayout.field(table, string)));
    LuaCApi.setTop(state, 0);
  }

  private static boolean isNumber(long slot) {
    return LuaLayout.type(slot) == LuaStack.NUMBER && LuaLayout.number(slot) == NUMBER;
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new IllegalStateException("the Lua library has an unexpected memory layout");
    }
  }
}
