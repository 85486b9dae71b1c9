package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/// A busy script polls the sockets again. Without `sun.misc.Unsafe`, Netty iterates over the JDK's
/// own set of ready sockets, and it logs a warning and sleeps for a second if that set changes.
@Timeout(60)
final class BusyScriptPollTest {
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger netty = (Logger) LoggerFactory.getLogger("io.netty");
  private final AtomicReference<Runnable> onEngine = new AtomicReference<>();

  @BeforeEach
  void captureWarnings() {
    log.start();
    netty.addAppender(log);
    netty.setLevel(Level.WARN);
  }

  @AfterEach
  void restoreLogger() {
    netty.setLevel(null);
    netty.detachAppender(log);
  }

  /// The clock is the only code of an application that runs on the engine thread.
  private Instant readClock() {
    if (Thread.currentThread().getName().startsWith("engine")) {
      Runnable work = onEngine.getAndSet(null);
      if (work != null) {
        work.run();
      }
    }
    return Instant.now();
  }

  @Test
  void clients_readyInTheScriptsPoll_areAnsweredWithoutAWarning() {
    var builder = Rediscover.builder().clock(this::readClock).setting("busy-reply-threshold", "1");
    try (var redis = builder.start();
        Wire first = Wire.to(redis.port());
        Wire second = Wire.to(redis.port());
        Wire admin = Wire.to(redis.port())) {
      List<Wire> both = List.of(first, second);
      both.forEach(wire -> wire.ask("PING"));

      // The next poll reports both sockets, in either order.
      onEngine.set(() -> both.forEach(wire -> wire.sendCommand("EVAL", "while true do end", "0")));
      Poll.until("a script becomes busy", () -> admin.ask("PING").startsWith("-BUSY"));
      assertThat(admin.ask("SCRIPT", "KILL")).isEqualTo("+OK\r\n");

      assertThat(both.stream().map(wire -> wire.reply().split(" ", 2)[0]))
          .containsExactlyInAnyOrder("-ERR", "-BUSY");
      assertThat(admin.ask("PING")).isEqualTo("+PONG\r\n");
    }
    assertThat(log.list).isEmpty();
  }
}
