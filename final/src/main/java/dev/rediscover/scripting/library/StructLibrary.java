package dev.rediscover.scripting.library;

import dev.rediscover.scripting.lua.LuaError;
import dev.rediscover.scripting.lua.LuaLibrary;
import dev.rediscover.scripting.lua.LuaStack;

/// `struct`: numbers and strings as C would lay them out in memory, by a [StructFormat].
///
/// Thread: engine.
final class StructLibrary {
  private StructLibrary() {}

  static LuaLibrary make() {
    return new LuaLibrary("struct")
        .add("pack", StructLibrary::pack)
        .add("unpack", StructLibrary::unpack)
        .add("size", StructLibrary::size);
  }

  private static int pack(LuaStack lua) {
    StructFormat format = new StructFormat(lua.string(1));
    ByteSink packed = new ByteSink(lua);
    int argument = 2;
    while (format.next()) {
      packed.add(0, format.gap(packed.size()), true);
      switch (format.option()) {
        case 'x' -> packed.add(0);
        case 'f' -> add(Float.floatToRawIntBits((float) lua.real(argument++)), format, packed);
        case 'd' -> add(Double.doubleToRawLongBits(lua.real(argument++)), format, packed);
        case 'c', 's' -> {
          byte[] text = lua.string(argument++);
          int wanted = format.size() == 0 ? text.length : format.size();
          if (text.length < wanted) {
            throw LuaError.argument(argument, "string too short");
          }
          packed.add(text, 0, wanted);
          if (format.option() == 's') {
            packed.add(0);
          }
        }
        default -> add(whole(lua.real(argument++)), format, packed);
      }
    }
    packed.push();
    return 1;
  }

  private static void add(long bits, StructFormat format, ByteSink packed) {
    packed.add(bits, format.size(), format.isLittleEndian());
  }

  /// From 2^63 on, the bits of a number without a sign.
  private static long whole(double number) {
    return number >= 0x1p63 ? (long) (number - 0x1p63) ^ Long.MIN_VALUE : (long) number;
  }

  private static int unpack(LuaStack lua) {
    final StructFormat format = new StructFormat(lua.string(1));
    final byte[] data = lua.string(2);
    long first = lua.type(3) <= LuaStack.NIL ? 1 : lua.wholeNumber(3);
    if (first <= 0) {
      throw LuaError.argument(3, "offset must be 1 or greater");
    }
    long at = first - 1;
    int results = 0;
    while (format.next()) {
      int size = format.size();
      at += at > Integer.MAX_VALUE ? 0 : format.gap((int) at);
      check(data, at, size);
      lua.room(2);
      int from = (int) at;
      switch (format.option()) {
        case 'x' -> results--;
        case 'f' -> lua.push(Float.intBitsToFloat((int) bits(data, from, format)));
        case 'd' -> lua.push(Double.longBitsToDouble(bits(data, from, format)));
        case 'c' -> {
          if (size == 0) {
            if (results == 0 || !lua.isNumber(-1)) {
              throw LuaError.of("format 'c0' needs a previous size");
            }
            double wanted = lua.number(-1);
            size = wanted < 0 || wanted > data.length ? Integer.MAX_VALUE : (int) wanted;
            lua.pop(1);
            results--;
            check(data, at, size);
          }
          lua.push(data, from, from + size);
        }
        case 's' -> {
          int end = from;
          while (end < data.length && data[end] != 0) {
            end++;
          }
          if (end == data.length) {
            throw LuaError.of("unfinished string in data");
          }
          lua.push(data, from, end);
          size = end - from + 1;
        }
        default -> lua.push(number(bits(data, from, format), format));
      }
      results++;
      at += size;
    }
    lua.push((double) (at + 1));
    return results + 1;
  }

  private static void check(byte[] data, long at, int size) {
    if (at > (long) data.length - size) {
      throw LuaError.argument(2, "data string too short");
    }
  }

  private static long bits(byte[] data, int from, StructFormat format) {
    long bits = 0;
    for (int i = 0; i < format.size(); i++) {
      int place = format.isLittleEndian() ? format.size() - 1 - i : i;
      bits = bits << 8 | data[from + place] & 0xff;
    }
    return bits;
  }

  /// An option in lower case has a sign.
  private static double number(long bits, StructFormat format) {
    int unused = Math.max(0, Long.SIZE - 8 * format.size());
    if (Character.isLowerCase(format.option())) {
      return format.size() == 0 ? 0 : bits << unused >> unused;
    }
    return bits >= 0 ? bits : (bits >>> 1 | bits & 1) * 2.0;
  }

  private static int size(LuaStack lua) {
    StructFormat format = new StructFormat(lua.string(1));
    int size = 0;
    while (format.next()) {
      if (format.size() == 0 && (format.option() == 's' || format.option() == 'c')) {
        String shown = format.option() == 's' ? "s" : "c0";
        throw LuaError.argument(1, "option '" + shown + "' has no fixed size");
      }
      size += format.gap(size) + format.size();
    }
    lua.push((double) size);
    return 1;
  }
}
