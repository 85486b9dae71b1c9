package dev.rediscover.scripting.library;

import dev.rediscover.scripting.lua.LuaLibrary;
import dev.rediscover.scripting.lua.LuaStack;
import java.util.Locale;
import java.util.function.IntBinaryOperator;

/// `bit`: what can be done with the bits of whole numbers of 32 bits.
///
/// Thread: engine.
final class BitLibrary {
  private BitLibrary() {}

  static LuaLibrary make() {
    return new LuaLibrary("bit")
        .add("tobit", lua -> answer(lua, bits(lua, 1)))
        .add("bnot", lua -> answer(lua, ~bits(lua, 1)))
        .add("band", lua -> folded(lua, (a, b) -> a & b))
        .add("bor", lua -> folded(lua, (a, b) -> a | b))
        .add("bxor", lua -> folded(lua, (a, b) -> a ^ b))
        .add("lshift", lua -> answer(lua, bits(lua, 1) << bits(lua, 2)))
        .add("rshift", lua -> answer(lua, bits(lua, 1) >>> bits(lua, 2)))
        .add("arshift", lua -> answer(lua, bits(lua, 1) >> bits(lua, 2)))
        .add("rol", lua -> answer(lua, Integer.rotateLeft(bits(lua, 1), bits(lua, 2))))
        .add("ror", lua -> answer(lua, Integer.rotateRight(bits(lua, 1), bits(lua, 2))))
        .add("bswap", lua -> answer(lua, Integer.reverseBytes(bits(lua, 1))))
        .add("tohex", BitLibrary::hex);
  }

  /// The low 32 bits of a number, which is rounded to a whole one first.
  private static int bits(LuaStack lua, int argument) {
    // Added to 2^52 + 2^51, a number has its units in the lowest bit.
    return (int) Double.doubleToRawLongBits(lua.real(argument) + 0x1.8p52);
  }

  private static int folded(LuaStack lua, IntBinaryOperator how) {
    int all = bits(lua, 1);
    for (int i = lua.size(); i > 1; i--) {
      all = how.applyAsInt(all, bits(lua, i));
    }
    return answer(lua, all);
  }

  private static int answer(LuaStack lua, int number) {
    lua.push((double) number);
    return 1;
  }

  private static int hex(LuaStack lua) {
    int digits = lua.size() < 2 ? 8 : bits(lua, 2);
    String all = String.format(Locale.ROOT, digits < 0 ? "%08X" : "%08x", bits(lua, 1));
    int shown = Math.abs(Math.clamp(digits, -8, 8));
    lua.push(all.substring(8 - shown));
    return 1;
  }
}
