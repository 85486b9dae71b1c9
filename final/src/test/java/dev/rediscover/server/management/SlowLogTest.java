package dev.rediscover.server.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When a command enters the slow log, and which of its arguments are redacted.
final class SlowLogTest {
  @RegisterExtension final RunningServer server = new RunningServer("slowlog-log-slower-than", "0");

  @ParameterizedTest
  @CsvSource({
    "BLPOP list 0, RPUSH list v",
    "BLPOP list 0, CLIENT UNBLOCK ID",
    "BLPOP list 0, CLIENT UNBLOCK ID ERROR",
    "WAIT 1 0, CLIENT UNBLOCK ID",
    "WAIT 1 0, CLIENT UNBLOCK ID ERROR"
  })
  void blockedCommand_isLoggedOnce_whenItIsAnswered(
      String blocking, String release, Wire blocked, Wire other) {
    String id = blocked.ask("CLIENT", "ID").substring(1).strip();
    String[] words = blocking.split(" ");
    other.ask("SLOWLOG", "RESET");
    blocked.sendCommand(words);
    Poll.eventually("the client blocks", () -> other.ask("INFO").contains("blocked_clients:1"));
    assertThat(other.ask("SLOWLOG", "GET", "-1")).doesNotContain(words[0]);

    other.ask(release.replace("ID", id).split(" "));
    blocked.reply();
    assertThat(other.ask("SLOWLOG", "GET", "-1")).containsOnlyOnce(words[0]);
  }

  @Test
  @Settings({"slowlog-log-slower-than", "0", "slowlog-max-len", "0"})
  void logOfLengthZero_usesNoIds(Wire wire) {
    wire.ask("PING");
    wire.ask("CONFIG", "SET", "slowlog-max-len", "10");
    assertThat(wire.ask("SLOWLOG", "GET")).startsWith("*1\r\n*6\r\n:0\r\n");
  }

  @Test
  void userNames_areRedacted(Wire wire) {
    wire.ask("ACL", "SETUSER", "alice");
    wire.ask("ACL", "GETUSER", "alice");
    wire.ask("ACL", "DELUSER", "bob", "alice");
    assertThat(wire.ask("SLOWLOG", "GET", "3"))
        .contains("SETUSER", "GETUSER", "DELUSER", "(redacted)")
        .doesNotContain("alice", "bob");
  }
}
