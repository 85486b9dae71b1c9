package dev.rediscover.server.plugin;

import static dev.rediscover.server.plugin.PluginNode.load;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.bloom.BFInsertParams;
import redis.clients.jedis.bloom.BFReserveParams;

/// The plugin in `examples/bloom`, as Jedis uses it.
class BloomExampleTest {
  @TempDir Path folder;
  @AutoClose private PluginNode node;

  @BeforeEach
  void start() throws IOException {
    node = new PluginNode(folder, "loadmodule", load(PluginJars.bloom()), "appendonly", "yes");
  }

  private RedisClient connect(RedisProtocol protocol) {
    var config =
        DefaultJedisClientConfig.builder().protocol(protocol).timeoutMillis(60_000).build();
    return RedisClient.builder()
        .hostAndPort("127.0.0.1", node.server.port())
        .clientConfig(config)
        .build();
  }

  private static String[] items(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toArray(String[]::new);
  }

  @ParameterizedTest
  @EnumSource(RedisProtocol.class)
  void jedisMethodsWork(RedisProtocol protocol) {
    try (RedisClient jedis = connect(protocol)) {
      assertThat(jedis.bfReserve("f", 0.001, 1000)).isEqualTo("OK");
      assertThatThrownBy(() -> jedis.bfReserve("f", 0.1, 10)).hasMessage("ERR item exists");
      assertThat(jedis.bfAdd("f", "a")).isTrue();
      assertThat(jedis.bfAdd("f", "a")).isFalse();
      assertThat(jedis.bfMAdd("f", "a", "b", "b")).containsExactly(false, true, false);
      assertThat(jedis.bfExists("f", "b")).isTrue();
      assertThat(jedis.bfExists("absent", "b")).isFalse();
      assertThat(jedis.bfMExists("f", "a", "c")).containsExactly(true, false);
      assertThat(jedis.bfCard("f")).isEqualTo(2);
      assertThat(jedis.bfInsert("g", "a")).containsExactly(true);
      assertThat(jedis.bfInfo("g"))
          .containsEntry("Capacity", 100L)
          .containsEntry("Expansion rate", 2L);

      var two = BFInsertParams.insertParams().capacity(2).error(0.0001).nonScaling();
      assertThat(jedis.bfInsert("h", two, "a", "b", "c")).containsExactly(true, true, null);
      assertThatThrownBy(() -> jedis.bfAdd("h", "d")).hasMessage("ERR non scaling filter is full");
      assertThatThrownBy(() -> jedis.bfInsert("i", BFInsertParams.insertParams().noCreate(), "a"))
          .hasMessage("ERR not found");
    }
  }

  @Test
  void scalingFilterKeepsItsErrorRate() {
    try (RedisClient jedis = connect(RedisProtocol.RESP3)) {
      jedis.bfReserve("f", 0.01, 500, BFReserveParams.reserveParams().expansion(3));
      jedis.bfMAdd("f", items("in", 20_000));
      assertThat(jedis.bfInfo("f"))
          .containsEntry("Number of filters", 4L)
          .containsEntry("Capacity", 20_000L);
      assertThat(jedis.memoryUsage("f")).isGreaterThan((Long) jedis.bfInfo("f").get("Size"));
      String digest = node.digest();
      for (String reload : List.of("DEBUG LOADAOF", "DEBUG RELOAD")) {
        node.run(reload);
        assertThat(node.digest()).isEqualTo(digest);
      }
      assertThat(jedis.bfMExists("f", items("in", 20_000))).containsOnly(true);
      assertThat(Collections.frequency(jedis.bfMExists("f", items("out", 50_000)), true))
          .isBetween(100, 500);
    }
  }

  @Test
  void invalidArgumentsChangeNothing() {
    node.run("SET s v");
    for (String arguments :
        List.of(
            "0 10",
            "1 10",
            "-1 10",
            "x 10",
            "nan 10",
            "0.1 0",
            "0.1 x",
            "0.1 10 EXPANSION",
            "0.1 10 EXPANSION -1",
            "0.1 10 EXPANSION 2 NONSCALING",
            "0.1 10 OTHER",
            "5e-324 9",
            "0.1 9223372036854775807")) {
      assertThat(node.ask("BF.RESERVE f " + arguments))
          .as(arguments)
          .startsWith("-ERR")
          .doesNotContain("failed in");
    }
    assertThat(node.ask("BF.RESERVE f 0.01 300000000")).startsWith("-OOM command not allowed");
    assertThat(node.ask("BF.INSERT f NONSCALING ITEMS")).startsWith("-ERR syntax");
    assertThat(node.ask("BF.ADD s a")).startsWith("-WRONGTYPE");
    assertThat(node.ask("DBSIZE")).isEqualTo(":1\r\n");
  }

  @Test
  void addingAKnownItemIsNoWrite() {
    node.run("BF.ADD f a", "WATCH f", "BF.MADD f a a", "MULTI", "PING");
    assertThat(node.ask("EXEC")).isEqualTo("*1\r\n+PONG\r\n");
  }
}
