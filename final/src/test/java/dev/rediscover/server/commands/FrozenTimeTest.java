package dev.rediscover.server.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// TIME stands still within a script or transaction, and moves between them.
final class FrozenTimeTest {
  @RegisterExtension static final RunningServer SERVER = new RunningServer();

  private static final String FIRST_AND_LAST =
      "local first = redis.call('TIME') for i = 1, 1e5 do end return {first, redis.call('TIME')}";

  @Test
  void script_seesOneTime_andTheNextScriptAnother(Wire wire) {
    String first = wire.ask("EVAL", FIRST_AND_LAST, "0");
    String time = first.substring(first.lastIndexOf('*'));
    assertThat(first).isEqualTo("*2\r\n" + time + time);
    assertThat(wire.ask("EVAL", FIRST_AND_LAST, "0")).doesNotContain(time);
  }

  @Test
  void transaction_andItsScripts_seeOneTime(Wire wire) {
    wire.ask("MULTI");
    wire.ask("TIME");
    wire.ask("EVAL", FIRST_AND_LAST, "0");
    wire.ask("TIME");
    String replies = wire.ask("EXEC");
    String time = replies.substring(replies.lastIndexOf('*'));
    assertThat(replies).isEqualTo("*3\r\n" + time + "*2\r\n" + time.repeat(3));
  }
}
