package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rediscover.config.ConfigWords;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// The builder reads a `redis.conf`.
class ConfigFileTest {
  @TempDir private Path directory;

  private Path write(String name, String... lines) throws IOException {
    return Files.write(directory.resolve(name), List.of(lines));
  }

  @Test
  void appliesLinesAndIncludesInOrder() throws IOException {
    write("memory.conf", "maxmemory 100mb", "maxmemory-policy allkeys-lru");
    Path file =
        write(
            "redis.conf",
            "# A comment",
            "REQUIREPASS 'two words'",
            "include memory.conf",
            "user ann on >secret ~* +@read");

    var builder = Rediscover.builder().setting("maxmemory", "1gb").configFile(file);
    try (var redis = builder.setting("maxmemory-policy", "volatile-ttl").start();
        var jedis = new Jedis(redis.uri())) {
      assertThat(redis.uri().getUserInfo()).isEqualTo(":two words");
      assertThat(jedis.configGet("maxmemory*"))
          .containsEntry("maxmemory", "104857600")
          .containsEntry("maxmemory-policy", "volatile-ttl");
      assertThat(jedis.aclUsers()).contains("ann");
    }
  }

  @Test
  void leavesTheRealInstallationAlone() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    try (var real = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Path file =
          write(
              "redis.conf",
              "port " + real.getLocalPort(),
              "replicaof 127.0.0.1 " + real.getLocalPort(),
              "dir " + ConfigWords.word(data.toString()),
              "logfile " + ConfigWords.word(data + "/log"),
              "daemonize yes",
              "appendonly yes");

      try (var redis = Rediscover.builder().setting("include", file.toString()).start();
          var jedis = new Jedis(redis.uri())) {
        assertThat(jedis.info()).contains("role:master", "aof_enabled:1");
      }
    }
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void namesTheFileAndLineOfAnError() throws IOException {
    Path file = write("redis.conf", "hz 20", "maxmemory lots");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> Rediscover.builder().configFile(file))
        .withMessageContaining("redis.conf, line 2: maxmemory lots");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Rediscover.builder().configFile(directory.resolve("no/such.conf")))
        .withMessageEndingWith("such.conf: no such file");
  }
}
