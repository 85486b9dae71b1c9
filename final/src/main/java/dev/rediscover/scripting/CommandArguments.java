package dev.rediscover.scripting;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.ReusedSlices;
import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.Words;
import dev.rediscover.scripting.library.LuaNumbers;
import dev.rediscover.scripting.lua.LuaStack;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/// Converts the arguments of `redis.call` to the words of a command.
///
/// [Words#of(Slice...)] copies them, so short arguments pass through a buffer that is reused.
///
/// Thread: engine.
@NullMarked
final class CommandArguments {
  private static final int BUFFER_BYTES = 4 << 10;
  private static final int REUSED_WORDS_MAX = 16;

  private final ScriptCalls calls;
  private final byte[] buffer = new byte[BUFFER_BYTES];

  /// The slices for each small number of arguments.
  private final Slice[][] reused = new Slice[REUSED_WORDS_MAX + 1][];

  private int used;

  CommandArguments(ScriptCalls calls) {
    this.calls = calls;
    Arrays.setAll(reused, CommandArguments::newSlices);
  }

  /// Reads the whole stack.
  ///
  /// @throws RespError if it is empty, or holds anything but strings and numbers
  Words read(LuaStack lua) {
    int count = lua.size();
    Slice[] words = count <= REUSED_WORDS_MAX ? reused[count] : newSlices(count);
    if (count == 0) {
      throw new RespError("ERR Please specify at least one argument for this redis lib call");
    }
    used = 0;
    try {
      for (int i = 0; i < count; i++) {
        switch (lua.type(i + 1)) {
          case LuaStack.NUMBER -> number(lua.number(i + 1), words[i]);
          case LuaStack.STRING -> string(lua, i + 1, words[i]);
          default ->
              throw new RespError(
                  "ERR Lua redis lib command arguments must be strings or integers");
        }
      }
      return Words.of(words);
    } finally {
      // A reused slice must not keep a large argument alive.
      for (Slice word : words) {
        if (word.length() > BUFFER_BYTES) {
          ReusedSlices.clear(word);
        }
      }
    }
  }

  private static Slice[] newSlices(int count) {
    Slice[] slices = new Slice[count];
    Arrays.setAll(slices, _ -> new Slice());
    return slices;
  }

  private void string(LuaStack lua, int at, Slice word) {
    int length = lua.length(at);
    if (length > BUFFER_BYTES - used) {
      word.set(lua.bytes(at), 0, length);
    } else {
      lua.copyString(at, buffer, used, length);
      take(length, word);
    }
  }

  private void number(double number, Slice word) {
    if (!LuaNumbers.isShortInteger(number, 17)) {
      word.set(Slice.of(calls.argumentOf(number)));
    } else if (Numbers.MAX_DIGITS > BUFFER_BYTES - used) {
      word.set(Slice.of(Numbers.toBytes((long) number)));
    } else {
      take(Numbers.write((long) number, buffer, used) - used, word);
    }
  }

  private void take(int length, Slice word) {
    word.set(buffer, used, length);
    used += length;
  }
}
