package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.board.Layers;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The memory ceiling no longer counts a deleted value or a finished request, so no reused object
/// may keep its array on the heap.
final class DeletedValuesTest extends RestartFixture {
  /// Larger than the buffers that the AOF keeps for reuse.
  private static final String BIG = "x".repeat(5 << 20);

  @BeforeEach
  void requireTheReference() {
    assumeTrue(Layers.ofThisRun().mine().isEmpty());
  }

  private String ask(String command) {
    return wire.ask(command.replace("BIG", BIG).split(" ", -1));
  }

  private void run(String commands) {
    for (String command : commands.split("; ", -1)) {
      assertThat(ask(command)).as(command).doesNotStartWith("-");
    }
  }

  private static List<String> largeArrays(RunningServer server) {
    server.awaitIdle();
    server.runCron();
    return server.onEngine(() -> LargeArrays.retainedBy(server.node(), BIG.length()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET k BIG; DEL k",
        "SET k BIG; GET k; SET k v",
        "SET k BIG; GET k; FLUSHALL ASYNC",
        "SET k BIG; LCS missing k LEN; UNLINK k",
        "SET k BIG; RENAME k l; MOVE l 1; FLUSHALL",
        "SET k BIG; DUMP k; SAVE; DEBUG RELOAD; BGSAVE; DEL k",
        "SET BIG v; SCAN 0; RANDOMKEY; DEL BIG",
        "EXISTS BIG",
        "PUBLISH channel BIG",
        "MULTI; SET k BIG; GET k; EXISTS BIG; EXEC; SET k v",
        "EVAL redis.call('SET','k',ARGV[1]) 0 BIG; SET k v",
        "EVAL redis.call('EXISTS',1,2,ARGV[1]);redis.call('PING') 0 BIG",
        "SET k BIG; EVAL redis.call('GET','k') 0; SET k v",
        "RPUSH k a BIG; LINDEX k 1; RPOP k",
        "HSET k a 1 b BIG; HGET k b; HDEL k b",
        "SADD k a BIG; SMEMBERS k; SREM k BIG",
        "ZADD k 1 a 1 BIG; ZREM k BIG",
        "ZADD k 1 a 1 BIG; ZPOPMAX k",
        "ZADD k 1 a 2 BIG; ZINCRBY k 1 BIG; ZPOPMAX k",
        "ZADD k 1 a 1 BIG; ZREMRANGEBYLEX k (b +",
        "XADD k 1 f BIG; XADD k 2 f v; XRANGE k - +; XDEL k 1"
      })
  void standalone_retainsNothing(String commands) {
    start();
    run(commands);
    assertThat(largeArrays(server)).as(commands).isEmpty();
  }

  /// No command follows the failure, because it would overwrite the reused call.
  @ParameterizedTest
  @ValueSource(strings = {"FAIL BIG", "EVAL redis.call('FAIL',ARGV[1]) 0 BIG"})
  void commandThatThrows_retainsNothing(String command) {
    start();
    server.addCommand(
        "FAIL",
        (_, _) -> {
          throw new IllegalStateException("injected");
        });

    assertThat(ask(command)).startsWith("-ERR");

    assertThat(largeArrays(server)).as(command).isEmpty();
  }

  @Test
  void clusterNode_retainsNothing() {
    String port = Integer.toString(FreePorts.next());
    start(onFolder("port", port, "cluster-enabled", "yes").withMovingClock());
    run("CLUSTER ADDSLOTSRANGE 0 16383");
    Poll.until("the node serves", () -> wire.ask("EXISTS", "k").startsWith(":"));
    run("SET k BIG; DEL k; EXISTS BIG");
    assertThat(largeArrays(server)).isEmpty();
  }

  @Test
  void primaryWithAnAof_andItsReplica_retainOnlyTheStoredValue(@TempDir Path other) {
    start(
        onFolder("appendonly", "yes", "appendfsync", "always", "repl-diskless-sync-delay", "0")
            .withMovingClock());
    try (var replica =
        RunningServer.startedNow(
            "dir", other.toString(), "replicaof", "127.0.0.1 " + server.port())) {
      run("SET synced BIG; WAIT 1 0; DEL synced; SET stored BIG; WAIT 1 0");
      assertThat(largeArrays(server)).hasSize(1);
      assertThat(largeArrays(replica)).hasSize(1);
    }
  }
}
