package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/// A replica that cannot log in ends the wait for the nodes, and the error names the settings.
@Timeout(180)
class ReplicaLoginTest {
  private static void assertCannotLogIn(Runnable wait, String error) {
    assertThatIllegalStateException()
        .isThrownBy(wait::run)
        .withMessageContainingAll("cannot log in", error, "masteruser", "masterauth");
  }

  @ParameterizedTest
  @CsvSource({
    "user, default on >secret ~* +@all, NOAUTH",
    "user, default on nopass ~* +@all -psync, NOPERM",
    "masterauth, unwanted, without any password"
  })
  void start_fails(String name, String value, String error) {
    assertCannotLogIn(Rediscover.builder().replicas(1).setting(name, value)::start, error);
  }

  @Test
  void clusterStart_fails() {
    var builder = Rediscover.builder().cluster(1).replicas(1);
    builder.setting("requirepass", "secret").setting("masterauth", "wrong");
    assertCannotLogIn(builder::start, "WRONGPASS");
  }

  @Test
  void awaitReady_failsUntilThePasswordIsCorrected() {
    try (var redis = Rediscover.builder().replicas(1).start();
        var primary = new Jedis(redis.primary().uri());
        var replica = new Jedis(redis.replicas().getFirst().uri())) {
      replica.configSet("masteruser", "copier");
      replica.configSet("masterauth", "secret");
      replica.sendCommand(Protocol.Command.CLIENT, "KILL", "TYPE", "master");
      assertCannotLogIn(redis::awaitReady, "WRONGPASS");

      primary.aclSetUser("copier", "on", ">secret", "+psync", "+replconf");
      redis.awaitReady();
      assertThat(replica.info("replication")).contains("master_link_status:up");
    }
  }
}
