package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// A server with a directory keeps its writes if the JVM ends without `close()`, as on SIGTERM.
class RecoveryAofTest {
  @TempDir private Path directory;

  private Rediscover.Builder server() {
    return Rediscover.builder().directory(directory);
  }

  private Rediscover.Builder server(String appendonly) {
    return server().setting("appendonly", appendonly);
  }

  private static void writeAndClose(Rediscover.Builder server, String key) {
    try (var redis = server.start();
        var jedis = new Jedis(redis.uri())) {
      jedis.set(key, "value");
    }
  }

  private static void writeAndCrash(Rediscover.Builder server, String key) {
    try (var redis = server.start();
        var jedis = new Jedis(redis.uri())) {
      jedis.set(key, "value");
      redis.primary().stop();
    }
  }

  private static Set<String> keys(Rediscover.Builder server) {
    try (var redis = server.start();
        var jedis = new Jedis(redis.uri())) {
      return jedis.keys("*");
    }
  }

  @Test
  void writesSurviveCrashes_andCloseLeavesOnlyTheSnapshot() {
    writeAndClose(server("no"), "snapshot");
    writeAndCrash(server(), "first");
    writeAndCrash(server(), "second");

    assertThat(keys(server())).containsOnly("snapshot", "first", "second");
    assertThat(directory.toFile().list()).containsExactly("dump.rdb");
    assertThat(keys(server())).hasSize(3);
  }

  @Test
  void aofOfAnEarlierRun_doesNotHideANewerSnapshot() {
    writeAndClose(server("yes"), "aof");
    writeAndClose(server("no"), "snapshot");

    assertThat(keys(server())).containsOnly("aof", "snapshot");
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void settingAppendonlyAfterACrash_losesNothing(String appendonly) {
    writeAndCrash(server(), "crashed");
    writeAndClose(server(appendonly), "closed");

    assertThat(keys(server(appendonly))).containsOnly("crashed", "closed");
  }

  @Test
  void twoAofs_areRefused() {
    writeAndClose(server("yes"), "aof");
    writeAndCrash(server(), "crashed");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> keys(server("yes")))
        .withMessageContainingAll("appendonlydir.recovery", "Move");
    assertThat(keys(server())).containsOnly("aof", "crashed");
  }

  @Test
  void failedSave_keepsTheAof() throws IOException {
    Path obstacle = Files.createDirectory(directory.resolve("obstacle"));
    Files.createFile(obstacle.resolve("file"));
    var redis = server().start();
    try (var jedis = new Jedis(redis.uri())) {
      jedis.set("key", "value");
    }
    Files.move(obstacle, directory.resolve("dump.rdb"));
    assertThatThrownBy(redis::close).hasMessageContaining("cannot save");
    Files.move(directory.resolve("dump.rdb"), obstacle);

    assertThat(keys(server())).containsOnly("key");
  }

  /// A replica rewrites its AOF after a full resync, so `close()` can find it without a base.
  @Test
  void closeRightAfterAFullResync_savesTheSnapshots() {
    writeAndClose(server().replicas(1), "key");

    assertThat(directory.resolve("node-1").toFile().list()).containsExactly("dump.rdb");
    assertThat(keys(server().replicas(1))).containsOnly("key");
  }

  @ParameterizedTest
  @CsvSource({"appendonly, no", "save, ''"})
  void explicitSetting_turnsItOff(String name, String value) {
    writeAndCrash(server().setting(name, value), "key");

    assertThat(directory).isEmptyDirectory();
  }
}
