package dev.rediscover.server.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What replicas are sent of a script: not the script, but what it has changed, all of it or nothing.
@Timeout(60)
final class ScriptEffectsTest {
  private static final String[] SCRIPTS = {
    "return redis.call('get','k')",
    "return redis.call('set','k',1)",
    "redis.call('set','a',1) redis.call('get','a') redis.call('incr','a') return 1",
    "redis.call('set','a',1) redis.call('nosuch')",
    "redis.call('set','a',1) redis.call('select',3) redis.call('set','b',2)",
    "redis.call('sadd','s','m') return redis.call('spop','s')",
    "redis.call('rpush','l',1,2,3) redis.call('del','l')",
    "redis.call('set','f',1.5) redis.call('incrbyfloat','f',1)",
    "#!lua flags=no-writes\nreturn redis.call('get','k')",
  };

  @RegisterExtension
  static final RealRedis REDIS = new RealRedis("--repl-diskless-sync-delay", "0");

  @RegisterExtension
  static final RunningServer OURS =
      new RunningServer("repl-diskless-sync-delay", "0").withMovingClock();

  private static String stream(int port) {
    try (FakeReplica replica = new FakeReplica(port);
        Wire wire = Wire.to(port)) {
      awaitOnline(replica, wire);
      for (String script : SCRIPTS) {
        wire.ask("EVAL", script, "0");
      }
      wire.ask("MULTI");
      wire.ask("EVAL", SCRIPTS[2], "0");
      wire.ask("SET", "in", "transaction");
      wire.ask("EXEC");
      wire.ask("SET", "the", "end");
      return replica.readUntil("$3\r\nend\r\n").replace("*1\r\n$4\r\nPING\r\n", "");
    }
  }

  /// Redis sends nothing before it has heard of the replica once more than that its snapshot has arrived.
  private static void awaitOnline(FakeReplica replica, Wire wire) {
    Poll.soon(
        "the replica is online",
        () -> {
          replica.acknowledge(replica.begin());
          return wire.ask("INFO", "replication").contains("state=online");
        });
  }

  @Test
  void whatScriptsChange_isSentAsRedisSendsIt() {
    String theirs = stream(REDIS.port());
    assertThat(theirs).contains("MULTI").contains("incr").doesNotContain("EVAL");
    assertThat(stream(OURS.port())).isEqualToIgnoringCase(theirs);
  }

  @Test
  void scriptThatChooses_whoIsToldOfWhat() {
    try (FakeReplica replica = new FakeReplica(OURS.port());
        Wire wire = OURS.connect()) {
      awaitOnline(replica, wire);
      wire.ask(
          "EVAL",
          "redis.call('set','all',1) redis.set_repl(redis.REPL_NONE) redis.call('set','none',1)"
              + " redis.set_repl(redis.REPL_AOF) redis.call('set','file',1)"
              + " redis.set_repl(redis.REPL_REPLICA) redis.call('set','replicas',1)"
              + " redis.set_repl(redis.REPL_NONE)",
          "0");
      wire.ask("SET", "the", "end");
      String stream = replica.readUntil("$3\r\nend\r\n");
      assertThat(stream).contains("all", "replicas").doesNotContain("none").doesNotContain("file");
      assertThat(wire.ask("MGET", "all", "none", "file", "replicas"))
          .isEqualTo("*4\r\n$1\r\n1\r\n$1\r\n1\r\n$1\r\n1\r\n$1\r\n1\r\n");
    }
  }
}
