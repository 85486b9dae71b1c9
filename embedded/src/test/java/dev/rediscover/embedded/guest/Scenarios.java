package dev.rediscover.embedded.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.rediscover.embedded.Rediscover;
import dev.rediscover.embedded.RediscoverNode;
import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.SaveMode;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ShutdownParams;

/// What [HostApplication] does with its guest. Each method is a scenario that is chosen by name.
final class Scenarios {
  private static final String ENDLESS_SCRIPT =
      "redis.call('set', 'half', 1) redis.call('incr', 'half') while true do end";

  private Scenarios() {}

  static void commands() {
    var builder = Rediscover.builder().replicas(1).setting("enable-debug-command", "yes");
    try (var redis = builder.setting("appendonly", "yes").setting("save", "1 1").start();
        var jedis = connect(redis)) {
      assertThat(jedis.eval("return redis.call('set', 'key', 'value')")).isEqualTo("OK");
      assertThat(jedis.info("everything")).contains("connected_slaves:1");
      assertThat(jedis.configGet("*")).containsKey("raft-members");
      assertThat(jedis.commandCount()).isGreaterThan(200);
      assertThat(jedis.commandDocs("get")).containsKey("get");
      assertThat(jedis.configSet("loglevel", "debug")).isEqualTo("OK");
      assertThat(jedis.memoryPurge()).isEqualTo("OK");
      for (String crash : List.of("SEGFAULT", "PANIC", "OOM", "RESTART", "CRASH-AND-RECOVER")) {
        assertThatThrownBy(() -> jedis.sendCommand(() -> bytes("DEBUG"), crash))
            .hasMessageContaining("unknown subcommand");
      }
      jedis.bgrewriteaof();
    }
  }

  static void shutdown() {
    try (var redis = Rediscover.builder().start()) {
      try (var jedis = connect(redis)) {
        jedis.set("key", "value");
        jedis.shutdown(ShutdownParams.shutdownParams().saveMode(SaveMode.SAVE));
      }
      assertThat(restarted(redis, "key")).isEqualTo("value");
    }
  }

  /// SHUTDOWN NOSAVE and `stop()` end a script that has written, and keep its writes off the disk.
  static void endlessScript() {
    var builder = Rediscover.builder().setting("busy-reply-threshold", "1");
    try (var redis = builder.setting("appendonly", "yes").start()) {
      for (boolean byCommand : List.of(true, false)) {
        try (var jedis = connect(redis);
            var script = new Connection(redis.host(), redis.port())) {
          jedis.set("half", "before " + byCommand);
          script.sendCommand(Command.EVAL, ENDLESS_SCRIPT, "0");
          script.getMany(0);
          Poll.until("BUSY", () -> isBusy(jedis));
          if (byCommand) {
            jedis.shutdown(ShutdownParams.shutdownParams().nosave());
          } else {
            redis.nodes().getFirst().stop();
          }
        }
        assertThat(restarted(redis, "half")).isEqualTo("before " + byCommand);
      }
    }
  }

  private static boolean isBusy(Jedis jedis) {
    try {
      jedis.get("key");
      return false;
    } catch (JedisException refused) {
      return refused.getMessage().startsWith("BUSY");
    }
  }

  /// The test limits the size of this process's files.
  static void aofWriteFails() {
    var builder = Rediscover.builder().setting("appendonly", "yes");
    try (var redis = builder.setting("appendfsync", "always").start();
        var jedis = connect(redis)) {
      jedis.set("key", "value");
      assertFails(redis, () -> jedis.set("large", "x".repeat(5 << 20)), "AOF write error");
      assertThat(restarted(redis, "key")).isEqualTo("value");
    }
  }

  static void nodesConfWriteFails() throws IOException {
    try (var redis = Rediscover.builder().setting("cluster-enabled", "yes").start();
        var jedis = connect(redis)) {
      String id = jedis.clusterMyId();
      var file = redis.primary().directory().resolve("nodes.conf");
      byte[] saved = Files.readAllBytes(file);
      Files.delete(file);
      Files.createDirectories(file.resolve("in the way"));
      assertFails(redis, () -> jedis.clusterAddSlots(1), "nodes.conf");
      Files.delete(file.resolve("in the way"));
      Files.delete(file);
      Files.write(file, saved);
      redis.nodes().getFirst().restart();
      try (var again = connect(redis)) {
        assertThat(again.clusterMyId()).isEqualTo(id);
      }
    }
  }

  static void outOfMemory() {
    byte[][] hostData = new byte[(int) (Runtime.getRuntime().maxMemory() * 0.78) >> 16][1 << 16];
    try (var redis = Rediscover.builder().start();
        var jedis = connect(redis)) {

      // Each write is below the memory ceiling, which does not count the host's data.
      Runnable writes =
          () -> IntStream.range(0, 5).forEach(i -> jedis.setrange("k" + i, 6 << 20, "x"));
      assertFails(redis, writes, "Out of memory");
    } finally {
      Reference.reachabilityFence(hostData);
    }
  }

  /// A standalone server would take the application's data for its own garbage.
  static void fullHeap() {
    byte[][] hostData = new byte[80 << 4][1 << 16];
    try (var redis = Rediscover.builder().start();
        var jedis = connect(redis)) {
      assertThat(jedis.set("key", "value")).isEqualTo("OK");
    } finally {
      Reference.reachabilityFence(hostData);
    }
  }

  static void failedStarts() throws IOException {
    assertThatThrownBy(Rediscover.builder().setting("aclfile", "missing.acl")::start)
        .isInstanceOf(UncheckedIOException.class);
    assertThatThrownBy(Rediscover.builder().setting("hz", "x")::start)
        .isInstanceOf(IllegalArgumentException.class);
    assertStartFails(Rediscover.builder().replicas(1), 1);
    assertStartFails(Rediscover.builder().cluster(1), 10_000);
  }

  static void cluster() {
    try (var redis = Rediscover.builder().cluster(2).start();
        var jedis = connect(redis)) {
      assertThat(jedis.clusterInfo()).contains("cluster_state:ok");
      assertThat(jedis.info("everything")).contains("cluster_enabled:1");
    }
  }

  static void missingLibraries() {
    assertThatIllegalStateException()
        .isThrownBy(Rediscover.builder().raft(3)::start)
        .withMessageContainingAll("org.apache.ratis:ratis-server:3.3.0", "ratis-grpc");
    assertThatIllegalStateException()
        .isThrownBy(Rediscover.builder().setting("admin-port", "" + freePort())::start)
        .withMessageContaining("io.micrometer:micrometer-registry-prometheus");
  }

  static void adminPort() throws IOException {
    int port = freePort();
    try (var redis = Rediscover.builder().setting("admin-port", "" + port).start()) {
      var http = URI.create("http://" + redis.host() + ":" + port + "/metrics").toURL();
      var connection = http.openConnection();
      connection.setRequestProperty("Connection", "close");
      try (var body = connection.getInputStream()) {
        assertThat(body).asString(StandardCharsets.UTF_8).contains("# TYPE");
      }
    }
  }

  static void raft() throws IOException {
    assertStartFails(Rediscover.builder().raft(3), 10_002);
    try (var redis = Rediscover.builder().raft(2).start();
        var jedis = connect(redis)) {
      assertThat(jedis.set("key", "value")).isEqualTo("OK");
      // Closes a member whose log is still opening.
      redis.nodes().getLast().restart();
    }
  }

  /// The application's `logback-test.xml` has a root logger that is off and has no appender.
  static void logging() {
    commands();
    var loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
    for (var logger : loggers.getLoggerList()) {
      assertThat(logger.getEffectiveLevel()).isEqualTo(Level.OFF);
      assertThat(logger.iteratorForAppenders()).isExhausted();
    }
  }

  /// Starts while the port at this distance from the first one is in use.
  private static void assertStartFails(Rediscover.Builder builder, int distance)
      throws IOException {
    int port = freePort();
    try (var _ = new ServerSocket(port + distance, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(builder.port(port)::start)
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageContainingAll("can't listen", "" + (port + distance));
    }
  }

  private static int freePort() {
    try (var redis = Rediscover.builder().start()) {
      return redis.port();
    }
  }

  private static void assertFails(Rediscover redis, Runnable command, String reason) {
    assertThatThrownBy(command::run).isInstanceOf(JedisConnectionException.class);
    RediscoverNode node = redis.nodes().getFirst();
    assertThat(node.isRunning()).isFalse();
    assertThat(node.failure().orElseThrow()).contains(reason);
  }

  /// Returns a key's value after the node, which must have stopped, has started again.
  private static String restarted(Rediscover redis, String key) {
    assertThat(redis.nodes().getFirst().isRunning()).isFalse();
    redis.nodes().getFirst().restart();
    try (var jedis = connect(redis)) {
      return jedis.get(key);
    }
  }

  private static Jedis connect(Rediscover redis) {
    return new Jedis(redis.uri(), 30_000);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
