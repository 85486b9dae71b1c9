package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.connection.FaultLog;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.Settings;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A server on a learner's own weeks, in which exercises are open.
final class OpenExerciseTest {
  @AutoClose private final CapturedLog log = new CapturedLog(FaultLog.class);

  @RegisterExtension final RunningServer server = new RunningServer();

  private static UnsupportedOperationException open(String exercise) {
    return new UnsupportedOperationException(exercise + ": what is to do");
  }

  @Test
  void aCommand_thatMeetsOne_saysWhich(Wire wire) {
    server.addCommand(
        "FAIL",
        (call, reply) -> {
          throw open("exercise " + call.word(1));
        });
    for (String exercise : new String[] {"2.9", "2.9", "1.4"}) {
      assertThat(wire.ask("FAIL", exercise))
          .isEqualTo("-ERR exercise " + exercise + " is not done yet\r\n");
    }
    assertThat(wire.ask("PING")).isEqualTo("+PONG\r\n");
    assertThat(log.warnings())
        .containsExactly("exercise 2.9 is not done yet", "exercise 1.4 is not done yet");
    assertThat(log.events()).allMatch(event -> event.getThrowableProxy() == null);
  }

  @Test
  void aRequest_thatMeetsOneBeforeItIsACommand_saysWhich_andIsTheLast(Wire wire) {
    assertThat(wire.ask("PING")).isEqualTo("+PONG\r\n");
    server.onEngine(() ->
        server
            .node()
            .clients
            .all()
            .iterator()
            .next()
            .channel()
            .pipeline()
            .fireExceptionCaught(open("exercise 2.8")));
    assertThat(wire.readToEnd()).isEqualTo("-ERR exercise 2.8 is not done yet\r\n");
    assertThat(log.events()).hasSize(1);
  }

  @Test
  @Settings({"hz", "100"})
  void cron_thatMeetsOne_comesAgain() {
    AtomicInteger turns = new AtomicInteger();
    server.runOnEngine(() -> {
      server
          .node()
          .engine
          .housekeeping()
          .expiryClock()
          .plugIn(nanos -> {
            turns.incrementAndGet();
            throw open("exercise 2.2");
          });
    });
    server.await("cron comes again", () -> turns.get() >= 3);
    assertThat(log.warnings()).containsExactly("exercise 2.2 is not done yet");
  }
}
