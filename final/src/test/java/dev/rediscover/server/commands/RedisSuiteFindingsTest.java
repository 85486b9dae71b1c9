package dev.rediscover.server.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Behavior of Redis 7.4 that its own suite checks, which `benchmark/redis-suite` runs outside CI.
final class RedisSuiteFindingsTest {
  @RegisterExtension final RunningServer server = new RunningServer();

  @AutoClose private Wire admin;
  @AutoClose private Wire client;

  @BeforeEach
  void connect() {
    admin = server.connect();
    client = server.connect();
  }

  private static String ask(Wire wire, String command) {
    return wire.ask(command.split(" "));
  }

  private void block(String command) {
    client.sendCommand(command.split(" "));
    Poll.eventually("the client blocks", () -> ask(admin, "INFO").contains("blocked_clients:1"));
  }

  private void logIn(String rules) {
    ask(admin, "ACL SETUSER app on nopass " + rules);
    ask(client, "AUTH app any");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "WAIT 1 9223372036854775807",
        "WAITAOF 0 1 9223372036854775807",
        "XREAD BLOCK 9223372036854775807 STREAMS s $",
        "BLPOP list 9223372036854775",
        "CLIENT PAUSE 9223372036854775807"
      })
  void timeoutThatOverflows_isRefused(String command) {
    assertThat(ask(client, command)).isEqualTo("-ERR timeout is out of range\r\n");
  }

  @Test
  void servedBlockingCommand_hasLatencyPercentiles() {
    block("BLPOP list 0");
    ask(admin, "RPUSH list v");
    client.reply();
    assertThat(ask(admin, "INFO all"))
        .contains("cmdstat_blpop:calls=1,", "latency_percentiles_usec_blpop:p50=");
  }

  @Test
  void blockedCommandThatLosesItsPermission_countsAsRejected() {
    logIn("+@all allkeys");
    block("BLPOP list 0");
    ask(admin, "ACL SETUSER app resetkeys");
    ask(admin, "RPUSH list v");
    assertThat(client.reply()).startsWith("-NOPERM");
    assertThat(ask(admin, "INFO commandstats"))
        .containsPattern("cmdstat_blpop:calls=0,.*rejected_calls=1,failed_calls=0");
  }

  @Test
  void aclLog_namesTheOutermostCommand() {
    logIn("+@all -get allkeys");
    ask(client, "GET k");
    assertThat(ask(admin, "ACL LOG 1")).contains(" cmd=get ");
    client.ask("EVAL", "redis.call('PING') redis.call('GET', 'k')", "0");
    assertThat(ask(admin, "ACL LOG 1")).contains(" cmd=eval ");
    ask(client, "MULTI");
    ask(client, "INCR k");
    ask(admin, "ACL SETUSER app -incr");
    ask(client, "EXEC");
    assertThat(ask(admin, "ACL LOG 1")).contains(" cmd=exec ");
  }

  @Test
  void groupRead_isOneChange() {
    ask(client, "XGROUP CREATE s g 0 MKSTREAM");
    ask(client, "XGROUP CREATECONSUMER s g c");
    ask(client, "XADD s 1 f v");
    ask(client, "XADD s 2 f v");
    long before = server.infoNumber("rdb_changes_since_last_save");
    ask(client, "XREADGROUP GROUP g c STREAMS s >");
    assertThat(server.infoNumber("rdb_changes_since_last_save")).isEqualTo(before + 1);
  }

  @Test
  void toHex_withTheSmallestWidth_hasEightDigits() {
    assertThat(client.ask("EVAL", "return bit.tohex(65535, -2^31)", "0"))
        .isEqualTo("$8\r\n0000FFFF\r\n");
  }
}
