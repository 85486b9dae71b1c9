package dev.rediscover.project.proof;

import static dev.rediscover.project.harness.Expected.NIL;
import static dev.rediscover.project.harness.Expected.NIL_ARRAY;
import static dev.rediscover.project.harness.Expected.OK;
import static dev.rediscover.project.harness.Expected.bulks;
import static dev.rediscover.project.harness.Expected.error;
import static dev.rediscover.project.harness.Expected.integer;
import static dev.rediscover.project.harness.Expected.integerBetween;
import static dev.rediscover.project.harness.Expected.status;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageClient;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.project.harness.StageServer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The optional stages need only weeks 1 and 2, but the reference combines them with later weeks.
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OptionalFeaturesTest {
  @AutoClose
  private final StageRun run =
      Checks.newRun(
          ServerCommand.java(ServerCommand.QUICK_JVM, System.getProperty("java.class.path")),
          Checks.LIMIT);

  @Test
  void sortedSet_survivesReplayRewriteAndReplication() {
    StageServer server = run.server("server", "--appendonly", "yes").start();
    StageClient client = server.connect();
    client.expect(integer(3), "ZADD", "z", "-inf", "a", 1, "b", 2, "c");
    client.call("ZINCRBY", "z", "0.25", "c");
    client.expect(integer(1), "ZREM", "z", "b");
    client.expect(integer(1), "PEXPIRE", "z", 3_600_000);

    client = expectSortedSet(server.restart());
    client.call("BGREWRITEAOF");
    client.awaitInfo("aof_rewrite_in_progress", 0);
    client = expectSortedSet(server.restart());

    StageServer replica = run.server("replica").start();
    StageClient operator = replica.connect();
    operator.expect(OK, "REPLICAOF", "127.0.0.1", server.port());
    operator.awaitInfo("master_link_status", "up");
    expectSortedSet(replica);
    client.expect(integer(2), "ZREM", "z", "a", "c");
    client.expect(bulks(), "ZRANGE", "z", 0, -1);
    operator.eventually(integer(0), "DBSIZE");
    operator.awaitInfo("used_memory", 0);
  }

  private static StageClient expectSortedSet(StageServer server) {
    StageClient client = server.connect();
    client.expect(bulks("a", "-inf", "c", "2.25"), "ZRANGE", "z", 0, -1, "WITHSCORES");
    client.expect(integerBetween(1, 3_600_000), "PTTL", "z");
    return client;
  }

  @Test
  void flushAll_changesAWatchedKey() {
    StageClient client = run.server("server").start().connect();
    client.expect(OK, "SET", "key", "value");
    client.expect(OK, "WATCH", "key");
    client.expect(OK, "FLUSHALL");
    client.expect(OK, "MULTI");
    client.expect(NIL_ARRAY, "EXEC");
  }

  @Test
  void transaction_isRefusedIfItCannotRunAsAWhole() {
    StageServer server = run.server("server").start();
    StageClient client = server.connect();
    client.expect(OK, "MULTI");
    client.expect(error("ERR"), "WAIT", 1, 0);
    client.expect(error("EXECABORT"), "EXEC");

    client.expect(OK, "MULTI");
    client.expect(status("QUEUED"), "SET", "key", "value");
    server.connect().expect(OK, "REPLICAOF", "127.0.0.1", run.server("unstarted").port());
    client.expect(error("EXECABORT"), "EXEC");
    client.expect(NIL, "GET", "key");
  }
}
