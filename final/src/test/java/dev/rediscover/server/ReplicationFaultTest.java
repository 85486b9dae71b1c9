package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.ReplicationRounds.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A short run of the replication fault test. [ReplicationRounds] runs it for longer.
@Timeout(600)
class ReplicationFaultTest {
  @TempDir Path folder;

  @Test
  void everyMember_hasEveryGuaranteedWrite_afterFaults() throws IOException {
    try (var rounds = new ReplicationRounds(folder, Long.getLong("seed", 1))) {
      for (Fault fault : List.of(Fault.BACKLOG_OVERRUN, Fault.PRIMARY_LOST)) {
        assertThat(rounds.round(fault)).as("acknowledged writes").isPositive();
      }
    }
  }
}
