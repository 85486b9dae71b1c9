package dev.rediscover.server.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// COUNT is a number of elements, not of the strings in the reply.
final class ScanCountTest {
  @RegisterExtension static final RunningServer SERVER = new RunningServer();

  @ParameterizedTest
  @CsvSource({"HSET, HSCAN", "ZADD, ZSCAN"})
  void scanOfPairs_returnsAtLeastCountElements(String add, String scan, Wire wire) {
    wire.ask("EVAL", "for i = 1, 1000 do redis.call(ARGV[1], KEYS[1], i, i) end", "1", add, add);
    String pairs = "return #redis.call(ARGV[1], KEYS[1], 0, 'COUNT', 100)[2] / 2";
    String reply = wire.ask("EVAL", pairs, "1", add, scan);
    assertThat(Integer.parseInt(reply.substring(1).strip())).isBetween(100, 150);
  }
}
