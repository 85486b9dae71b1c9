package dev.rediscover.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// WAIT waits for the calling client's last write. A paused replica acknowledges nothing new.
class WaitOwnWriteTest {
  @RegisterExtension
  static final RunningServer PRIMARY =
      new RunningServer("repl-diskless-sync-delay", "0").withMovingClock();

  @RegisterExtension
  static final RunningServer REPLICA =
      new RunningServer("repl-diskless-load", "swapdb").withMovingClock();

  @AutoClose private Wire client;
  @AutoClose private Wire other;
  @AutoClose private Wire replica;

  @BeforeEach
  void writeAndPauseReplica() {
    client = PRIMARY.connect().patience(Duration.ofSeconds(WaitLimit.seconds()));
    other = PRIMARY.connect();
    replica = REPLICA.connect();
    replica.ask("REPLICAOF", "127.0.0.1", "" + PRIMARY.port());
    REPLICA.awaitLink();
    client.ask("SET", "own", "1");
    assertThat(client.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
    replica.ask("CLIENT", "PAUSE", "600000", "WRITE");
  }

  @AfterEach
  void unpause() {
    replica.ask("CLIENT", "UNPAUSE");
  }

  @Test
  void writesOfOtherClients_areNotAwaited() {
    other.ask("SET", "other", "1");
    client.ask("GET", "other");
    assertThat(client.ask("WAIT", "1", "10")).isEqualTo(":1\r\n");
    assertThat(client.ask("WAIT", "2", "10")).as("after a timeout").isEqualTo(":1\r\n");
    assertThat(other.ask("WAIT", "1", "10")).isEqualTo(":0\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INCR counter",
        "PUBLISH channel message",
        "EVAL \"return redis.call('INCR','counter')\" 0",
        "MULTI;INCR counter;EXEC"
      })
  void everyKindOfOwnWrite_isAwaited(String commands) {
    for (String command : commands.split(";", -1)) {
      assertThat(client.send(command + "\r\n").reply()).doesNotStartWith("-");
    }
    assertThat(client.ask("WAIT", "1", "10")).isEqualTo(":0\r\n");
  }

  @Test
  void popThatWasBlocked_isAwaited() {
    client.sendCommand("BLPOP", "jobs", "0");
    PRIMARY.await("the client blocks", () -> PRIMARY.node().engine.waiters().size() == 1);
    other.ask("RPUSH", "jobs", "job");
    assertThat(client.reply()).contains("job");
    assertThat(client.ask("WAIT", "1", "10")).isEqualTo(":0\r\n");
    replica.ask("CLIENT", "UNPAUSE");
    assertThat(client.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
  }
}
