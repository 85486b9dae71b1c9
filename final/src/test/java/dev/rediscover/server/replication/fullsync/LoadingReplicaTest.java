package dev.rediscover.server.replication.fullsync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A replica that is busy with its snapshot for longer than `repl-timeout`.
@Timeout(60)
final class LoadingReplicaTest {
  @RegisterExtension
  final RunningServer primary = new RunningServer("repl-diskless-sync-delay", "0");

  /// How many replicas are left after another 50 seconds.
  private int leftLater() {
    primary.clock().advance(50_000);
    return primary.onEngine(() -> {
      primary.replication().tick(primary.clock().getAsLong());
      return primary.replication().replicas().primary().replicas().size();
    });
  }

  private boolean hasJustHeard() {
    long now = primary.clock().getAsLong();
    return primary.node().clients.all().stream()
        .allMatch(client -> client.activity().idleMillis(now) == 0);
  }

  @Test
  void replicaThatLoads_mayTakeItsTime_asLongAsItSaysThatItLives() {
    try (var replica = new FakeReplica(primary.port(), false)) {
      // The cron counts drained output as activity, at whatever time the clock then shows.
      try (var admin = primary.connect()) {
        assertThat(admin.ask("DEBUG", "PAUSE-CRON", "1")).isEqualTo("+OK\r\n");
      }
      for (int i = 0; i < 3; i++) {
        assertThat(leftLater()).as("replicas after 50 s without a word").isEqualTo(1);
        replica.sendNewline();
        primary.await("the empty line has come", this::hasJustHeard);
      }
      assertThat(leftLater()).as("replicas after 50 s without a word").isEqualTo(1);
      assertThat(leftLater()).as("replicas after 100 s without a word").isZero();
    }
  }
}
