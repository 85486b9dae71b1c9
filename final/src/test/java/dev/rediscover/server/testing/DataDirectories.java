package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/// Helpers for tests of a server's files.
public final class DataDirectories {
  public static final String OK = "+OK\r\n";

  private DataDirectories() {}

  /// A server on `dir` that is not started yet; `more` alternates between names and values.
  public static RunningServer serverOn(Path dir, String... more) {
    Stream<String> base = Stream.of("dir", dir.toString(), "enable-protected-configs", "yes");
    return new RunningServer(Stream.concat(base, Stream.of(more)).toArray(String[]::new))
        .withMovingClock();
  }

  public static RunningServer start(Path dir, String... more) {
    return serverOn(dir, more).begun();
  }

  public static RunningServer startWithAof(Path dir) {
    return start(dir, "appendonly", "yes", "appendfsync", "always");
  }

  /// Starts a stopped server, and expects exactly these strings. It then writes and restarts once
  /// more, because a faulty recovery can leave files that lose later writes.
  public static void assertRecovers(RunningServer stopped, Map<String, String> strings) {
    try (RunningServer server = stopped.begun()) {
      assertHolds(server, strings);
      assertThat(server.ask("SET", "after recovery", "1")).isEqualTo(OK);
      if (server.info("aof_enabled").equals("0")) {
        assertThat(server.ask("SAVE")).isEqualTo(OK);
      }
    }
    try (RunningServer server = stopped.begun()) {
      assertThat(server.ask("DEL", "after recovery")).as("the later write").isEqualTo(":1\r\n");
      assertHolds(server, strings);
    }
  }

  private static void assertHolds(RunningServer server, Map<String, String> strings) {
    strings.forEach(
        (key, value) -> assertThat(server.ask("GET", key)).as(key).endsWith("\n" + value + "\r\n"));
    assertThat(server.ask("DBSIZE")).isEqualTo(":" + strings.size() + "\r\n");
  }

  /// Runs BGREWRITEAOF to its end.
  ///
  /// @return `ok` or `err`
  public static String rewrite(RunningServer server) {
    assertThat(server.ask("BGREWRITEAOF")).startsWith("+Background");
    return awaitRewrite(server);
  }

  public static String awaitRewrite(RunningServer server) {
    server.awaitIdle();
    return server.info("aof_last_bgrewrite_status");
  }

  public static void awaitSameOffset(RunningServer primary, RunningServer replica) {
    primary.await(
        "the replica is online",
        () -> primary.replication().replicas().primary().acknowledged(0) == 1);
    long offset = primary.offset();
    replica.await(
        "the replica catches up",
        () -> !replica.node().isLoading() && replica.replication().stream().offset() >= offset);
  }
}
