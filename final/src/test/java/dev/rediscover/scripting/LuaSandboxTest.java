package dev.rediscover.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Input that an unguarded Lua 5.1.5 mishandles gets an error or the right result.
@Timeout(120)
final class LuaSandboxTest {
  @RegisterExtension static final RunningServer SERVER = new RunningServer().withMovingClock();

  private Wire wire;

  @BeforeEach
  void connect() {
    wire = SERVER.connect();
  }

  @AfterEach
  void serverStillRunsScripts() {
    assertThat(eval("return 1")).isEqualTo(":1\r\n");
    wire.close();
  }

  private String eval(String script) {
    return wire.ask("EVAL", script, "0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "string.find(s, p)",
        "string.match(s, p)",
        "string.gmatch(s, p)()",
        "string.gfind(s, p)()",
        "string.gsub(s, p, '')",
        "s:find(p)",
        "s:gsub(p, '')",
        "coroutine.wrap(function() s:match(p) end)()"
      })
  void deepPattern_isAnError(String call) {
    assertThat(eval("local s, p = ('a'):rep(300000), ('a?'):rep(300000) return " + call))
        .startsWith("-ERR")
        .contains("pattern too complex");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a*", "a-", ".+", "%a?", "[]]?", "[^]]?", "[%]]?", "%b[%%%?", "%[?"})
  void everyKindOfQuantifiedItem_isCounted(String item) {
    assertThat(eval("return string.find('', ('" + item + "'):rep(260000))"))
        .contains("user_script:1: pattern too complex");
  }

  @Test
  void longPatternsWithLittleRecursion_stillMatch() {
    assertThat(eval("return #('-'):rep(300000):match(('%-'):rep(300000))"))
        .isEqualTo(":300000\r\n");
    assertThat(eval("return #('b'):rep(300000):match(('[a-z]'):rep(300000))"))
        .isEqualTo(":300000\r\n");
    assertThat(eval("local p = ('a?'):rep(300000) return (p:find(p, 1, true))"))
        .isEqualTo(":1\r\n");
  }

  @Test
  void deepestAllowedPattern_fitsOnTheStack_belowNestedCallbacks() {
    String script =
        """
        local length
        local function descend(levels)
          if levels == 0 then
            length = #('a'):rep(250000):match(('a?'):rep(250000))
          else
            string.gsub('x', '.', function() descend(levels - 1) end)
          end
        end
        descend(190)
        return length
        """;
    assertThat(eval(script)).isEqualTo(":250000\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local function f() return coroutine.wrap(f)() end f()",
        "local function f() table.sort({1, 2, 3}, f) end f()",
        "local t = setmetatable({}, {__index = function(t, k) return t[k] + 1 end}) return t.x",
        "local function f() assert(load(f)) end f()",
        "local function f() error(select(2, xpcall(f, tostring)), 0) end f()",
        "assert(loadstring('return ' .. ('('):rep(100000)))",
        "cmsgpack.unpack(('\\145'):rep(100000))",
        "cjson.decode_max_depth(2^30) local _, e = pcall(cjson.decode, ('['):rep(100000))"
            + " cjson.decode_max_depth(1000) error(e)"
      })
  void otherUnboundedRecursion_isAnError(String script) {
    assertThat(eval(script)).startsWith("-ERR").doesNotContain("internal error");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0, 2^31 - 1",
        "-2^31, 2^31 - 1",
        "-2^31, 0",
        "-2^31",
        "'-2', '2147483647'",
        "2^31, 1",
        "2^32, 2^31 - 1"
      })
  void unpack_ofARangeThatOverflowsAnInt_isAnError(String range) {
    assertThat(eval("return {unpack({1, 2, 3}, " + range + ")}"))
        .startsWith("-ERR user_script:1: too many results to unpack");
  }

  @Test
  void unpack_atTheLimitsOfAnInt_returnsTheValues() {
    assertThat(eval("return {unpack({[2^31 - 2] = 1, [2^31 - 1] = 2}, 2^31 - 2, 2^31 - 1)}"))
        .isEqualTo("*2\r\n:1\r\n:2\r\n");
    assertThat(eval("return {unpack({[-2^31] = 7}, -2^31, -2^31)}")).isEqualTo("*1\r\n:7\r\n");
    assertThat(eval("return select('#', unpack({}, 2^31 - 1, -2^31))")).isEqualTo(":0\r\n");
  }

  @Test
  void load_keepsTheChunkName_whenTheReaderCollectsGarbage() {
    String script =
        """
        local f = load(function() collectgarbage() end)
        local pieces, at = {'error', '("x")'}, 0
        local g = load(function() collectgarbage() at = at + 1 return pieces[at] end, '=name\\0!')
        return {type(f), (select(2, pcall(g)))}
        """;
    assertThat(eval(script)).isEqualTo("*2\r\n$8\r\nfunction\r\n$9\r\nname:1: x\r\n");
  }

  @Test
  void load_runsTheReaderToItsEndBeforeParsing() {
    String script =
        """
        local calls = 0
        load(function() calls = calls + 1 return calls < 5 and ') ' or nil end)
        return calls
        """;
    assertThat(eval(script)).isEqualTo(":5\r\n");
  }

  @Test
  void load_stopsAnEndlessReaderAtASyntaxError() {
    assertThat(eval("return (select(2, load(function() return ') ' end)))"))
        .contains("(load):1: unexpected symbol near ')'");
  }

  @Test
  @Timeout(180)
  void load_refusesAChunkAboveTheSizeLimit() {
    // After the first two pieces the chunk is too large, so nothing is concatenated or parsed.
    String script =
        """
        local big = (' '):rep(1024)
        for _ = 1, 19 do big = big .. big end
        local first = ' '
        local _, why = load(function() local piece = first or big first = nil return piece end)
        big = nil
        collectgarbage()
        return why
        """;
    // Lua builds a string of 512 MiB here.
    wire.patience(Duration.ofMinutes(2));
    assertThat(eval(script)).contains("chunk is too large");
    assertThat(wire.ask("SCRIPT", "FLUSH")).isEqualTo("+OK\r\n");
  }

  @Test
  void bytecode_isRefusedByEveryCommand() {
    String dump = eval("return string.dump(function() return 1 end)");
    String bytecode = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
    String refusal = "unexpected symbol near 'char(27)'";
    assertThat(eval(bytecode)).contains(refusal);
    assertThat(wire.ask("SCRIPT", "LOAD", bytecode)).contains(refusal);
    assertThat(wire.ask("FUNCTION", "LOAD", "#!lua name=b\n" + bytecode)).contains(refusal);
  }

  /// The fixed parameters of a function are byte 10 after the header and the chunk name.
  @Test
  void varargFunctions_haveNoFixedParameters_onEveryCompilePath() {
    String define = "local function f(a, b, c, ...) return ... end ";
    String count = "local d = string.dump(f) return d:byte(12 + 8 + d:byte(13) + 10)";
    assertThat(eval("local function f(a, b, c) end " + count)).isEqualTo(":3\r\n");

    String source = define + count;
    assertThat(eval(source)).isEqualTo(":0\r\n");
    assertThat(wire.ask("EVAL", "return loadstring(ARGV[1], '=n')()", "0", source))
        .isEqualTo(":0\r\n");
    String load = "return load(function() return table.remove(ARGV) end)()";
    assertThat(wire.ask("EVAL", load, "0", source)).isEqualTo(":0\r\n");
    String register = "f(1) redis.register_function('count', function() " + count + " end)";
    wire.ask("FUNCTION", "LOAD", "REPLACE", "#!lua name=v\n" + define + register);
    assertThat(wire.ask("FCALL", "count", "0")).isEqualTo(":0\r\n");
  }

  @Test
  void nulByteInCode_cannotHideAVarargFunction() {
    assertThat(eval("return function(a, b, ..\0) return ..\0 end"))
        .contains("unexpected symbol near 'char(0)'");
  }

  @Test
  void sharedTables_cannotBeChangedThroughPairsOrErrors() {
    assertThat(eval("local _, t = pairs(string) t.len = nil")).contains("readonly table");
    assertThat(eval("local _, t = pairs(_G) t.leak = 1")).contains("readonly table");
    assertThat(eval("error(math)")).startsWith("-ERR");
    assertThat(eval("return {('abc'):len(), type(math.line)}"))
        .isEqualTo("*2\r\n:3\r\n$3\r\nnil\r\n");
  }
}
