package dev.rediscover.scripting.lua;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The binding that Windows uses, selected here by its system property.
@Timeout(60)
final class JniLuaBindingTest {
  @Test
  void scripts_passBytes_raiseErrors_andAreLimited() {
    System.setProperty("rediscover.lua.binding", "jni");
    try (RunningServer server = RunningServer.started("lua-memory-limit", "8mb");
        Wire wire = server.connect()) {
      assertThat(wire.ask("EVAL", "return redis.call('ECHO', ARGV[1])", "0", "a\0\r\n"))
          .isEqualTo("$4\r\na\0\r\n\r\n");
      assertThat(wire.ask("EVAL", "coroutine.wrap(function() bit.band() end)()", "0"))
          .contains("user_script:1: bad argument #1 to 'band'");
      assertThat(wire.ask("EVAL", "return redis.call('nosuch')", "0"))
          .startsWith("-ERR Unknown Redis command")
          .contains("@user_script:1");
      assertThat(wire.ask("EVAL", "pcall(string.rep, 'x', 2^30)", "0")).startsWith("-OOM");
      assertThat(wire.ask("EVAL", "local t for i = 1, 2^19 do t = {t} end", "0"))
          .startsWith("-OOM");
      assertThat(wire.ask("EVAL", "return cjson.decode('[7]')[1]", "0")).isEqualTo(":7\r\n");
    } finally {
      System.clearProperty("rediscover.lua.binding");
    }
  }

  /// This binding does these conversions in Java, because C's `long` has 32 bits on Windows.
  @Test
  void integerConversions_have64Bits() {
    String cases =
        """
        string.format('%d %i %u', 1700000000000, -2^40, 2^63) \
        => 1700000000000 -1099511627776 9223372036854775808
        string.format('%x %X %o', 2^40 + 255, -1, 2^33) => 100000000ff FFFFFFFFFFFFFFFF 100000000000
        ('%+014d|%-12d|% .12d'):format(2^32, '4294967296', 2^32) \
        => +0004294967296|4294967296  | 004294967296
        string.format('%#x|%#14o|%#.0x|%05.2d', 2^32, 2^33, 0, 7.9) \
        => 0x100000000| 0100000000000||   07
        string.format('%%d %s %5.1f %d', '%d', 1.5, 2^32) => %d %d   1.5 4294967296
        select(2, pcall(string.format, '%d', 'x')):match('%(.*') => (number expected, got string)
        select(2, pcall(string.format, '%123d', 1)) => invalid format (width or precision too long)
        tonumber('18bcfe56800', 16) .. ' ' .. tonumber(' 0X100000000 ', 16) \
        => 1700000000000 4294967296
        tonumber('-1', 2) .. ' ' .. tonumber(('z'):rep(20), 36) \
        => 1.844674407371e+19 1.844674407371e+19
        tonumber('1.5', 10) .. ' ' .. tonumber(17, 8) .. ' ' .. tostring(tonumber('8', 8)) \
        => 1.5 15 nil
        """;
    System.setProperty("rediscover.lua.binding", "jni");
    try (RunningServer server = RunningServer.started();
        Wire wire = server.connect()) {
      for (String line : cases.lines().toList()) {
        String[] parts = line.split(" => ", -1);
        assertThat(wire.ask("EVAL", "return " + parts[0], "0"))
            .as(parts[0])
            .isEqualTo("$" + parts[1].length() + "\r\n" + parts[1] + "\r\n");
      }
    } finally {
      System.clearProperty("rediscover.lua.binding");
    }
  }
}
