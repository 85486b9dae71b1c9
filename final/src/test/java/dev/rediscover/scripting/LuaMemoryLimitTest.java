package dev.rediscover.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.scripting.lua.ScriptMemory;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `lua-memory-limit` ends a script however it allocates, and the server carries on.
@Timeout(120)
final class LuaMemoryLimitTest {
  private static final String EXCEEDED = "-OOM script needs more memory than lua-memory-limit";
  private static final String NO_ALLOCATOR = "Lua's Windows library does not export lua_setallocf";

  @RegisterExtension
  static final RunningServer SERVER = new RunningServer("lua-memory-limit", "8mb");

  private Wire wire;

  @BeforeEach
  void connect() {
    wire = SERVER.connect();
    wire.ask("SCRIPT", "FLUSH");
    wire.ask("FUNCTION", "FLUSH");
  }

  @AfterEach
  void serverStillRunsScripts() {
    assertThat(eval("return #redis.call('ECHO', ('\\0'):rep(9))")).isEqualTo(":9\r\n");
    wire.close();
  }

  private String eval(String script) {
    return wire.ask("EVAL", script, "0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "string.rep('x', 2^30)",
        "local t = {} for i = 1, 2^22 do t[i] = i end",
        "local t for i = 1, 2^19 do t = {t} end",
        "local function f(...) return 1 + f(...) end f(unpack({}, 1, 7000))",
        "coroutine.resume(coroutine.create(function() string.rep('x', 2^30) end))",
        "tostring(setmetatable({}, {__tostring = function() return ('x'):rep(2^30) end}))",
        "redis.call('SETRANGE', 'big', 9e6, 'x') redis.pcall('GET', 'big')",
        "cjson.decode('[' .. ('{},'):rep(200000) .. '1]')",
        "cmsgpack.unpack('\\221\\0\\4\\0\\0' .. ('\\144'):rep(2^18))",
        "local t = {('x'):rep(999)} for i = 1, 15 do t = {t, t} end cjson.encode(t)"
      })
  void exceedingTheLimit_endsTheScript_evenInsidePcall(String body) {
    String afterWrite = "-ERR Script stopped after a write, which is not undone: ";
    String error = body.contains("SETRANGE") ? afterWrite + EXCEEDED.substring(1) : EXCEEDED;
    assertThat(eval(body)).startsWith(error);
    assertThat(eval("pcall(function() " + body + " end) return 1")).startsWith(error);
    assertThat(eval("pcall(function() " + body + " end) redis.call('SET', 'after', 1)"))
        .startsWith(error);
    assertThat(wire.ask("EXISTS", "after")).isEqualTo(":0\r\n");
    assertThat(SERVER.infoNumber("used_memory_lua")).isLessThan(1 << 20);
  }

  @ParameterizedTest
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_ALLOCATOR)
  @ValueSource(
      strings = {
        "local s = 'x' for i = 1, 28 do s = s .. s end",
        "local s = ('x'):rep(9999) s:gsub('.', s)",
        "collectgarbage('stop') local s = 'x' for i = 1, 28 do s = s .. s end"
      })
  void exceedingTheLimitInAFewInstructions_endsTheScript(String body) {
    exceedingTheLimit_endsTheScript_evenInsidePcall(body);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = NO_ALLOCATOR)
  void stackOverflow_inTheFinalizer_doesNotDisableTheLimit() {
    String script =
        """
        local function descend()
          for i = 1, 20 do local garbage = {} end
          if not pcall(descend) then
            for i = 1, 10000 do local garbage = {} end
          end
        end
        descend()
        local s = 'x' for i = 1, 28 do s = s .. s end
        """;
    assertThat(eval(script)).startsWith(EXCEEDED);
  }

  @Test
  void javaFunctions_failCleanly_atTheEndOfTheStack() {
    String script =
        """
        local function descend()
          pcall(descend)
          pcall(cjson.decode, '[' .. ('{},'):rep(500) .. '}')
        end
        descend()
        return select(2, xpcall(bit.band, function() return select(2, pcall(bit.bor)) end))
        """;
    assertThat(eval(script)).contains("bad argument #1 to 'bor'");
  }

  @Test
  void argumentsAboveTheLimit_areRefused() {
    assertThat(wire.ask("EVAL", "return 1", "0", "x".repeat(9 << 20))).startsWith(EXCEEDED);
  }

  @Test
  void garbage_doesNotExhaustTheLimit() {
    assertThat(eval("local s = ('x'):rep(2^19) for i = 1, 100 do local t = s .. i end return 1"))
        .isEqualTo(":1\r\n");
  }

  @Test
  void compiledScripts_doNotExhaustTheLimit() {
    for (int i = 0; i < 50; i++) {
      assertThat(eval("return #'" + "x".repeat(200_000 + i) + "'"))
          .isEqualTo(":" + (200_000 + i) + "\r\n");
    }
  }

  @Test
  void functionState_countsAsUsedMemory_andIsLimited() {
    long before = SERVER.infoNumber("used_memory");
    wire.ask(
        "FUNCTION",
        "LOAD",
        """
        #!lua name=hoard
        local kept = {}
        redis.register_function('keep', function() kept[#kept + 1] = ('x'):rep(2^20 + #kept) end)
        redis.register_function('burst', function() return ('x'):rep(2^30) end)
        """);
    for (int i = 0; i < 3; i++) {
      assertThat(wire.ask("FCALL", "keep", "0")).isEqualTo("$-1\r\n");
    }
    assertThat(wire.ask("FCALL", "burst", "0")).startsWith(EXCEEDED);
    assertThat(SERVER.infoNumber("used_memory") - before).isGreaterThan(2 << 20);
    wire.ask("FUNCTION", "FLUSH");
    assertThat(SERVER.infoNumber("used_memory") - before).isLessThan(1 << 20);
  }

  @Test
  void automaticLimit_isHalfOfWhatTheJvmLeaves() {
    assertThat(ScriptMemory.automaticLimit(new JvmMemoryLimits(704L << 20, 0, 1L << 30)))
        .isEqualTo(96L << 20);
    assertThat(ScriptMemory.automaticLimit(new JvmMemoryLimits(1L << 30, 0, 128L << 20)))
        .isEqualTo(16L << 20);
  }
}
