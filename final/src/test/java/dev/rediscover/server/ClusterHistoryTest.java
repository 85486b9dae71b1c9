package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.ClusterRounds.Trouble;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What clients of a cluster are told while the slot that they use moves.
@Timeout(600)
class ClusterHistoryTest {
  private static final long SEED = Long.getLong("seed", 7);

  @TempDir Path folder;

  @Test
  void clients_seeOneServer_whileTheirSlotMoves() throws IOException, InterruptedException {
    try (ClusterRounds rounds = new ClusterRounds(folder, SEED)) {
      assertThat(rounds.round(Trouble.SLOT_MOVED)).isNull();
      // This round moves the slot to the shard that has a replica, so it checks both of its nodes.
      assertThat(rounds.round(Trouble.HANDED_OVER)).isNull();
    }
  }
}
