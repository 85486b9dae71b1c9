package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Active expiration after the system's clock has been set back.
final class ClockStepTest {
  private static final int HOUR = 3_600_000;

  private final LoggedEngine server = new LoggedEngine();

  private long keysAfter(int millis) {
    server.advance(millis);
    // A cycle that runs out of time still makes progress.
    for (int i = 0; i < 2000; i++) {
      server.engine().beginBatch();
      server.engine().cron();
    }
    return server.engine().databases().size();
  }

  @Test
  void oldAndNewTtls_expireAtTheirDeadlines() {
    server.advance(HOUR);
    server.ask("SET", "persistent", "v");
    for (int i = 0; i < 300; i++) {
      server.ask("SET", "old" + i, "v", "EX", "60");
    }
    assertThat(keysAfter(0)).isEqualTo(301);

    server.advance(-HOUR);
    server.ask("SET", "before the next cycle", "v", "EX", "1");
    assertThat(keysAfter(0)).isEqualTo(302);
    server.ask("SET", "after it", "v", "EX", "1");
    server.ask("HSET", "hash", "field", "v");
    assertThat(server.ask("HEXPIRE", "hash", "1", "FIELDS", "1", "field")).contains(":1");

    assertThat(keysAfter(2000)).isEqualTo(301);
    assertThat(keysAfter(HOUR)).isEqualTo(301);
    assertThat(keysAfter(60_000)).isEqualTo(1);
  }
}
